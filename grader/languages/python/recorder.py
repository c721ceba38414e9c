"""Runs main.py, and prints an event for each statement of the student's that runs.

trace.go describes the events. The student's modules are rewritten as they are imported.
"""

import ast
import enum
import importlib.machinery
import io
import os
import sys
import types

FOLDER = os.getcwd()
PLUMBING = sys.argv[1:]  # These files are not recorded.
MAX_EVENTS, MAX_LENGTH, MAX_ELEMENTS, MAX_DEPTH = 6000, 400, 40, 6
DICTS = (dict, frozendict) if sys.version_info >= (3, 15) else dict
write = open(os.dup(1), "w", buffering=1, encoding="utf-8", errors=sys.stdout.errors).write
events = 0
last_calls = {}  # It has the number of events at each lambda's last call, so that repeats are skipped.


def emit(kind, file, line, *values):
    fields = [kind, file, str(line), *(" ".join(value.splitlines()).replace("\t", " ") for value in values)]
    write("\nmuster-trace\t" + "\t".join(fields) + "\n")


def record(kind, file, line, *values):
    global events
    events += 1
    if events > MAX_EVENTS:
        emit("stopped", file, line)
        os._exit(0)
    emit(kind, file, line, *values)


def slots_of(value: object) -> "dict[str, object]":
    """Return the slots of an object that have a value, in the order of their declaration."""
    slots = {}
    classes = type(value).__mro__
    for owner in reversed(classes):
        names = vars(owner).get("__slots__", ())
        for name in [names] if isinstance(names, str) else names:
            if name.startswith("__") and not name.endswith("__"):
                name = f"_{owner.__name__.lstrip('_')}{name}"  # Python stores a private name in this form.
            slot = next((vars(c)[name] for c in classes if name in vars(c)), None)
            if isinstance(slot, types.MemberDescriptorType):  # A subclass may have put a property in its place.
                try:
                    slots[name] = slot.__get__(value)
                except AttributeError:
                    pass
    return slots


def fields_of(value):
    """Return the attributes of an object, without running any of its code."""
    if isinstance(value, tuple) and hasattr(type(value), "_fields"):
        return dict(zip(type(value)._fields, value))
    try:
        return dict(object.__getattribute__(value, "__dict__"))
    except AttributeError:
        return {}


def show(value, depth=0):
    """Return a value as Python writes it. It iterates only over containers, so no generator is used up."""

    def sequence(brackets, items, element=lambda item: show(item, depth + 1), separator=", "):
        shown = separator.join(element(item) for _, item in zip(range(MAX_ELEMENTS), items))
        return brackets[0] + shown + (f" ... {len(items)} in all" if len(items) > MAX_ELEMENTS else "") + brackets[1]

    def attribute(item):
        return f"{item[0]}={show(item[1], depth + 1)}"

    fields = {**slots_of(value), **fields_of(value)}
    if depth > MAX_DEPTH:
        return "..."
    if isinstance(value, int) and value.bit_length() > MAX_LENGTH:
        return "a huge number"
    if isinstance(value, str):
        return repr(value[:MAX_LENGTH])
    if value is None or isinstance(value, (int, float, range)):
        return repr(value)
    if isinstance(value, (bytes, bytearray, memoryview)):
        data = bytes(value[:MAX_LENGTH])
        return repr(data) if data.isalnum() or not data else sequence("[]", bytes(value), "{:02x}".format, " ")
    if isinstance(value, enum.Enum):
        return f"{type(value).__name__}.{fields.get('_name_')}"
    if type(value).__name__ == "Member" and "id" in fields:  # The failing case shows the other fields.
        ids = [attribute(item) for item in fields.items() if item[0] in ("id", "instance_id")]
        return f"Member({', '.join(ids)}, ...)"
    if isinstance(value, tuple) and fields:
        return type(value).__name__ + sequence("()", fields.items(), attribute)
    if isinstance(value, DICTS):
        return sequence("{}", value.items(), lambda item: f"{show(item[0], depth + 1)}: {show(item[1], depth + 1)}")
    if isinstance(value, tuple) and len(value) == 1:
        return f"({show(value[0], depth + 1)},)"
    if isinstance(value, (list, tuple)):
        return sequence("[]" if isinstance(value, list) else "()", value)
    if isinstance(value, (set, frozenset)):
        return sequence("{}", value) if value else "set()"
    if type(value).__name__ == "deque":
        return "deque" + sequence("[]", value)
    if isinstance(value, io.BytesIO):
        return f"(at byte {value.tell()} of {len(value.getvalue())})"
    if isinstance(value, BaseException):
        return type(value).__name__ + sequence("()", value.args)
    if fields:
        return type(value).__name__ + sequence("()", fields.items(), attribute)
    return f"<{type(value).__name__}>"


