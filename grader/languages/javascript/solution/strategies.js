"use strict";

const { inKafkaOrder } = require("./assign");

// Returns the partitions that somebody wants, each with its subscribers and its old owner.
function wantedPartitions(topics, members, before = {}) {
  return [...topics].sort((a, b) => (a.name < b.name ? -1 : 1)).flatMap(({ name, partitions }) => {
    const wanting = members.filter((m) => m.topics.includes(name)).map((m) => m.id);
    return Array.from({ length: wanting.length && partitions }, (_, number) => {
      const reader = Object.keys(before).find((id) => before[id][name]?.includes(number));
      return { name, number, wanting, reader };
    });
  });
}

function collect(members, partitions) {
  const result = Object.fromEntries(members.map((m) => [m.id, Object.create(null)]));
  for (const p of partitions) (result[p.owner][p.name] ??= []).push(p.number);
  return result;
}

function assignRoundRobin(topics, members) {
  const ids = inKafkaOrder(members).map((m) => m.id);
  const all = wantedPartitions(topics, members);
  let turn = 0;
  for (const p of all) {
    while (!p.wanting.includes(p.owner)) p.owner = ids[turn++ % ids.length];
  }
  return collect(members, all);
}

function balance(topics, members, before) {
  const all = wantedPartitions(topics, members, before);
  const load = Object.fromEntries(members.map((m) => [m.id, 0]));
  const fewest = (p) => p.wanting.reduce((a, b) => (load[b] < load[a] ? b : a));
  const gap = (p) => load[p.owner] - load[fewest(p)];
  function give(p, id) {
    if (p.owner !== undefined) load[p.owner]--;
    p.owner = id;
    load[id]++;
  }

  all.filter((p) => p.wanting.includes(p.reader)).forEach((p) => give(p, p.reader));
  all.filter((p) => p.owner === undefined).forEach((p) => give(p, fewest(p)));
  while (all.some((p) => gap(p) > 1)) {
    const widest = all.reduce((a, b) => (gap(b) > gap(a) ? b : a));
    give(widest, fewest(widest));
  }
  return all;
}

function assignSticky(topics, members, before) {
  return collect(members, balance(topics, members, before));
}

function assignCooperative(topics, members, before) {
  return collect(members, balance(topics, members, before).filter((p) => (p.reader ?? p.owner) === p.owner));
}

module.exports = { assignRoundRobin, assignSticky, assignCooperative };
