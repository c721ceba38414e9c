"use strict";

function inKafkaOrder(members) {
  const key = (m) => (m.instanceId === null ? "1" + m.id : "0" + m.instanceId);
  return [...members].sort((a, b) => (key(a) < key(b) ? -1 : 1));
}

function assignRange(topics, members) {
  const sorted = inKafkaOrder(members);
  const result = Object.fromEntries(members.map((m) => [m.id, {}]));
  for (const { name, partitions } of topics) {
    const wanting = sorted.filter((m) => m.topics.includes(name));
    let next = 0;
    wanting.forEach((m, i) => {
      const length = Math.ceil((partitions - i) / wanting.length);
      result[m.id][name] = Array.from({ length }, () => next++);
    });
  }
  return result;
}

module.exports = { assignRange, inKafkaOrder };
