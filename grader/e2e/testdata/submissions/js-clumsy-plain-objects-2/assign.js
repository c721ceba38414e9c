"use strict";

function assignRange(topics, members) {
  var result = {};
  var subs = {};
  for (var i = 0; i < members.length; i++) {
    result[members[i].id] = {};
    for (var j = 0; j < members[i].topics.length; j++) {
      var name = members[i].topics[j];
      if (!subs[name]) {
        subs[name] = [];
      }
      if (subs[name].indexOf(members[i].id) == -1) {
        subs[name].push(members[i].id);
        subs[name].sort();
      }
    }
  }

  for (var name in subs) {
    var n = 0;
    for (var t = 0; t < topics.length; t++) {
      if (topics[t].name == name) {
        n = topics[t].partitions;
      }
    }
    var p = 0;
    for (var i = 0; i < subs[name].length; i++) {
      var howMany = Math.floor(n / subs[name].length);
      if (i < n % subs[name].length) {
        howMany++;
      }
      for (var k = 0; k < howMany; k++) {
        if (!result[subs[name][i]][name]) {
          result[subs[name][i]][name] = [];
        }
        result[subs[name][i]][name].push(p);
        p++;
      }
    }
  }
  return result;
}

module.exports = { assignRange };
