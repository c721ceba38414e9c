// Runs main.js, and prints an event for each statement of the student's that runs.
//
// trace.go describes the events. The student's modules are rewritten as they are loaded, with the
// parser that is a part of Node. Text is only inserted, and never a newline, so line numbers stay.
"use strict";

const fs = require("fs");
const Module = require("module");
const path = require("path");
const acorn = require("internal/deps/acorn/acorn/dist/acorn");

const plumbing = process.argv.slice(2); // These files are not recorded.
const [maxEvents, maxLength, maxElements, maxDepth] = [6000, 400, 40, 6];
const { exit } = process; // The starter's main.js replaces process.exit.
let events = 0;
const lastCalls = new Map(); // It has the number of events at each lambda's last call, so that repeats are skipped.

// Standard output is written at once, since the program may never return to the event loop.
const write = (text) => {
  for (let rest = Buffer.from(text); rest.length > 0; ) {
    try {
      rest = rest.subarray(fs.writeSync(1, rest));
    } catch (error) {
      if (error.code !== "EAGAIN") throw error;
    }
  }
  return true;
};
process.stdout.write = write;

function emit(...fields) {
  write(`\nmuster-trace\t${fields.map((f) => String(f).replace(/[\t\r\n]/g, " ")).join("\t")}\n`);
}

function record(kind, file, line, values) {
  if (kind !== "initializes" && ++events > maxEvents) {
    emit("stopped", file, line);
    exit(0);
  }
  emit(kind, file, line, ...values);
}

// Only the code of a class can read its private fields. So each class gets a static block that puts a reader
// here: under its prototype for the fields of its instances, and under the class itself for the static ones.
// A reader returns the name and the value of each such field that an object has so far.
const privateReaders = new WeakMap();

// chainOf returns an object and its prototypes. It returns none for any other value.
const chainOf = (value) => (Object(value) === value ? [value, ...chainOf(Object.getPrototypeOf(value))] : []);

const privateFields = (value) => chainOf(value).reverse().flatMap((link) => privateReaders.get(link)?.(value) ?? []);

// field returns the descriptor of a property or a private field that can be read without running any code.
function field(value, name) {
  if (String(name).startsWith("#")) {
    const same = privateFields(value).filter(([other]) => other === name);
    if (same.length === 1) return { value: same[0][1] }; // A class and its subclass can each have one.
  }
  const found = value === null || value === undefined ? undefined : Object.getOwnPropertyDescriptor(value, name);
  return found && "value" in found ? found : undefined;
}

// typeOf returns the name of an object's class, or of the nearest one above it that has a name. A generator
// or an iterator has a tag in place of a class.
function typeOf(value) {
  const nameOf = (link) => field(field(link, "constructor")?.value, "name")?.value || field(link, Symbol.toStringTag)?.value;
  return chainOf(value).slice(1).map(nameOf).find((name) => name && typeof name === "string") ?? "Object";
}

// show returns a value much as JavaScript writes it, but with bytes in hex.
function show(value, depth = 0) {
  const inner = (element) => show(element, depth + 1);
  const sequence = (brackets, size, items, element = inner, separator = ", ") => {
    const shown = [];
    for (const item of items) {
      if (shown.push(element(item)) === maxElements) break;
    }
    return brackets[0] + shown.join(separator) + (size > maxElements ? ` ... ${size} in all` : "") + brackets[1];
  };

  if (depth > maxDepth) return "...";
  if (typeof value === "string") return JSON.stringify(value.slice(0, maxLength));
  if (typeof value === "bigint") return `${value}n`;
  if (typeof value === "function") return "function";
  if (typeof value !== "object" || value === null) return String(value);
  if (value instanceof Uint8Array) {
    return sequence("[]", value.length, value, (byte) => byte.toString(16).padStart(2, "0"), " ");
  }
  if (value instanceof DataView || value instanceof ArrayBuffer) return `(${value.byteLength} bytes)`;
  if (Array.isArray(value) || ArrayBuffer.isView(value)) return sequence("[]", value.length, value);
  if (value instanceof Set) return "Set" + sequence("{}", value.size, value);
  if (value instanceof Map) return "Map" + sequence("{}", value.size, value, ([k, v]) => `${inner(k)}: ${inner(v)}`);
  if (value instanceof Error) return `${value.name}(${inner(value.message)})`;
  if (value instanceof Promise) return "Promise";

  const keys = Object.keys(value).filter((key) => field(value, key)); // A getter is left out.
  const fields = [...keys.map((key) => [key, value[key]]), ...privateFields(value)];
  const property = ([key, content]) => `${key}: ${inner(content)}`;
  // The failing case shows the other fields of a member.
  if (keys.join() === "id,instanceId,topics") return `{${property(fields[0])}, ${property(fields[1])}, ...}`;
  if (fields.length === 0 && typeOf(value) !== "Object") return `<${typeOf(value)}>`;
  return sequence("{}", fields.length, fields, property);
}

