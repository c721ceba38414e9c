"use strict";

function give(result, id, name, p) {
  if (!result[id][name]) {
    result[id][name] = [];
  }
  result[id][name].push(p);
}

function count(result, id) {
  var all = [];
  for (var name in result[id]) {
    all = all.concat(result[id][name]);
  }
  return all.length;
}

function whoHas(assignment, name, p) {
  for (var id in assignment) {
    if (name in assignment[id] && assignment[id][name].includes(p)) {
      return id;
    }
  }
  return null;
}

function sortByCount(result, list) {
  return list.slice().sort(function (a, b) {
    return count(result, a.id) - count(result, b.id);
  });
}

function assignRoundRobin(topics, members) {
  var result = {};
  var ids = [];
  var names = [];
  for (var i = 0; i < members.length; i++) {
    result[members[i].id] = {};
    ids.push(members[i].id);
  }
  for (var i = 0; i < topics.length; i++) {
    names.push(topics[i].name);
  }
  ids.sort();
  names.sort();
  var turn = 0;
  for (var name of names) {
    if (members.filter((m) => m.topics.includes(name)).length == 0) {
      continue;
    }
    var p = 0;
    while (p < topics.find((t) => t.name == name).partitions) {
      var member = members.find((m) => m.id == ids[turn % ids.length]);
      if (member.topics.includes(name)) {
        give(result, member.id, name, p);
        p++;
      }
      turn++;
    }
  }
  return result;
}

function assignSticky(topics, members, before) {
  var result = {};
  for (var m of members) {
    result[m.id] = {};
    for (var t of topics) {
      if (m.topics.includes(t.name) && before[m.id][t.name]) {
        for (var p of before[m.id][t.name]) {
          give(result, m.id, t.name, p);
        }
      }
    }
  }

  for (var t of topics) {
    for (var p = 0; p < t.partitions; p++) {
      if (whoHas(result, t.name, p) === null) {
        var list = sortByCount(result, members.filter((x) => x.topics.includes(t.name)));
        if (list.length > 0) {
          give(result, list[0].id, t.name, p);
        }
      }
    }
  }

  while (moveOne(result, members)) {
    // console.log(JSON.stringify(result));
  }
  return result;
}

function moveOne(result, members) {
  var sorted = sortByCount(result, members);
  for (var i = sorted.length - 1; i >= 0; i--) {
    for (var j = 0; j < i; j++) {
      var big = sorted[i];
      var small = sorted[j];
      if (count(result, big.id) - count(result, small.id) > 1) {
        for (var name in result[big.id]) {
          if (small.topics.includes(name)) {
            give(result, small.id, name, result[big.id][name].pop());
            if (result[big.id][name].length == 0) {
              delete result[big.id][name];
            }
            return true;
          }
        }
      }
    }
  }
  return false;
}

function assignCooperative(topics, members, before) {
  var sticky = assignSticky(topics, members, before);
  var result = {};
  for (var id in sticky) {
    result[id] = {};
    for (var name in sticky[id]) {
      for (var p of sticky[id][name]) {
        if (whoHas(before, name, p) === null || whoHas(before, name, p) === id) {
          give(result, id, name, p);
        }
      }
    }
  }
  return result;
}

module.exports = { assignRoundRobin, assignSticky, assignCooperative };