def cut(text):
    return text if len(text) <= MAX_LENGTH else text[:MAX_LENGTH] + "..."


def describe(paths):
    """Return name=value for paths such as "m.topics", as far as each of them leads through attributes."""
    frame = sys._getframe(2)
    variables = {**frame.f_globals, **frame.f_locals}
    for unset in set(frame.f_code.co_varnames) - set(frame.f_locals):  # An unset local hides a global of its name.
        variables.pop(unset, None)
    shown = {}
    for path in paths:
        name, *attributes = path.split(".")
        if name not in variables:
            continue
        value = variables[name]
        while attributes and attributes[0] in fields_of(value) and not isinstance(value, type(sys)):
            name, value = name + "." + attributes[0], fields_of(value)[attributes.pop(0)]
        if not callable(value) and not isinstance(value, type(sys)):
            shown[name] = f"{name}={cut(show(value))}"
    return shown.values()


class Recorder:
    """What the rewritten code calls."""

    @staticmethod
    def event(kind, file, line, paths):
        record(kind, file, line, *describe(paths))
        return True

    @staticmethod
    def called(file, line):
        if last_calls.get((file, line)) != events:
            emit("called", file, line)
        last_calls[file, line] = events
        return True

    @staticmethod
    def tested(file, line, paths, value):
        result = bool(value)
        record("true" if result else "false", file, line, *describe(paths))
        return result

    @staticmethod
    def yields(file: str, line: int, paths: "list[str]", value: object) -> object:
        record("ended", file, line, "yields=" + cut(show(value)), *describe(paths))
        return value

    @staticmethod
    def returns(file, line, value):
        record("returns", file, line, cut(show(value)))
        return value


def paths_in(*nodes):
    """Return the variables that some code mentions, each with the attributes that follow it."""
    paths = []
    for node in filter(None, nodes):
        attributes, root = [], node
        while isinstance(root, ast.Attribute):
            attributes, root = [root.attr, *attributes], root.value
        if isinstance(root, ast.Name):
            paths.append(".".join([root.id, *attributes]))
        elif hasattr(node, "generators"):  # A comprehension's variables are not those of the function.
            own = {path for generator in node.generators for path in paths_in(generator.target)}
            paths += [path for path in paths_in(*ast.iter_child_nodes(node)) if path.split(".")[0] not in own]
        elif not isinstance(node, ast.Lambda):
            paths += paths_in(*ast.iter_child_nodes(node))
    return paths


def changed_by(target):
    """Return what an assignment to target changes: for an element, that is the whole container."""
    if isinstance(target, (ast.Tuple, ast.List)):
        return [path for element in target.elts for path in changed_by(element)]
    return changed_by(target.value) if isinstance(target, (ast.Subscript, ast.Starred)) else paths_in(target)