const cut = (text) => (text.length <= maxLength ? text : text.slice(0, maxLength) + "...");

// describe returns name=value for paths such as "m.topics", as far as each of them leads through
// properties. A path comes with a function that returns its variable.
function describe(variables) {
  const shown = new Map();
  for (const [text, read] of variables) {
    let [name, ...properties] = text.split(".");
    let value;
    try {
      value = read();
    } catch {
      continue; // The variable is not declared, or not yet.
    }
    if (name !== "this" && name in globalThis && value === globalThis[name]) continue;

    while (properties.length > 0 && field(value, properties[0])) {
      name += "." + properties[0];
      value = field(value, properties.shift()).value;
    }
    if (typeof value !== "function") shown.set(name, `${name}=${cut(show(value))}`);
  }
  return [...shown.values()];
}

// This is what the rewritten code calls.
globalThis.muster$ = {
  privateReaders,
  event(kind, file, line, variables) {
    record(kind, file, line, describe(variables));
    return true;
  },
  called(file, line) {
    const place = `${file}:${line}`;
    if (lastCalls.get(place) !== events) emit("called", file, line);
    lastCalls.set(place, events);
  },
  tested(file, line, variables, value) {
    record(value ? "true" : "false", file, line, describe(variables));
    return value;
  },
  yields(file, line, variables, value) {
    record("ended", file, line, [`yields=${cut(show(value))}`, ...describe(variables)]);
    return value;
  },
  returns(file, line, value) {
    record("returns", file, line, [cut(show(value))]);
    return value;
  },
};

const isFunction = (node) => node.type.includes("Function");

function children(node) {
  const isKey = (name) => (name === "key" || name === "property") && !node.computed;
  const parts = Object.entries(node).flatMap(([name, part]) => (isKey(name) || name === "label" ? [] : part));
  return parts.filter((part) => typeof part?.type === "string");
}

// namedBy returns the value to which a declaration, an assignment or a property gives a name, if any.
function namedBy(node) {
  switch (node.type) {
    case "VariableDeclarator":
      return node.init;
    case "AssignmentExpression":
      return node.left.computed ? undefined : node.right;
    case "Property":
    case "PropertyDefinition":
      return node.value;
  }
}

// mayLeave reports whether a statement can be left without a result, and without throwing.
function mayLeave(node) {
  const isBareReturn = node.type === "ReturnStatement" && !node.argument;
  const leaves = isBareReturn || /^(Break|Continue|Debugger|Yield|Await)/.test(node.type);
  return leaves || (!isFunction(node) && children(node).some(mayLeave));
}

const isPrivate = (name) => name.type === "PrivateIdentifier";

