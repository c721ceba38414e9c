package submission

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"muster/grader/internal/kafka/group"
)

// repeatedTexts begin a match of one of this package's patterns again and again, and mostly never end it.
var repeatedTexts = map[Language]map[string]string{
	Go:         {"code": "n = f(a, 1)\n", "comment": "/* ", "string": `\"`},
	Python:     {"string": `r\'`, "triple quotes": `\""" ''`, "stub": "f() ", "import": " \n"},
	JavaScript: {"template": "\\`", "definition": ",assignRange(", "import": `require("./`},
	Java:       {"definition": "static assignRange ", "import": "a."},
}

// BenchmarkReading reads programs with a file of the largest size that is searched, and with one of a quarter
// of that size. The metric growth is the ratio of the times: 4 is linear, and 16 is quadratic.
func BenchmarkReading(b *testing.B) {
	for l := range Other {
		for name, text := range repeatedTexts[l] {
			b.Run(l.String()+"/"+name, func(b *testing.B) {
				var small, large time.Duration
				for b.Loop() {
					small += timeToRead(b, l, text, maxSource/4)
					large += timeToRead(b, l, text, maxSource)
				}
				b.ReportMetric(float64(large)/float64(small), "growth")
			})
		}
	}
}

// BenchmarkUnusedSource reads a program with ten megabytes of unused code. The metric ratio is the time
// for a hundred files over that for one.
func BenchmarkUnusedSource(b *testing.B) {
	const line, size = "function f(a, b) { return a + b; }\n", 10_000_000

	timeWith := func(count int) time.Duration {
		files := finished(JavaScript)
		for i := range count {
			files[fmt.Sprintf("unused%d.js", i)] = strings.Repeat(line, size/count/len(line))
		}
		return timeToDescribe(b, writeFolder(b, files), "assign.js")
	}

	var one, hundred time.Duration
	for b.Loop() {
		one += timeWith(1)
		hundred += timeWith(100)
	}
	b.ReportMetric(float64(hundred)/float64(one), "ratio")
}

// timeToRead returns how long it takes to find and describe a program whose assignor is filled up with text
// to size bytes. A backup in its folder makes the search read the imports too.
func timeToRead(b *testing.B, l Language, text string, size int) time.Duration {
	_, file := l.Function(group.Assign)
	content := code(l, group.Assign, "Assign") + "\n" + strings.Repeat(text, size)
	dir := writeFolder(b, merged(halfFinished(l, texts{file: content[:size]}), in("backup", reformatted(l))))
	return timeToDescribe(b, dir, file)
}

// timeToDescribe returns how long it takes to find and describe the program in dir. file is its assignor.
func timeToDescribe(b *testing.B, dir, file string) time.Duration {
	began := time.Now()
	u, err := Open(dir)
	if err != nil {
		b.Fatal(err)
	}
	s := u.Programs[0]
	u.OtherVersions(s, lessonOps)
	s.OwnFiles().Fingerprint()
	s.uses(file)
	s.Redefinitions()
	return time.Since(began)
}
