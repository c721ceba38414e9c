"use strict";

function decodeSubscription(metadata) {
  console.log("decode", metadata);
  let bytes = Array.from(metadata);

  function nextHex() {
    if (bytes.length == 0) {
      throw new Error("no more bytes");
    }
    let h = bytes.shift().toString(16);
    if (h.length == 1) h = "0" + h;
    return h;
  }

  let version = parseInt(nextHex() + nextHex(), 16);
  if (version > 0x7fff) throw new Error("version is negative");
  let count = parseInt(nextHex() + nextHex() + nextHex() + nextHex(), 16);
  if (count > 0x7fffffff) throw new Error("count is negative");
  console.log("version " + version + " count " + count);

  let topics = [];
  while (topics.length < count) {
    let length = parseInt(nextHex() + nextHex(), 16);
    if (length > 0x7fff) throw new Error("length is negative");
    let text = "";
    for (let i = 0; i < length; i++) {
      text += "%" + nextHex(); // stackoverflow trick for utf8
    }
    topics.push(decodeURIComponent(text));
    console.log("topic:", decodeURIComponent(text));
  }

  let last = nextHex() + nextHex() + nextHex() + nextHex();
  if (last == "ffffffff") {
    return { version: version, topics: topics, userData: null };
  }
  let hex = "";
  for (let i = 0; i < parseInt(last, 16); i++) {
    hex += nextHex();
  }
  return { version: version, topics: topics, userData: Buffer.from(hex, "hex") };
}

module.exports = { decodeSubscription };
