"use strict";

const take = (bytes, n) => {
  if (n < 0 || bytes.length < n) throw new Error("bad bytes");
  return [bytes.filter((_, i) => i < n), bytes.filter((_, i) => i >= n)];
};

const takeInt = (bytes, n) => {
  const [first, rest] = take(bytes, n);
  const value = first.reduce((acc, b) => acc * 256 + b, 0);
  return [first[0] > 127 ? value - 256 ** n : value, rest];
};

const takeNames = (bytes, count, names = []) => {
  if (count === 0) return [names, bytes];
  const [length, rest] = takeInt(bytes, 2);
  const [name, rest2] = take(rest, length);
  return takeNames(rest2, count - 1, [...names, Buffer.from(name).toString("utf8")]);
};

function decodeSubscription(metadata) {
  const [version, a] = takeInt([...metadata], 2);
  const [count, b] = takeInt(a, 4);
  if (version < 0 || count < 0) throw new Error("negative number");
  const [topics, c] = takeNames(b, count);
  const [length, d] = takeInt(c, 4);
  return { version, topics, userData: length === -1 ? null : Buffer.from(take(d, length)[0]) };
}

module.exports = { decodeSubscription };
