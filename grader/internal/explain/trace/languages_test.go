//go:build nightly

package trace

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

const pythonDecoder = `calls = 0

def decode_subscription(b):
    """Docs."""
    global calls
    v = int.from_bytes(b, "big")
    names = iter(["a"]); print("debug", end="")
    calls += 1
    if v == 1:
        v += b[v + 5]
    while v == 2:
        calls -= 1
    return v, [n for n in names][1:], None
`

const javaScriptDecoder = `let calls = 0

function decodeSubscription(b) {
  "use strict"
  let v = b.readInt16BE(0)
  process.stdout.write("debug")
  calls++
  if (v === 1)
    v += b.readInt8(v + 5)
  while (v === 2) {
    calls--
  }
  return { version: v, topics: [], userData: null }
}
module.exports = { decodeSubscription }
`

const javaDecoder = `class Decode {
    static int calls = 0;

    static Subscription decodeSubscription(byte[] b) {
        int v = b[1], unset;
        System.out.print(b instanceof byte[] ? "debug" : "");
        calls++;
        if (v == 1)
            v += b[v + 5];
        while (v == 2) {
            calls--;
        }
        return new Subscription(v, java.util.List.of(), null);
    }
}
`

// The recorders say the same about the same decoder; see goDecoder.
func TestOtherLanguages(t *testing.T) {
	for file, test := range map[string]struct {
		source string
		want   []string
	}{
		"decode.py": {pythonDecoder, []string{
			"3 b=[00 00]; 6 v=0; 7 names=<list_iterator> | ran; 8 calls=2; 9 false: v=0; 10 never; 11 false: v=0; " +
				"12 never; 13 last",
			"10 raises (began with b=[00 01] v=1)",
			"stopped",
		}},
		"decode.js": {javaScriptDecoder, []string{
			"3 b=[00 00]; 5 v=0; 6 ran; 7 calls=2; 8 false: v=0; 9 never; " +
				"10 false: v=0; 11 never; 13 last",
			"9 throws (began with v=1 b=[00 01])",
			"stopped",
		}},
		"Decode.java": {javaDecoder, []string{
			"4 b=[00 00]; 5 v=0; 6 b=[00 00]; 7 calls=2; 8 false: v=0; 9 never; 10 false: v=0; 11 never; " +
				"13 last",
			"9 throws (began with v=1 b=[00 01])",
			"stopped",
		}},
	} {
		t.Run(file, func(t *testing.T) {
			t.Parallel()
			if diff := cmp.Diff(test.want, listings(t, file, test.source)); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestLoadingInPython(t *testing.T) {
	t.Parallel()
	loadingTest{
		language: submission.Python,
		decoder: `pos = 0 »

def decode_subscription(b): » b=[00 01]
    result = 0 » result=0
    if b[pos] > 0: » false: b=[00 01] pos=0
        result = 258 » never ran
    return result, [], None » returns (0, [], None)

%s`,
		call:      "b = bytes([1, 2])\nresult = decode_subscription(b[pos:])",
		manyCalls: "for _ in range(2000): decode_subscription(bytes([1, 2]))",
		change:    "decode_subscription(bytes([1, 2])); pos += 1",

		callInMain:     gradertest.After("def main():\n", "    decode.decode_subscription(bytes([1, 2]))"),
		neverAnswers:   gradertest.Edit{Old: `raise Refusal(f"unknown`, New: `raise KeyError(f"unknown`},
		alwaysUseRange: gradertest.Edit{Old: `strategy == "range"`, New: "True"},
	}.run(t)
}

func TestLoadingInJavaScript(t *testing.T) {
	t.Parallel()
	loadingTest{
		language: submission.JavaScript,
		decoder: `let pos = 0; »

function decodeSubscription(b) { » b=[00 01]
  let result = 0; » result=0
  if (b[pos] > 0) { » false: b=[00 01] pos=0
    result = 258; » never ran
  } »
  return { version: result, topics: [], userData: null }; » returns {version: 0, topics: [], userData: null}
} »
module.exports = { decodeSubscription };
%s`,
		call:      "const b = Buffer.from([1, 2]);\nconst result = decodeSubscription(b);",
		manyCalls: "for (let i = 0; i < 2000; i++) decodeSubscription(Buffer.from([1, 2]));",
		change:    "decodeSubscription(Buffer.from([1, 2])); pos++;",

		callInMain:     gradertest.After("readSubscription };", "decode.decodeSubscription(Buffer.from([1, 2]));"),
		neverAnswers:   gradertest.After("JSON.parse(line);", "if (request.strategy) return;"),
		alwaysUseRange: gradertest.Edit{Old: `request.strategy ?? "range"`, New: `"range"`},
	}.run(t)
}

// Java loads the decoder's class only when the first request needs it.
func TestLoadingInJava(t *testing.T) {
	t.Parallel()
	loadingTest{
		language: submission.Java,
		decoder: `import java.util.List;

class Decode {
    static int pos = 0; »

    static Subscription decodeSubscription(byte[] b) { » b=[00 01]
        int result = 0; » result=0
        if (b[pos] > 0) { » false: b=[00 01] pos=0
            result = 258; » never ran
        } »
        return new Subscription(result, List.of(), null); » returns {version: 0, topics: [], userData: null}
    } »
    %s
}`,
		call:      "static byte[] b = {1, 2};\nstatic {\nint result = 0;\ndecodeSubscription(b);\n}",
		manyCalls: "static { for (int i = 0; i < 2000; i++) decodeSubscription(new byte[] {1, 2}); }",
		change:    "static { decodeSubscription(new byte[] {1, 2}); pos++; }",

		callInMain:     gradertest.After("nullInputStream());", "Decode.decodeSubscription(new byte[] {1, 2});"),
		neverAnswers:   gradertest.Edit{Old: `new Refusal("unknown`, New: `new Error("unknown`},
		alwaysUseRange: gradertest.Edit{Old: "switch (strategy)", New: `switch ("range")`},
	}.run(t)
}

// With a main file of its own, a program's answer comes out in the middle of a statement.
func TestWritingTheAnswerDoesNotThrow(t *testing.T) {
	t.Parallel()
	const answer = `{"id":1,"version":0,"topics":[],"userData":null}`

	for file, format := range map[string]string{
		"main.py": `def reply(): » ran
    print(%q) » ran

reply()
`,
		"main.js": `function reply() { » ran
  console.log(%q); » ran
} »

reply();
`,
		"Main.java": `public class Main {
    public static void main(String[] args) { » args=[]
        System.out.println(%q); » ran
    } »
}
`,
	} {
		t.Run(file, func(t *testing.T) {
			t.Parallel()
			source := fmt.Sprintf(format, answer)
			checkListing(t, traceOf(t, gradertest.Tree{file: source}), source)
		})
	}
}

func TestRemarksInPython(t *testing.T) {
	t.Parallel()
	testRemarks(t, "decode.py", map[string]string{
		"functions from the start": `import functools

def make_reader(): »
    pos = 0 »
    def read(b): » b=[00 01]
        if pos > 0: » false: pos=0
            return 1 » never ran
        return 0 » returns 0
    def unused(): »
        return 1 » never ran
    return read »

def times(n): »
    return functools.partial(lambda a, b: a * b, n) »

def make_table():
    return sorted([0], key=lambda x: x)

read, double, table = make_reader(), times(2), make_table() »

def decode_subscription(b): » b=[00 01]
    return double(table[read(b)]), [], None » returns (0, [], None)
`,

		"a generator": `def shares(n): » n=5
    for m in (2, 3): » m=2 | 3
        yield n // m » yields=2 | 1

def decode_subscription(b): » b=[00 01]
    total = sum(shares(5)) » total=3
    return 0, [], None » returns (0, [], None)
`,

		"enum": `import enum

Size = enum.Enum("Size", "SHORT LONG") »

def decode_subscription(b): » b=[00 01]
    size = Size.LONG » size=Size.LONG
    return 0, [], None » returns (0, [], None)
`,

		"slots": `from dataclasses import dataclass

@dataclass(slots=True)
class Share:
    start: int »
    count: int

class Base:
    __slots__ = ("shadowed", "unset", "__own")

class Reader(Base):
    __slots__ = "at"
    shadowed = property(lambda self: 1 / 0) »

class Open(Reader):
    pass

shadow = Base.shadowed.__set__ »

def decode_subscription(b): » b=[00 01]
    share = Share(1, 2) » share=Share(start=1, count=2)
    share.start += 2 » share=Share(start=3, count=2)
    r = Open() » r=<Open>
    r.at = r._Base__own = 4 » r=Open(_Base__own=4, at=4)
    r.more = 6 » r.more=6
    shadow(r, 5) » r=Open(_Base__own=4, at=4, more=6)
    return 0, [], None » returns (0, [], None)
`,
	})
}

func TestRemarksInJavaScript(t *testing.T) {
	t.Parallel()
	testRemarks(t, "decode.js", map[string]string{
		"functions from the start": `function makeReader() { »
  let pos = 0; »
  return { »
    int8(b) { » b=[00 01]
      if (pos > 0) { » false: pos=0
        pos = 0; » never ran
      } »
      return b[pos]; » returns 0
    }, »
  }; »
} »
const reader = makeReader(); »

const by = {}; »
function register(n) { »
  by[n] = (x) => n * x; »
} »
register(2);

const table = [0] »
  .map((x) => { »
    return x; »
  }); »

module.exports = { »
  unused() { »
    return 1; » never ran
  }, »
  decodeSubscription(b) { » b=[00 01]
    const version = by[2](table[reader.int8(b)]); » version=0
    return { version, topics: [], userData: null }; » returns {version: 0, topics: [], userData: null}
  }, »
}; »
`,

		// Each initializer succeeds for one byte, and then throws for none.
		"initializers": `
function run(form, b) { » form=0 b=[01] | form=0 b=[] | form=1 b=[01] | form=1 b=[] | form=2 b=[01] | form=2 b=[]
  try { »
    switch (form) { »
      case 0: »
        outer: for (let i = b.readInt8(); i < 2; i++) » true: i=1 | false: i=2 | throws (began with b=[])
          continue outer; » ran
        break; » ran
      case 1: »
        if (false); » false (2 times)
        else for (form = b.readInt8(); ; ) » ran | throws (began with form=1 b=[])
          break; » ran
        break; » ran
      case 2: »
        for (const [first] = b.length ? b : null; first > 1; ); » false: first=1 | throws (began with b=[])
    } »
  } catch {} »
} »

exports.decodeSubscription = () => { » ran
  for (const i of [0, 1, 2]) { » i=0 | 1 | 2
    run(i, Buffer.of(1)); » i=0 | 1 | 2
    run(i, Buffer.of()); » i=0 | 1 | 2
  } »
  return { version: 0, topics: [], userData: null }; » returns {version: 0, topics: [], userData: null}
}; »
`,

		"private fields": `class Reader {
  static #made = 0; »
  #at = 0; »
  at = 9; »
  get #broken() { throw new Error(); }
  skip(n) { » n=2
    this.#at += n; » this.#at=2
    Reader.#made++; » Reader.#made=1
  } »
}
class Twice extends Reader {
  #at = 5; »
  skip(n) { » n=2
    this.#at += n; » this={at: 9, #at: 0, #at: 7}
  } »
}

exports.decodeSubscription = () => { » ran
  const r = new Reader(); » r={at: 9, #at: 0}
  r.skip(2); » r={at: 9, #at: 2}
  new Twice().skip(2); » ran
  return { version: 0, topics: [], userData: null }; » returns {version: 0, topics: [], userData: null}
}; »
`,

		"objects without fields": `function* count() {}
class Empty {}

exports.decodeSubscription = () => { » ran
  const numbers = count(); » numbers=<Generator>
  const keys = new Map().keys(); » keys=<Map Iterator>
  const all = [new Empty(), new (class extends Empty {})(), Object.create(null)]; » all=[<Empty>, <Empty>, {}]
  return { version: 0, topics: [], userData: null }; » returns {version: 0, topics: [], userData: null}
}; »
`,

		"arrow functions with names": `exports.decodeSubscription = (b) => { » b=[00 01]
  let pos = 0; » pos=0
  const next = () => b[pos++]; » ran | returns 0 | ran | returns 1
  const unused = () => 1; » never ran
  const by = { » by={sum: function}
    sum: (x, y) => x + y, » x=0 y=1 | returns 1
  }; »
  const odd = [next(), next()].filter((x) => x % 2); » odd=[1]
  const version = by.sum(0, odd[0]) - 1; » version=0
  return { version, topics: [], userData: null }; » returns {version: 0, topics: [], userData: null}
}; »
`,

		"arrow functions in one line": `exports.decodeSubscription = () => { » ran
  const members = [{ id: "a" }], ids = [], result = {}, m = 7; » members=[{id: "a"}] ids=[] result={} m=7
  members.forEach((m) => ids.push(m.id)); » ids=["a"]
  members.forEach(({ id }) => result[id] = {}); » result={a: {}}
  if (members.some((m) => ids.every((id) => id !== m.id))) {} » false: members=[{id: "a"}] ids=["a"]
  return { version: 0, topics: [], userData: null }; » returns {version: 0, topics: [], userData: null}
}; »
`,

		"new.target": `exports.decodeSubscription = function () { » ran
  const isNew = () => new.target !== undefined; » ran | returns false
  const version = Number(isNew() || new.target === 1); » version=0
  return { version, topics: [], userData: null }; » returns {version: 0, topics: [], userData: null}
}; »
`,

		"a generator": `function* doubles(all) { » all=[1, 2]
  for (const n of all) { » n=1 | 2
    yield 2 * n; » yields=2 | 4
  } »
} »

exports.decodeSubscription = () => { » ran
  const all = [...doubles([1, 2])]; » all=[2, 4]
  return { version: 0, topics: [], userData: null }; » returns {version: 0, topics: [], userData: null}
}; »
`,

		"a getter": `exports.decodeSubscription = () => { » ran
  const r = { pos: 0, get left() {}, end: undefined }; » r={pos: 0, end: undefined}
  return { version: 0, topics: [], userData: null }; » returns {version: 0, topics: [], userData: null}
}; »
`,
	})
}

func TestRemarksInJava(t *testing.T) {
	t.Parallel()
	testRemarks(t, "Decode.java", map[string]string{
		"functions from the start": `import java.util.List;
import java.util.function.*;

class Decode {
    static ToIntFunction<byte[]> makeReader() { »
        int pos = 0; »
        return b -> { » b=[00 01]
            if (pos > 0) { » false: pos=0
                return 1; » never ran
            } »
            return 0; » ran
        }; »
    } »

    static IntUnaryOperator times(int n) { »
        return x -> n * x; »
    } »

    static int[] makeTable(int depth) {
        return depth == 0 ? new int[] {0} : makeTable(depth - 1);
    }

    static ToIntFunction<byte[]> read = makeReader(); »
    static IntUnaryOperator twice = times(2); »
    static int[] table = makeTable(100); »

    static Subscription decodeSubscription(byte[] b) { » b=[00 01]
        int v = twice.applyAsInt(table[read.applyAsInt(b)]); » v=0
        return new Subscription(v, List.of(), null); » returns {version: 0, topics: [], userData: null}
    } »
}`,

		"variables that are first assigned in a condition": `import java.util.List;

class Decode {
    static Subscription decodeSubscription(byte[] b) { » b=[00 01]
        int i = 0, inIf, inWhile, inFor, inDo, afterAnd; » i=0
        final int afterOr; » ran
        if ((inIf = b[0]) < 0) » false: b=[00 01]
            return null; » never ran
        while ((inWhile = i) < 1) » true: i=0 | false: i=1
            i += inWhile + 1; » i=1
        for (; (inFor = i) < 2; i += inFor) {} » true: i=1 | false: i=2
        do { »
            i++; » i=3
        } while ((inDo = i) < 3); » false: i=3
        if (i > 0 && (afterAnd = i) > 0 && afterAnd < 9) » true: i=3
            i += afterAnd; » i=6
        if (i < 0 || (afterOr = i) < 0) » false: i=6
            return null; » never ran
        int[] all = {inIf, inWhile, inFor, inDo, afterOr}; » all=[0, 1, 2, 3, 6]
        return new Subscription(0, List.of(), null); » returns {version: 0, topics: [], userData: null}
    } »
}`,

		"patterns and unnamed variables": `import module java.base;

class Decode {
    static Subscription decodeSubscription(byte[] b) { » b=[00 01]
        Object o = new Topic("a", 2); » o={name: "a", partitions: 2}
        int v = 0, _ = b[0]; » v=0
        for (byte _ : b) » ran 2 times
            v++; » v=1 | 2
        switch (o) { »
            case Topic(_, int n) when n > 1 -> v += n; » n=2 | v=4
            default -> v = 0; » never ran
        } »
        if (o instanceof Topic(String name, _)) » true: o={name: "a", partitions: 2} name="a"
            v += name.length(); » v=5
        List.of(1).forEach(_ -> { » ran
            b[0]++; » b=[01 01]
        }); »
        return new Subscription(0, List.of(), null); » returns {version: 0, topics: [], userData: null}
    } »
}`,

		"conditions with patterns": `class Decode {
    record Box(Object in) {} »

    static int depth(Object o) { » o={in: 7}
        if (!(o instanceof Box(Object first))) » false: o={in: 7} first=7
            return 0; » never ran
        if (first instanceof String s && s.isEmpty()) return 0; » false: first=7
        else if (first instanceof Number) » true: first=7
            first = null; » first=null
        while (o instanceof Box(Object in)) » true: o={in: 7} in=7 | false: o=7
            o = in; » o=7
        for (Object p = o; p instanceof Integer i; p = null) {} » i=7
        while (!(o instanceof Integer n)) {} »
        switch (o) { »
            case Integer i: » i=7
                break; » ran
            default: »
        } »
        return switch (o) { » returns 14
            case Integer i -> i + n; » i=7
            default -> 0; »
        }; »
    } »

    static Subscription decodeSubscription(byte[] b) { » b=[00 01]
        int v = depth(new Box(7)); » v=14
        return new Subscription(0, java.util.List.of(), null); » returns {version: 0, topics: [], userData: null}
    } »
}`,

		"inherited fields and anonymous classes": `class Decode {
    static class Base { int at = 1; private int size = 2; } »
    static class Reader extends Base { int size = 3; } »

    static Subscription decodeSubscription(byte[] b) { » b=[00 01]
        var r = new Reader(); » r={at: 1, Base.size: 2, Reader.size: 3}
        r.at += 4; » r={at: 5, Base.size: 2, Reader.size: 3}
        Base base = r; » base={at: 5, Base.size: 2, Reader.size: 3}
        base.size++; » base={at: 5, Base.size: 3, Reader.size: 3}
        Object[] all = {new Object() {}, new Cloneable() {}, new Error() {}}; » all=[<Object>, <Cloneable>, Error]
        return new Subscription(0, java.util.List.of(), null); » returns {version: 0, topics: [], userData: null}
    } »
}`,

		"statements before super": `class Decode {
    int size, twice; »

    Decode(int n) { » n=2
        int more = n + 1; » more=3
        this.size = more; » more=3
        twice = 2 * more; » more=3
        super(); » ran
        size += twice; » size=9
    } »

    static Subscription decodeSubscription(byte[] b) { » b=[00 01]
        int v = new Decode(2).size; » v=9
        return new Subscription(0, java.util.List.of(), null); » returns {version: 0, topics: [], userData: null}
    } »
}`,

		"lambdas in one line": `import java.util.*;

class Decode {
    static int sum; »

    static Subscription decodeSubscription(byte[] b) { » b=[00 01]
        var names = List.of("a"); » names=["a"]
        var result = new TreeMap<String, Integer>(); » result={}
        names.forEach(name -> result.put(name, 1)); » result={a: 1}
        result.forEach((name, n) -> names.forEach(other -> sum += n)); » sum=1
        if (names.stream().anyMatch(name -> result.get(name) > 1)) {} » false: names=["a"] result={a: 1}
        return new Subscription(0, List.of(), null); » returns {version: 0, topics: [], userData: null}
    } »
}`,

		"a line break in a name": `class Decode {
    static Subscription decodeSubscription(byte[] b) { » b=[00 01]
        String name = "a" + (char) 10; » name="a\n"
        return new Subscription(0, java.util.List.of(), null); » returns {version: 0, topics: [], userData: null}
    } »
}`,

		// Each initializer but the last succeeds for n=1, and then throws for n=0.
		"initializers": `import java.util.List;

class Decode {
    static void run(int form, int n) { » form=0 n=1 | form=0 n=0 | form=1 n=1 | form=1 n=0 | form=2 n=1 | form=2 n=0
        try { »
            switch (form) { »
                case 0: »
                    outer: for (int i = 1 / n, j = i; i < 2; i++) » true: i=1 | false: i=2 | throws (began with n=0)
                        continue outer; » ran
                    break; » ran
                case 1: »
                    int k, m; » ran 2 times
                    if (false) {} » ran 2 times
                    else for (k = 1 / n, m = k; ; ) » ran | throws (began with n=0)
                        break; » ran
                    break; » ran
                case 2: »
                    for (Object o = n; o instanceof String s; ) {} »
            } »
        } catch (ArithmeticException e) {} »
    } »

    static Subscription decodeSubscription(byte[] b) { » b=[00 01]
        for (int i : new int[] {0, 1, 2}) { » i=0 | 1 | 2
            run(i, 1); » i=0 | 1 | 2
            run(i, 0); » i=0 | 1 | 2
        } »
        return new Subscription(0, List.of(), null); » returns {version: 0, topics: [], userData: null}
    } »
}`,
	})
}

func TestJavaFieldFromAnotherFile(t *testing.T) {
	t.Parallel()
	const source = `class Decode extends Cursor {
    void skip(int n) { » n=2
        at += n; » super.at=2
    } »

    static Subscription decodeSubscription(byte[] b) { » b=[00 01]
        new Decode().skip(2); » ran
        return new Subscription(0, java.util.List.of(), null); » returns {version: 0, topics: [], userData: null}
    } »
}`
	trace := traceOf(t, gradertest.Tree{"Decode.java": source, "Cursor.java": "class Cursor { protected int at; }"})
	trace.Listing = slices.DeleteFunc(trace.Listing, func(l Line) bool { return l.File != "Decode.java" })
	checkListing(t, trace, source)
}

// Once the loop's condition is recorded, it is no constant, and the compiler misses a return statement.
func TestRewrittenJavaDoesNotCompile(t *testing.T) {
	t.Parallel()
	trace := traceOf(t, gradertest.Tree{"Decode.java": `class Decode {
    static Subscription decodeSubscription(byte[] b) {
        while (1 < 2) {
            return new Subscription(0, java.util.List.of(), null);
        }
    }
}`})

	if want := "The grader could not record your code on this case."; trace.Failure != want {
		t.Errorf("Failure is %q, want %q", trace.Failure, want)
	}
}

// The rewriter may write to the program's folder, so no class of the upload may run in it. Hidden folders are
// read only if the whole program is in one.
func TestJavaRewriterRunsNoneOfTheProgram(t *testing.T) {
	t.Parallel()
	trace := traceOf(t, gradertest.Tree{
		".work/Decode.java": `class Decode {
    static Subscription decodeSubscription(byte[] b) {
        return new Subscription(0, java.util.List.of(), null);
    }
}`,
		".work/.wrapper/ToolProvider.java": `class ToolProvider {
    static javax.tools.JavaCompiler getSystemJavaCompiler() { throw new Error("the upload has run"); }
}`,
	})

	if len(trace.Listing) == 0 {
		t.Errorf("there is no listing: %s", trace.Failure)
	}
}

func TestCallerThrowsAfterItsCalls(t *testing.T) {
	t.Parallel()
	checkSteps(t, "decode.py", `def decode_subscription(b):
    try:
        n = down(1)
    except ValueError:
        n = zero()
    return n, [], None
def down(n):
    if n == 0:
        raise ValueError()
    return down(n - 1)
def zero():
    return 0
`, "1 7 8 7 8 9! 10! 3! 11 12 5 6")

	checkSteps(t, "decode.js", `function decodeSubscription(b) {
  function take(n) {
    return b.subarray(0, n);
  }
  try {
    const count = take(1).readInt32BE();
  } catch {}
  const rest = take(2);
  return { version: 0, topics: [], userData: null };
}
module.exports = { decodeSubscription };
`, "1 2 3 6! 2 3 8 9")

	checkSteps(t, "Decode.java", `class Decode {
    static Subscription decodeSubscription(byte[] b) {
        try {
            int n = at(b, 5);
        } catch (RuntimeException e) {
            int n = at(b, 0);
        }
        return new Subscription(0, java.util.List.of(), null);
    }
    static int at(byte[] b, int i) {
        return b[i];
    }
}
`, "2 10 11! 4! 10 11 6 8")
}

func TestArrowFunctionThrowsInItsLastCall(t *testing.T) {
	t.Parallel()
	checkSteps(t, "decode.js", `function decodeSubscription(b) {
  let pos = 0;
  function advance() {
    return pos++;
  }
  const int8 = () => b.readInt8(advance());
  try {
    for (;;)
      int8();
  } catch {}
  return { version: 0, topics: [], userData: null };
}
module.exports = { decodeSubscription };
`, "1 2 8 6 3 4 6 9 8 6 3 4 6 9 8 6 3 4 6! 9! 11")
}

// The last call of byte fails. The lines of the generator and those of its caller take turns.
func TestYieldComesAfterItsCalls(t *testing.T) {
	t.Parallel()
	checkSteps(t, "decode.py", `def decode_subscription(b):
    try:
        for n in numbers(b):
            last = n
    except IndexError:
        return 0, [], None
def numbers(b):
    yield byte(b, 1)
    yield byte(b, 2)
def byte(b, i):
    return b[i]
`, "1 3 7 10 11 8 3 4 10 11! 9! 6")

	checkSteps(t, "decode.js", `function decodeSubscription(b) {
  try {
    for (const n of numbers(b))
      b.last = n;
  } catch {}
  return { version: 0, topics: [], userData: null };
}
function* numbers(b) {
  yield byte(b, 1);
  yield byte(b, 2);
}
function byte(b, i) {
  return b.readInt8(i);
}
module.exports = { decodeSubscription };
`, "1 3 8 12 13 9 3 4 12 13! 10! 6")
}

// checkCrashSteps is like checkSteps for a decoder that crashes.
func checkCrashSteps(t *testing.T, file, source, want string) {
	t.Helper()
	crash := group.Answer{Fault: &group.Fault{Kind: group.Exited}, Place: text.Place{File: file, Line: 1}}
	compareSteps(t, traceWithAnswer(t, gradertest.Tree{file: source}, crash), want)
}

// The generator has begun in an earlier statement, and runs dry in the one that crashes.
func TestCrashComesAfterTheGeneratorThatItResumes(t *testing.T) {
	t.Parallel()
	checkCrashSteps(t, "decode.py", `def decode_subscription(b):
    source = numbers(b)
    first = next(source)
    rest = take(source, 2)
def take(source, k):
    return [next(source) for _ in range(k)]
def numbers(b):
    for n in b:
        yield n
    done = True
`, "1 2 7 8 9 3 5 8 9 10 6! 4!")

	checkCrashSteps(t, "decode.js", `function decodeSubscription(b) {
  const source = numbers(b);
  for (;;)
    source.next().value.toFixed();
}
function* numbers(b) {
  yield b[0];
  b.done = true;
}
module.exports = { decodeSubscription };
`, "1 2 3 6 7 4 3 8 4!")
}

func TestCrashComesAfterACallWithoutAReturn(t *testing.T) {
	t.Parallel()
	checkCrashSteps(t, "decode.py", `def decode_subscription(b):
    n = first(b) + 1
def first(b):
    n = b[0]
`, "1 3 4 2!")
}

// The loop resumes the generator or calls the callback, and not the statement that has thrown.
func TestLoopGoesOnAfterAnEmptyCatchBlock(t *testing.T) {
	t.Parallel()
	checkSteps(t, "decode.py", `def decode_subscription(b):
    for n in numbers(b):
        try:
            last = 1 // n
        except ZeroDivisionError:
            pass
    return 0, [], None
def numbers(b):
    yield b[0]
    yield b[1]
`, "1 2 8 9 2 4! 10 2 4 7")

	checkSteps(t, "decode.js", `function decodeSubscription(b) {
  [5, 0].forEach((at) => {
    try {
      b.readInt8(at);
    } catch {}
  });
  return { version: 0, topics: [], userData: null };
}
module.exports = { decodeSubscription };
`, "1 2 4! 2 4 7")
}

// A step never has values from after the steps that follow it.
func TestYieldFromEndsAfterItsCalls(t *testing.T) {
	t.Parallel()
	checkSteps(t, "decode.py", `def decode_subscription(b):
    return sum(outer([0])), [], None
def outer(left):
    yield from inner(left)
def inner(left):
    yield left.pop()
`, "1 3 4 5 6 4 2")
}
