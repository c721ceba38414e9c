// Node loads this script before a student's program, so that require finds the same modules on every
// machine. The grader appends a call of requireExactNames.
"use strict";

const fs = require("fs");
const Module = require("module");
const path = require("path");

// Node would look for packages in the folders above the program, which may include the student's home.
Module._nodeModulePaths = () => [];

// requireExactNames makes require case-sensitive for the program's files and folders. The disks of macOS
// and Windows ignore case, so require("./helper") would load Helper.js at home, but not in class.
// files has the slash-separated paths of the program's files, relative to this script.
function requireExactNames(files) {
  const diskIgnoresCase = fs.existsSync(path.join(__dirname, path.basename(__filename).toUpperCase()));
  if (!diskIgnoresCase) {
    return;
  }

  const exact = new Set(files);
  const inLowerCase = new Set(files.map((name) => name.toLowerCase()));

  function hasWrongCase(file) {
    const name = path.relative(__dirname, file).replaceAll(path.sep, "/");
    return !exact.has(name) && inLowerCase.has(name.toLowerCase());
  }

  // Node's _findPath returns a path as the request spells it. If it returns false, Node throws its usual
  // error, "Cannot find module".
  const findPath = Module._findPath;
  Module._findPath = (request, ...rest) => {
    const first = findPath(request, ...rest);
    if (!first || !hasWrongCase(first)) {
      return first;
    }

    // On Linux, the search would have gone on, as from Range.js to range.json and range/index.js.
    const others = [".json", "/"].map((suffix) => findPath(request + suffix, ...rest));
    return others.find((file) => file && !hasWrongCase(file)) ?? false;
  };
}
