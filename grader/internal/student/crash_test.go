package student

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
)

// tracedFiles returns the files that the traces name, with 100 lines each.
func tracedFiles() submission.Files {
	files := submission.Go.Starter()
	for name := range strings.FieldsSeq("assign.go a.go b.go sub/f.go run leader.py leader.js leader.mjs Main.java") {
		files[name] = []byte(strings.Repeat("line\n", 100))
	}
	return files
}

// These are messages of real runtimes. $ is the folder that the program ran in.
func TestReadCrash(t *testing.T) {
	for _, c := range []struct{ name, stderr, want string }{
		{name: "nothing", want: ""},
		{name: "blank", stderr: "\n  \n", want: ""},
		{name: "a line", stderr: "reading\nno such topic\n\n", want: "no such topic"},
		{name: "a long line", stderr: strings.Repeat("x", 300), want: strings.Repeat("x", 199) + "…"},
		{name: "our own paths", stderr: "cannot open $/data.txt or $", want: "cannot open mine/data.txt or mine"},
		{
			name: "Go",
			stderr: "some words\npanic: runtime error: index out of range [3] with length 3\n\n" +
				"goroutine 1 [running]:\nslices.Sort(...)\n\tslices/sort.go:17\n" +
				"main.assign(...)\n\texample.org/me/assign.go:12\nmain.main()\n" +
				"\texample.org/me/main.go:5 +0x1d\nexit status 2\n",
			want: "panic: runtime error: index out of range [3] with length 3 (mine/assign.go:12)",
		},
		{
			name:   "Go, in a folder",
			stderr: "panic: x\n\ngoroutine 1 [running]:\nexample.org/me/sub.F()\n\texample.org/me/sub/f.go:3 +0x1d\n",
			want:   "panic: x (mine/sub/f.go:3)",
		},
		{
			name: "Go, recovered before",
			stderr: "panic: printed\n\texample.org/me/a.go:1\npanic: real [recovered]\n\tpanic: again\n\n" +
				"goroutine 1 [running]:\nmain.f()\n\texample.org/me/b.go:2\n",
			want: "panic: real [recovered] (mine/b.go:2)",
		},
		{
			name: "Go, no memory",
			stderr: "fatal error: runtime: cannot allocate memory\n\nruntime stack:\nruntime.throw()\n" +
				"\truntime/panic.go:1 +0x2\n",
			want: "out of memory",
		},
		{
			name: "Go, no memory for its runtime",
			stderr: "SIGSEGV: segmentation violation\nPC=0x43227d m=0 sigcode=1 addr=0x0\n\n" +
				"goroutine 0 gp=0x645a20 m=0 mp=0x646a20 [idle]:\n" +
				"runtime.(*spanQueue).tryDrain(0x4700033300000400?)\n" +
				"\truntime/mgcmark_greenteagc.go:520 +0x5d\n\n" +
				"goroutine 1 gp=0x8d3cc77e1e0 m=0 mp=0x646a20 [GC assist marking]:\n" +
				"runtime.mallocgc(0x4000000, 0x510340, 0x1)\n\truntime/malloc.go:1113 +0x67\nmain.f()\n" +
				"\texample.org/me/a.go:48 +0x57\n",
			want: "out of memory (mine/a.go:48)",
		},
		{
			name: "Go, not in the student's code",
			stderr: "fatal error: all goroutines are asleep - deadlock!\n\n" +
				"goroutine 1 [select (no cases)]:\nruntime.throw()\n\truntime/panic.go:1 +0x2\n",
			want: "fatal error: all goroutines are asleep - deadlock!",
		},
		{
			name: "Go, killed by a signal",
			stderr: "SIGABRT: abort\nPC=0x47c1a1 m=0 sigcode=0\n\n" +
				"goroutine 1 gp=0xc000002380 m=0 mp=0x5a1 [syscall]:\nsyscall.Kill()\n" +
				"\tsyscall/zsyscall.go:1 +0x2\n" +
				"main.assign(...)\n\texample.org/me/assign.go:12\n\nrax    0x0\nrip    0x47c1a1\ngs     0x0\n",
			want: "SIGABRT: abort (mine/assign.go:12)",
		},
		{
			name:   "Go, after debug output without a line end",
			stderr: "step 1panic: x\n\ngoroutine 1 [running]:\nmain.f()\n\texample.org/me/b.go:2\n",
			want:   "panic: x (mine/b.go:2)",
		},
		{name: "registers alone", stderr: "no memory\nrax    0x0\ngs     0x0\n", want: "no memory"},
		{
			name: "Python",
			stderr: "Traceback (most recent call last):\n  File \"$/leader.py\", line 84, in <module>\n" +
				"    main()\n  File \"$/leader.py\", line 7, in f\n    return {}[\"x\"]\n" +
				"           ~~^^^^^\n" +
				"  File \"/usr/lib/python3.11/json/decoder.py\", line 355, in raw_decode\nKeyError: 'x'\n",
			want: "KeyError: 'x' (mine/leader.py:7)",
		},
		{
			name: "Python, an error of its own",
			stderr: "Traceback (most recent call last):\n  File \"$/leader.py\", line 84, in <module>\n" +
				"    raise Oops(3)\n__main__.Oops: 3\n",
			want: "__main__.Oops: 3 (mine/leader.py:84)",
		},
		{
			name: "Python, one exception after another",
			stderr: "Traceback (most recent call last):\n" +
				"  File \"$/leader.py\", line 5, in f\n    d[1]\nKeyError: 1\n\n" +
				"During handling of the above exception, another exception occurred:\n\n" +
				"Traceback (most recent call last):\n  File \"$/leader.py\", line 7, in f\n    raise Short('a\\nb')\n" +
				"Short: a\nb\n",
			want: "Short: a (mine/leader.py:7)",
		},
		{
			name: "Node, an error of its own",
			stderr: "$/main.js:9\n      throw error;\n      ^\n\nShort: no bytes\n    at f ($/leader.js:4:9)\n" +
				"\nNode.js v20.20.2\n",
			want: "Short: no bytes (mine/leader.js:4)",
		},
		{
			name: "Node, syntax in a file that another loads",
			stderr: "$/leader.mjs:2\nlet = = 1;\n      ^\n\nSyntaxError: Unexpected token '='\n" +
				"    at wrapSafe (node:internal/modules/cjs/loader:1464:18)\n" +
				"    at Object.<anonymous> ($/leader.js:1:16)\n\nNode.js v20.20.2\n",
			want: "SyntaxError: Unexpected token '=' (mine/leader.mjs:2)",
		},
		{
			name: "Python, an error with a small letter",
			stderr: "Traceback (most recent call last):\n  File \"$/run\", line 6, in decode\n" +
				"    v, n = struct.unpack(\">hi\", b[:6])\nstruct.error: unpack requires a buffer of 6 bytes\n",
			want: "struct.error: unpack requires a buffer of 6 bytes (mine/run:6)",
		},
		{
			name:   "Python, syntax",
			stderr: "  File \"$/leader.py\", line 3\n    def f(:\n          ^\nSyntaxError: invalid syntax\n",
			want:   "SyntaxError: invalid syntax (mine/leader.py:3)",
		},
		{
			name: "Node",
			stderr: "node:fs:573\n  return binding.open(\n                 ^\n\n" +
				"Error: ENOENT: no such file or directory, open 'nope'\n    at Object.openSync (node:fs:573:18)\n" +
				"    at f ($/leader.js:2:18)\n    at Object.<anonymous> ($/leader.js:3:1)\n" +
				"    at node:internal/main/run_main_module:28:49 {\n  errno: -2,\n  code: 'ENOENT'\n}\n" +
				"\nNode.js v20.20.2\n",
			want: "Error: ENOENT: no such file or directory, open 'nope' (mine/leader.js:2)",
		},
		{
			name: "Node, a module",
			stderr: "file://$/leader.mjs:3\n\nTypeError: x is not a function\n" +
				"    at file://$/leader.mjs:3:1\n" +
				"    at ModuleJob.run (node:internal/modules/esm/module_job:263:25)\n\nNode.js v20.20.2\n",
			want: "TypeError: x is not a function (mine/leader.mjs:3)",
		},
		{
			name: "Node, no error",
			stderr: "\n$/leader.js:1\nthrow 'boom'\n^\nboom\n" +
				"(Use `node --trace-uncaught ...` to show where the exception was thrown)\n\nNode.js v20.20.2\n",
			want: "boom (mine/leader.js:1)",
		},
		{
			name: "Java",
			stderr: "Exception in thread \"main\" java.lang.IndexOutOfBoundsException: " +
				"Index 5 out of bounds for length 0\n\tat java.base/java.util.ArrayList.get(ArrayList.java:427)\n" +
				"\tat Main.f(Main.java:1)\n\tat Main.main(Main.java:3)\n",
			want: "IndexOutOfBoundsException: Index 5 out of bounds for length 0 (mine/Main.java:1)",
		},
		{
			name: "Java, with a cause",
			stderr: "Exception in thread \"main\" java.lang.RuntimeException: x\n" +
				"\tat Main.main(Main.java:9)\nCaused by: java.io.IOException: closed\n" +
				"\tat Main.read(Main.java:4)\n\t... 1 more\n",
			want: "RuntimeException: x (mine/Main.java:9)",
		},
		{name: "Go, in the starter's main.go", stderr: "panic: x\n\texample.org/me/main.go:20\n", want: "panic: x"},
		{
			name:   "Go, called by the student",
			stderr: "panic: x\n\texample.org/me/main.go:20\n\texample.org/me/a.go:2\n",
			want:   "panic: x (mine/a.go:2)",
		},
		{
			name:   "forged file",
			stderr: "Exception in thread\n\tat a.b(a_secret.java:1)\n",
			want:   "Exception in thread",
		},
		{name: "forged line", stderr: "Exception in thread\n\tat a.b(Main.java:101)\n", want: "Exception in thread"},
		{
			name:   "forged zeros",
			stderr: "Exception in thread\n\tat a.b(Main.java:007)\n",
			want:   "Exception in thread (mine/Main.java:7)",
		},
		{
			name:   "Node, in a callback",
			stderr: "[Error: EACCES: permission denied, open 'x'] {\n  errno: -13,\n  path: 'x'\n}\n",
			want:   "[Error: EACCES: permission denied, open 'x'] {",
		},
		{name: "shell", stderr: "./run: 2: exec: pythn3: not found\n", want: "./run: 2: exec: pythn3: not found"},
		{name: "escapes", stderr: "\x1b]0;x\a", want: `\x1b]0;x\a`},
	} {
		for _, given := range []string{"mine", "."} { // the path of the submission
			t.Run(c.name+" in "+given, func(t *testing.T) {
				scratch := t.TempDir()
				s := submission.New(submission.Go, tracedFiles(), ".")
				s.Dir = given
				p := newProgram(s, &sandbox.Scratch{Dir: scratch})
				if strings.HasPrefix(c.name, "Go") {
					p.module = "example.org/me"
				}

				stderr := strings.ReplaceAll(c.stderr, "$", filepath.Join(scratch, "src"))
				want := c.want
				if given == "." {
					want = strings.NewReplacer("mine/", "", "mine", ".").Replace(want)
				}

				crash := p.readCrash(stderr)
				got := crash.message
				if crash.place.IsKnown() {
					got += " (" + crash.place.In(given).String() + ")"
				}
				if got != want {
					t.Errorf("got  %s\nwant %s", got, want)
				}
			})
		}
	}
}