class Rewriter:
    def __init__(self, file):
        self.file = file

    def call(self, method, node, *arguments, last=None):
        call = ast.parse(f"_muster_.{method}{arguments!r}", mode="eval").body
        for part in ast.walk(call):
            ast.copy_location(part, node)
        call.args += [last] if last else []
        return call

    def event(self, kind, node, paths):
        return ast.copy_location(ast.Expr(self.call("event", node, kind, self.file, node.lineno, paths)), node)

    def declarations(self, node):
        """Announce the assignments outside of all functions."""
        for child in ast.iter_child_nodes(node):
            if isinstance(child, ast.Assign):
                targets = child.targets
            elif isinstance(child, (ast.AnnAssign, ast.AugAssign)):
                targets = [child.target]
            else:
                is_own_trial = isinstance(child, ast.If) and "__name__" in paths_in(child.test)
                if not is_own_trial and not isinstance(child, (ast.FunctionDef, ast.AsyncFunctionDef)):
                    self.declarations(child)
                continue
            names = [name for target in targets for path in changed_by(target) for name in path.split(".")]
            emit("declaration", self.file, child.lineno, str(child.end_lineno), *names)

    def functions(self, node):
        """Rewrite the functions in a module or a class."""
        for child in ast.iter_child_nodes(node):
            if isinstance(child, ast.FunctionDef):
                self.function(child)
            else:
                self.functions(child)

    def lambdas(self, tree):
        for node in ast.walk(tree):
            if isinstance(node, ast.Lambda):
                called = self.call("called", node, self.file, node.lineno)
                node.body = ast.copy_location(ast.BoolOp(ast.And(), [called, node.body]), node.body)

    def function(self, node):
        emit("function", self.file, node.lineno, str(node.end_lineno))
        parameters = [p.arg for p in ast.walk(node.args) if isinstance(p, ast.arg) and p.arg != "self"]
        start = int(ast.get_docstring(node) is not None)
        if start:
            emit("docstring", self.file, node.body[0].lineno, str(node.body[0].end_lineno))
        node.body[start:] = [self.event("entered", node, parameters), *self.block(node.body[start:])]

    def block(self, statements):
        return [new for statement in statements for new in self.statement(statement)]

    def statement(self, node):
        if isinstance(node, (ast.Pass, ast.Global, ast.Nonlocal, ast.Import, ast.ImportFrom)):
            return [node]
        if isinstance(node, (ast.FunctionDef, ast.ClassDef)):
            self.functions(ast.Module([node], []))
            return [node]

        header = getattr(node, "test", None) or getattr(node, "iter", None)
        is_compound = hasattr(node, "body") or hasattr(node, "cases")
        if is_compound:
            for part in [node, *getattr(node, "handlers", []), *getattr(node, "cases", [])]:
                for name in ("body", "orelse", "finalbody"):
                    if hasattr(part, name):
                        setattr(part, name, self.block(getattr(part, name)))
            if not header:
                return [node]

        emit("statement", self.file, node.lineno, str((header if is_compound else node).end_lineno))
        if isinstance(node, (ast.If, ast.While)):
            paths = paths_in(header)
            tested = self.call("tested", node, self.file, node.lineno, paths, last=header)
            began = self.event("began", node, paths).value
            node.test = ast.copy_location(ast.BoolOp(ast.And(), [began, tested]), node)
            return [node]
        if is_compound:
            node.body.insert(0, self.event("entered", node, changed_by(node.target)))
            return [self.event("reached", node, paths_in(header)), node]

        # A yield ends as soon as it has its value, since the caller's statements run next.
        if isinstance(node, ast.Expr) and isinstance(node.value, ast.Yield) and node.value.value:
            paths = paths_in(node)
            node.value.value = self.call("yields", node, self.file, node.lineno, paths, last=node.value.value)
            return [self.event("began", node, paths), node]

        leaving = (ast.Break, ast.Continue, ast.Yield, ast.YieldFrom)
        kind = "reached" if any(isinstance(part, leaving) for part in ast.walk(node)) else "began"
        began = self.event(kind, node, paths_in(getattr(node, "value", None), node))
        if isinstance(node, ast.Return):
            value = node.value or ast.copy_location(ast.Constant(None), node)
            node.value = self.call("returns", node, self.file, node.lineno, last=value)
        if isinstance(node, (ast.Return, ast.Raise, ast.Break, ast.Continue)):
            return [began, node]

        targets = getattr(node, "targets", None) or [getattr(node, "target", None)]
        changed = [path for target in filter(None, targets) for path in changed_by(target)]
        return [began, node, self.event("ended", node, changed + paths_in(node))]


def compile_file(source, path):
    tree = ast.parse(source, path)
    file = os.path.relpath(path, FOLDER).replace(os.sep, "/")
    if file not in PLUMBING:
        rewriter = Rewriter(file)
        rewriter.declarations(tree)
        rewriter.functions(tree)
        rewriter.lambdas(tree)
    return compile(ast.fix_missing_locations(tree), path, "exec", dont_inherit=True)


def get_code(loader, name, original=importlib.machinery.SourceFileLoader.get_code):
    if not loader.path.startswith(FOLDER):
        return original(loader, name)
    return compile_file(loader.get_data(loader.path), loader.path)


importlib.machinery.SourceFileLoader.get_code = get_code
sys.modules["builtins"]._muster_ = Recorder

main = type(sys)("__main__")
main.__file__ = os.path.join(FOLDER, "main.py")
recorder, sys.modules["__main__"] = sys.modules["__main__"], main
sys.argv, sys.path[0] = [main.__file__], FOLDER
with open(main.__file__, "rb") as source:
    exec(compile_file(source.read(), main.__file__), vars(main))
