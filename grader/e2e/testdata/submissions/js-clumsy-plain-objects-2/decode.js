"use strict";

function decodeSubscription(metadata) {
  var pos = 0;
  if (metadata.length < 6) {
    throw new Error("too short");
  }
  var version = metadata[0] * 256 + metadata[1];
  if (version >= 32768) {
    throw new Error("negative version");
  }
  var count = (metadata[2] << 24) + (metadata[3] << 16) + (metadata[4] << 8) + metadata[5];
  if (count < 0) {
    throw new Error("negative count");
  }
  pos = 6;

  var topics = [];
  for (var i = 0; i < count; i++) {
    if (metadata[pos + 1] == undefined) {
      throw new Error("too short");
    }
    var len = metadata[pos] * 256 + metadata[pos + 1];
    if (len >= 32768) {
      throw new Error("negative length");
    }
    pos = pos + 2;
    var letters = [];
    for (var j = 0; j < len; j++) {
      if (metadata[pos] == undefined) {
        throw new Error("too short");
      }
      letters.push(metadata[pos]);
      pos++;
    }
    topics.push(Buffer.from(letters).toString());
  }

  if (metadata[pos + 3] == undefined) {
    throw new Error("too short");
  }
  var len2 = (metadata[pos] << 24) + (metadata[pos + 1] << 16) + (metadata[pos + 2] << 8) + metadata[pos + 3];
  pos = pos + 4;
  var userData = null;
  if (len2 != -1) {
    userData = Buffer.from([]);
    for (var k = 0; k < len2; k++) {
      if (metadata[pos + k] == undefined) {
        throw new Error("too short");
      }
      userData = Buffer.concat([userData, Buffer.from([metadata[pos + k]])]);
    }
  }
  return { version: version, topics: topics, userData: userData };
}

module.exports = { decodeSubscription };