// These are messages of real compilers, with the paths that the student knows.
func TestBuildErrors(t *testing.T) {
	p := &Program{Submission: submission.Submission{Dir: "my dir", Files: tracedFiles()}}

	for output, want := range map[string]string{
		"my dir/a.go:2:3: many\n    have (int)\nmy dir/b.go:7:1: no": "a.go:2 in 2 lines, b.go:7 in 1 lines",

		"my dir/Main.java:9: error: ';' expected\n  int a\n       ^\n1 error":        "Main.java:9 in 4 lines",
		"File \"leader.py\", line 3\n    def f(:\n          ^\nSyntaxError: invalid": "leader.py:3 in 4 lines",
		"Sorry: IndentationError: unexpected indent (leader.py, line 8)":             "leader.py:8 in 1 lines",
		"my dir/leader.js:101\n\n\nSyntaxError: Unexpected end of input":             "leader.js:100 in 4 lines",
		"my dir/other.go:2:3: no such file":                                          "",
		"make: no rule":                                                              "",
	} {
		var got []string
		for _, e := range p.buildErrors(output) {
			got = append(got, fmt.Sprintf("%v in %d lines", e.Place, 1+strings.Count(e.Message, "\n")))
		}
		if strings.Join(got, ", ") != want {
			t.Errorf("%s\ngot %q, want %s", output, got, want)
		}
	}
}

func TestCauseOfCrash(t *testing.T) {
	for want, messages := range map[group.Cause][]string{
		group.OutOfMemory: {"out of memory", "MemoryError", "java.lang.OutOfMemoryError: Java heap space"},
		group.Panicked:    {"panic: the version is out of range"},
		"":                {"", "the version is out of range"},
	} {
		for _, message := range messages {
			if got := (crash{message: message}).cause(); got != want {
				t.Errorf("%s: got %q, want %q", message, got, want)
			}
		}
	}
}

func TestFullHeap(t *testing.T) {
	for message, want := range map[string]bool{
		"OutOfMemoryError: Java heap space":                              true,
		"FATAL ERROR: Allocation failed - JavaScript heap out of memory": true,
		"RangeError: Array buffer allocation failed":                     false,
		"NameError: name 'heap' is not defined":                          false,
	} {
		if got := (crash{message: message}).hasFullHeap(); got != want {
			t.Errorf("%s: got %v", message, got)
		}
	}
}
