"use strict";

function comesBefore(a, b) {
  for (let i = 0; i < a.length && i < b.length; i++) {
    if (a.charCodeAt(i) < b.charCodeAt(i)) return true;
    if (a.charCodeAt(i) > b.charCodeAt(i)) return false;
  }
  return a.length < b.length;
}

function insertionSort(list) {
  let sorted = [];
  list.forEach(function (m) {
    let i = 0;
    while (i < sorted.length && comesBefore(sorted[i].id, m.id)) i++;
    sorted.splice(i, 0, m);
  });
  return sorted;
}

function assignRange(topics, members) {
  let out = {};
  topics.forEach(function (topic) {
    let copy = insertionSort(JSON.parse(JSON.stringify(members)));
    for (let i = copy.length - 1; i >= 0; i--) {
      if (!copy[i].topics.includes(topic.name)) copy.splice(i, 1);
    }
    console.log("topic", topic, "has", copy.length, "members");

    let pile = [];
    for (let p = 0; p < topic.partitions; p++) pile.push(p);

    while (copy.length > 0 && pile.length > 0) {
      let amount = Math.ceil(pile.length / copy.length);
      let m = copy.shift();
      if (!(m.id in out)) out[m.id] = {};
      out[m.id][topic.name] = pile.splice(0, amount);
      console.log(m.id, "gets", out[m.id][topic.name]);
    }
  });

  // fix for members with nothing
  members.forEach(function (m) {
    if (!(m.id in out)) out[m.id] = {};
  });
  console.log("RESULT", out);
  return out;
}

module.exports = { assignRange };
