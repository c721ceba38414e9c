"use strict";

const subscribers = (members, name) =>
  members
    .filter((m) => m.topics.includes(name))
    .map((m) => m.id)
    .sort();

const start = (n, m, i) => Math.floor(n / m) * i + Math.min(i, n % m);

const partitionsFor = (member, topic, members) => {
  const i = subscribers(members, topic.name).indexOf(member.id);
  const m = subscribers(members, topic.name).length;
  return [...Array(topic.partitions).keys()].filter(
    (p) => p >= start(topic.partitions, m, i) && p < start(topic.partitions, m, i + 1)
  );
};

function assignRange(topics, members) {
  return members.reduce(
    (result, member) => ({
      ...result,
      [member.id]: topics
        .filter((t) => member.topics.includes(t.name))
        .map((t) => ({ name: t.name, list: partitionsFor(member, t, members) }))
        .filter((x) => x.list.length > 0)
        .reduce((acc, x) => ({ ...acc, [x.name]: x.list }), {}),
    }),
    {}
  );
}

module.exports = { assignRange };
