package submission

import (
	"bytes"
	"fmt"
	"path"
	"regexp"
	"strings"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// A Repair is advice for a student whose code the starter's main file cannot call, for example
// because a function was renamed. It never changes a score, and its texts are safe to print.
type Repair struct {
	Problem string // Problem is a clause, such as "your assign.js does not export assignRange".
	Advice  string // Advice is a sentence with the path of the file, and ends in a colon.
	Code    string // Code is the source code that the student should write.
}

// MissingFunction returns the Repair for a program in which the starter cannot call the student's
// function for op.
func (s *Submission) MissingFunction(op group.Op) Repair {
	function, file := s.Language.Function(op)
	inFile := s.pathOf(file)

	r := Repair{
		Problem: fmt.Sprintf("your %s has no function %s", file, function),
		Advice:  "In " + inFile + ", the function must begin like this:",
		Code:    s.Language.signature(op),
	}
	isDefined := s.Language.defines(s.Files[file], function)
	exports := "module.exports = { " + strings.Join(s.Language.functionsIn(file), ", ") + " };"

	switch {
	case s.Language == JavaScript && isDefined:
		r.Problem = fmt.Sprintf("your %s does not export %s", file, function)
		r.Advice = "End " + inFile + " with this line, outside of every function:"
		r.Code = exports
		// Keep the existing exports, which other files may need.
		if bytes.Contains(s.Files[file], []byte("module.exports = {")) {
			r.Code = "module.exports." + function + " = " + function + ";"
		}
	case s.Language == JavaScript:
		r.Problem = fmt.Sprintf("your %s exports no function %s", file, function)
		r.Advice = "In " + inFile + ", define it and export it like this:"
		r.Code += " ... }\n" + exports
	case s.Language == Python && isDefined:
		r.Problem += " at its top level"
		r.Advice = "In " + inFile + ", the function must begin like this, without indentation:"
	case s.Language == Java:
		class := strings.TrimSuffix(file, ".java")
		r.Problem = "Main.java cannot call " + class + "." + function
		r.Advice = fmt.Sprintf("In %s, class %s needs this method:", inFile, class)
	case s.Language == Go && s.defines(function):
		r.Problem = "main.go cannot call " + function
	}
	return r
}

// signature returns the header of the function for op, as it is written in the starter.
func (l Language) signature(op group.Op) string {
	function, file := l.Function(op)
	header := regexp.MustCompile(`(?m)(?:def|func|function|static .*) ` + function + `\((?s:.*?)[{:]$`)
	return string(header.Find(l.Starter()[file]))
}

// pathOf returns the student's path of a file in the main file's folder, escaped for display.
func (s *Submission) pathOf(file string) string {
	return text.EscapeLine(path.Join(s.Dir, s.MainPackage, file))
}

// RepairFor returns the Repair for a program that is based on a starter and does not build or
// start. output is the message of the compiler or the runtime. RepairFor returns false if it does
// not recognise the error.
func (s *Submission) RepairFor(output string) (Repair, bool) {
	if !s.UsesStarter() {
		return Repair{}, false
	}

	if strings.Contains(output, "not defined in ES module scope") && s.Files[nodeSettings] != nil {
		return Repair{
			Problem: "your package.json asks for ES modules, but the starter uses require",
			Advice:  "In " + s.pathOf(nodeSettings) + ", change the type to:",
			Code:    `"type": "commonjs"`,
		}, true
	}

	if strings.Contains(output, "Cannot use import statement outside a module") {
		return Repair{
			Problem: `it uses "import", but the starter needs require`,
			Advice:  "Write each import in this form:",
			Code:    `const { name } = require("./file");`,
		}, true
	}

	if repair, ok := s.compactFileRepair(output); ok {
		return repair, true
	}

	// The output begins with the location of the first error. Java's compiler quotes the offending
	// code on the second line, so for an error in the main file, include that line too.
	first, rest, _ := strings.Cut(output, "\n")
	quoted, _, _ := strings.Cut(rest, "\n")
	if s.Language == Java && strings.Contains(first, Java.MainFile()+":") {
		first += quoted
	}

	if s.hasWrongGoResults(first) {
		return s.MissingFunction(group.Decode), true
	}

	for _, op := range group.Ops {
		function, file := s.Language.Function(op)
		switch {
		case function == "":
		case strings.Contains(first, s.Language.MainFile()+":") && strings.Contains(first, function),
			strings.HasSuffix(first, "undefined: "+function),
			strings.Contains(first, "import name '"+function+"' from '"+strings.TrimSuffix(file, ".py")+"'"):
			return s.MissingFunction(op), true
		case strings.Contains(first, file+":") && strings.HasSuffix(first, " "+function+" is not defined") &&
			s.Language == JavaScript:
			return Repair{
				Problem: fmt.Sprintf("your %s has no function %s at its top level", file, function),
				Advice:  "In " + s.pathOf(file) + ", begin it outside of every other function:",
				Code:    s.Language.signature(op),
			}, true
		case strings.Contains(first, file+":") && strings.Contains(rest, "Unexpected token 'export'"):
			r := s.MissingFunction(op)
			r.Problem = "your " + file + ` uses "export", but the starter needs module.exports`
			r.Advice = `Delete each "export" or "export default".` + "\n" + r.Advice
			return r, true
		}
	}
	return Repair{}, false
}

// WhyNotGraded returns advice if JavaScript cannot import a file because it is in the student's folder, but not
// among s.Files. name is the last element of the imported path. The result is "" if there is no such file.
func (s *Submission) WhyNotGraded(name string) string {
	if s.Language != JavaScript || s.folder == nil {
		return ""
	}

	stem := func(name string) string { return strings.TrimSuffix(name, path.Ext(name)) }
	for queue := []*folder{s.folder}; len(queue) > 0; queue = queue[1:] {
		f := queue[0]
		for _, file := range f.fileNames() {
			// TypeScript's own convention imports range.ts as "./range" or "./range.js".
			isOnlySource := stem(file) == stem(name) && !f.hasFile(stem(file)+".js")
			switch shown := ShownPath(path.Join(f.path, file)); {
			case isTypeScript(file) && (file == name || isOnlySource):
				return fmt.Sprintf(typeScriptAdvice+".", shown)
			case file == name && !s.Language.needs(file):
				return shown + " is not graded, so it cannot be imported. Move its code into another .js file."
			}
		}
		for _, inner := range f.folderNames() {
			queue = append(queue, f.folders[inner])
		}
	}
	return ""
}

// decoderResultError matches a compile error about s or err, in which main.go keeps the decoder's results.
var decoderResultError = regexp.MustCompile(`\bmain\.go:.* (?:err |s\.\w+ undefined)`)

// hasWrongGoResults reports whether a compile error shows that the decoder returns types that the given
// main.go cannot use, such as a bool for the error. Such an error does not name the function. If Subscription
// only lacks a field, the signature is correct.
func (s *Submission) hasWrongGoResults(message string) bool {
	return decoderResultError.MatchString(message) && !strings.Contains(message, "Subscription has no field") &&
		s.RunsGradersMain()
}
