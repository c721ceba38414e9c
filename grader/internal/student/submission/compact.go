package submission

import (
	"bytes"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
)

// Java takes a file with a method or a field outside of every class for a "compact source file". It wraps
// the whole file in a class that no other file can name. So if a student adds a helper below the last
// brace of class Assign, the compiler asks for a main method, or says that Main.java cannot find Assign.
// Neither message points at the helper. This file finds its line.

// compactFileRepair returns the Repair for a Java file that is a compact source file by accident, if the
// compiler's output begins with an error that follows from that.
func (s *Submission) compactFileRepair(output string) (Repair, bool) {
	for _, name := range s.Files.Names() {
		file := path.Base(name)
		if path.Ext(file) != ".java" || file == Java.MainFile() || path.Dir(name) != s.MainPackage {
			continue
		}

		class := strings.TrimSuffix(file, ".java")
		if !blamesCompactFile(output, class) {
			continue
		}
		if line := lineOutsideClasses(s.Files[name]); line > 0 {
			return Repair{
				Problem: "it has code outside of every class",
				Advice: fmt.Sprintf("The code at %s:%d is outside of every class.\n"+
					"Each method and field belongs between the braces of a class:", s.pathOf(file), line),
				Code: "class " + strings.TrimSuffix(path.Base(s.pathOf(file)), ".java") + " { ... }",
			}, true
		}
	}
	return Repair{}, false
}

// These match the two kinds of first error that a compact source file causes. Each captures a class's name.
var (
	// The second message is about a closing brace too many.
	compactFileError = regexp.MustCompile(
		`^.*?([\w$]+)\.java:\d+: error: (?:compact source file|class, .*method or field expected)`)
	unknownClassError = regexp.MustCompile(`^.*: error: cannot find symbol\r?\n.*\n.*\n *symbol: +\w+ ([\w$]+)`)
)

// blamesCompactFile reports whether the first error in output is one that a class causes, if its file is compact.
func blamesCompactFile(output, class string) bool {
	for _, pattern := range []*regexp.Regexp{compactFileError, unknownClassError} {
		if match := pattern.FindStringSubmatch(output); match != nil && match[1] == class {
			return true
		}
	}
	return false
}

// javaToken is like cLikeToken, but also matches text blocks and semicolons, and has no capture groups.
var javaToken = regexp.MustCompile(`//.*|(?s:/\*.*?(?:\*/|$)|"""(?:\\.|[^\\])*?(?:"""|$))|` +
	quoted + `|` + identifier + `|["'].*|\S`)

// topLevelWords mark the declarations that an ordinary Java file has at its top level.
var topLevelWords = []string{"package", "import", "class", "interface", "record", "enum"}

// lineOutsideClasses returns the line of the first method or field that is in no class, or 0.
func lineOutsideClasses(source []byte) int {
	source = source[:min(len(source), maxSource)]

	depth := 0
	start, isOrdinary := -1, false // These describe the current declaration at the top level.
	for _, at := range javaToken.FindAllIndex(source, -1) {
		token := string(source[at[0]:at[1]])
		if strings.HasPrefix(token, "//") || strings.HasPrefix(token, "/*") || (token == ";" && start < 0) {
			continue
		}
		if start < 0 {
			start = at[0]
		}

		switch {
		case token == "{" || token == "(":
			depth++
		case token == "}" || token == ")":
			depth--
		case depth == 0 && slices.Contains(topLevelWords, token):
			isOrdinary = true
		}

		switch {
		case depth < 0:
			return 0
		case depth > 0 || (token != ";" && token != "}"):
		case isOrdinary:
			start, isOrdinary = -1, false
		default:
			return 1 + bytes.Count(source[:start], []byte("\n"))
		}
	}
	return 0
}