// privateReader returns the source of a function for privateReaders, given the body of a class.
function privateReader(body, isStatic) {
  const fields = body.body.filter((m) => m.type === "PropertyDefinition" && isPrivate(m.key) && m.static === isStatic);
  return `(o)=>[${fields.map(({ key: { name } }) => `...(#${name} in o?[["#${name}",o.#${name}]]:[])`)}]`;
}

// pathsIn returns the variables that some code mentions, each with the properties that follow it. Of the functions
// in that code, it looks only into arrow functions without braces, since those may have no steps of their own.
function pathsIn(node) {
  let properties = "";
  let root = node;
  for (; root?.type === "MemberExpression" && !root.computed; root = root.object) {
    properties = `.${isPrivate(root.property) ? "#" : ""}${root.property.name}${properties}`;
  }

  if (root?.type === "Identifier") return [root.name + properties];
  if (root?.type === "ThisExpression") return ["this" + properties];
  if (node?.type === "ArrowFunctionExpression" && node.expression) {
    const parameters = node.params.flatMap(pathsIn);
    return pathsIn(node.body).filter((p) => !parameters.includes(p.split(".")[0]));
  }
  return !node || isFunction(node) || node.type === "MetaProperty" ? [] : children(node).flatMap(pathsIn);
}

// readBy returns the variables that a statement mentions, except where it declares them.
const readBy = (node) => node.declarations?.flatMap((declaration) => pathsIn(declaration.init)) ?? pathsIn(node);

// changedBy returns what a statement assigns to: for an element, that is the whole container.
function changedBy(node) {
  switch (node.type) {
    case "VariableDeclaration":
      return node.declarations.flatMap((declaration) => pathsIn(declaration.id));
    case "ExpressionStatement":
      return changedBy(node.expression);
    case "AssignmentExpression":
      return changedBy(node.left);
    case "MemberExpression":
      return pathsIn(node).slice(0, 1);
  }
  return pathsIn(node);
}

// declarations announces the variables, assignments and fields at the top level of a module. It
// leaves out those that only name a function or a class, whose code is shown if it runs, and imports.
function declarations(node, file) {
  const isCode = (value) => isFunction(value) || value.type === "ClassExpression";
  const isValue = (value) => !value || !(isCode(value) || value.callee?.name === "require");

  let paths = [];
  if (node.type === "VariableDeclaration" && node.declarations.some((d) => isValue(d.init))) {
    paths = changedBy(node);
  } else if (node.type === "AssignmentExpression" && isValue(node.right)) {
    paths = changedBy(node);
  } else if (node.type === "PropertyDefinition" && node.key.name && isValue(node.value)) {
    paths = [node.key.name];
  } else if (!isFunction(node) && node.type !== "IfStatement") {
    children(node).forEach((child) => declarations(child, file));
  }

  // An assignment such as module.exports = { SIZE: 2 } also declares its constants.
  const keys = (node.right?.properties ?? []).filter((p) => p.key?.name && p.value.type === "Literal").map((p) => p.key.name);
  if (paths.length > 0) {
    const names = paths.flatMap((p) => p.split(".")).filter((name) => name !== "module" && name !== "exports");
    emit("declaration", file, node.loc.start.line, node.loc.end.line, ...names, ...keys);
  }
}

function rewrite(source, file) {
  const insertions = [];
  const insert = (at, text) => insertions.push({ at, text });
  const place = (node) => `${JSON.stringify(file)},${node.loc.start.line}`;
  const variables = (paths) => `[${paths.map((p) => `[${JSON.stringify(p)},()=>${p.split(".")[0]}]`)}]`;
  const event = (kind, node, paths) => `muster$.event("${kind}",${place(node)},${variables(paths)})`;

  // functions rewrites the functions in an expression, or in code that is not itself recorded. An arrow
  // function without braces has no steps of its own if it stands inside a statement, unless it gets a name.
  function functions(node, isInner) {
    if (node.type === "ClassBody") {
      const [ofInstances, ofClass] = [privateReader(node, false), privateReader(node, true)];
      insert(node.start + 1, `static{muster$.privateReaders.set(this.prototype,${ofInstances}).set(this,${ofClass})}`);
    }
    if (!isFunction(node)) {
      const isNamed = (child) => isFunction(child) && child === namedBy(node);
      return children(node).forEach((child) => functions(child, isInner && !isNamed(child)));
    }
    if (node.expression && isInner) {
      insert(node.body.start, `(muster$.called(${place(node)}),`);
      children(node).forEach((child) => functions(child, isInner));
      return insert(node.body.end, ")");
    }
    emit("function", file, node.loc.start.line, node.loc.end.line);

    const entered = event("entered", node, node.params.flatMap(pathsIn));
    if (node.expression) {
      emit("statement", file, node.body.loc.start.line, node.body.loc.end.line);
      const began = event("began", node.body, pathsIn(node.body));
      insert(node.body.start, `(${entered},${began},muster$.returns(${place(node.body)},(`);
      functions(node.body, true);
      return insert(node.body.end, ")))");
    }

    const statements = node.body.body.filter((s) => !s.directive);
    insert(statements[0]?.start ?? node.body.end - 1, `;${entered};`);
    statements.forEach(statement);
  }

  // body rewrites the body of a branch or a loop, which need not have braces.
  function body(node, first = "") {
    insert(node.start, `{${first};`);
    statement(node);
    insert(node.end, ";}");
  }

  function condition(node, test, paths = pathsIn(test)) {
    emit("statement", file, node.loc.start.line, test.loc.end.line);
    insert(test.start, `${event("began", node, paths)}&&muster$.tested(${place(node)},${variables(paths)},(`);
    functions(test, true);
    insert(test.end, "))");
  }

  // initializer inserts an event into the head of a for loop, since nothing may follow the loop's label.
  // In a declaration, the event is the value of an empty pattern, which declares nothing.
  function initializer(loop) {
    const first = loop.init.declarations?.[0];
    const initializes = event("initializes", loop, readBy(loop.init));
    insert((first ?? loop.init).start, first ? `{}=${initializes},` : `${initializes},`);
  }

  function statement(node) {
    switch (node.type) {
      case "BlockStatement":
        return node.body.forEach(statement);
      case "IfStatement":
        condition(node, node.test);
        return [node.consequent, node.alternate].forEach((branch) => branch && body(branch));
      case "WhileStatement":
      case "ForStatement":
        if (node.init) initializer(node);
        if (node.test) condition(node, node.test);
        return body(node.body, node.test ? "" : event("entered", node, []));
      case "DoWhileStatement":
        body(node.body);
        return condition(node.test, node.test);
      case "ForInStatement":
      case "ForOfStatement":
        emit("statement", file, node.loc.start.line, node.right.loc.end.line);
        insert(node.right.start, `(${event("reached", node, pathsIn(node.right))},`);
        insert(node.right.end, ")");
        return body(node.body, event("entered", node, changedBy(node.left)));
      case "TryStatement":
        return [node.block, node.handler?.body, node.finalizer].forEach((block) => block && statement(block));
      case "SwitchStatement":
        return node.cases.forEach((branch) => branch.consequent.forEach(statement));
      case "LabeledStatement":
        return statement(node.body);
      case "FunctionDeclaration":
      case "ClassDeclaration":
      case "EmptyStatement":
        return functions(node, false);
    }
    if (node.declarations?.every((d) => d.init && isFunction(d.init))) {
      return functions(node, false);
    }

    emit("statement", file, node.loc.start.line, node.loc.end.line);
    const read = readBy(node);

    // A yield ends as soon as it has its value, since the caller's statements run next.
    const { type, argument, delegate } = node.expression ?? {};
    if (type === "YieldExpression" && argument && !delegate) {
      insert(node.start, `;${event("began", node, read)};`);
      insert(argument.start, ` muster$.yields(${place(node)},${variables(read)},(`);
      functions(node, true);
      return insert(argument.end, "))");
    }

    insert(node.start, `;${event(mayLeave(node) ? "reached" : "began", node, read)};`);
    if (node.type === "ReturnStatement" && node.argument) {
      insert(node.argument.start, ` muster$.returns(${place(node)},(`);
      functions(node, true);
      insert(node.argument.end, "))");
      return;
    }

    functions(node, true);
    if (node.type === "ExpressionStatement" || node.type === "VariableDeclaration") {
      insert(node.end, `;${event("ended", node, [...changedBy(node), ...read])};`);
    }
  }

  const options = { ecmaVersion: "latest", locations: true, allowReturnOutsideFunction: true };
  const tree = acorn.parse(source, { ...options, allowImportExportEverywhere: true });
  declarations(tree, file);
  functions(tree, false);

  let rewritten = "";
  let copied = 0;
  for (const { at, text } of insertions.sort((a, b) => a.at - b.at)) {
    rewritten += source.slice(copied, at) + text;
    copied = at;
  }
  return rewritten + source.slice(copied);
}

const compile = Module.prototype._compile;
Module.prototype._compile = function (source, filename, ...rest) {
  const file = path.relative(".", filename).replaceAll(path.sep, "/");
  return compile.call(this, plumbing.includes(file) ? source : rewrite(source, file), filename, ...rest);
};

process.argv = [process.argv[0], path.resolve("main.js")];
Module.runMain();
