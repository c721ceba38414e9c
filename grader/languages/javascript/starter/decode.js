"use strict";

// Reads the Buffer that a member has sent.
//
// These are the fields. All numbers are signed and big-endian.
//
//   version    int16
//   topics     int32 count; then, for each name, an int16 length and the name
//   user data  int32 length, or -1 for null; then that many bytes
//
// topics is an array of strings. userData is a Buffer, which can be empty, or null.
// For example:
//
//   return { version: 0, topics: ["orders"], userData: null };
//
// readInt16BE and readInt32BE read the number at a position. Begin with the version alone:
//
//   const version = metadata.readInt16BE(0);
//   return { version, topics: [], userData: null };
//
// Then grade it. The report tells you the next step.
// For a name, there is metadata.toString("utf8", start, end).
//
// Ignore what follows the user data, whatever the version is.
//
// Throw new Error("...") if the bytes end too early, or if the version, the count or the
// length of a name is negative. A RangeError or a TypeError is a crash.
function decodeSubscription(metadata) {
  throw new Error("decodeSubscription in decode.js is not written yet");
}

module.exports = { decodeSubscription };
