package trace

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"muster/grader/internal/explain/trace/recorder"
	"muster/grader/internal/student/submission"
)

// recorderName is both the folder and the import name under which package recorder is added to a
// student's program.
const recorderName = "mustertrace"

// instrument returns a copy of files in which the named Go files call the recorder. It only inserts
// text, and adds newlines only at the end of a file, so the line numbers stay the same.
func instrument(files submission.Files, names []string, recorderPath string) submission.Files {
	changed := maps.Clone(files)
	for _, name := range names {
		in := &instrumenter{fset: token.NewFileSet(), name: name}
		file, err := parser.ParseFile(in.fset, name, files[name], 0)
		// The program has been built, so a file that does not parse is not part of the build.
		if err != nil || path.Ext(name) != ".go" || isTooDeep(file) {
			continue
		}

		in.declarations(file)
		ast.Inspect(file, in.visit)
		if in.announced != nil {
			in.insert(file.Name.End(), "; import %s %q", recorderName, recorderPath)
			announce := fmt.Sprintf("\nvar _ = %s.Announce(%s)\n", recorderName, strings.Join(in.announced, ", "))
			changed[name] = append(in.apply(files[name]), announce...)
		}
	}
	return changed
}

// isTooDeep reports whether a file's syntax is nested more deeply than a person would write it. Finding
// the variables of an expression takes time that is quadratic in its depth.
func isTooDeep(file *ast.File) bool {
	const maxDepth = 500

	depth := 0
	ast.PreorderStack(file, nil, func(_ ast.Node, stack []ast.Node) bool {
		depth = max(depth, len(stack))
		return depth <= maxDepth
	})
	return depth > maxDepth
}

// An instrumenter collects the recorder calls to insert into one Go file.
type instrumenter struct {
	fset       *token.FileSet
	name       string
	insertions []insertion
	announced  []string          // announced has the arguments for recorder.Announce.
	wrapped    []*ast.ReturnStmt // wrapped has the statements that record their results.
}

type insertion struct {
	offset int
	text   string
}

func (in *instrumenter) insert(at token.Pos, format string, args ...any) {
	offset := in.fset.PositionFor(at, false).Offset
	in.insertions = append(in.insertions, insertion{offset: offset, text: fmt.Sprintf(format, args...)})
}

func (in *instrumenter) apply(source []byte) []byte {
	slices.SortStableFunc(in.insertions, func(a, b insertion) int { return cmp.Compare(a.offset, b.offset) })

	var out []byte
	copied := 0
	for _, i := range in.insertions {
		out = append(append(out, source[copied:i.offset]...), i.text...)
		copied = i.offset
	}
	return append(out, source[copied:]...)
}

func (in *instrumenter) line(at token.Pos) int { return in.fset.PositionFor(at, false).Line }

// place returns the file and the line of a position, as the fields of an event.
func (in *instrumenter) place(at token.Pos) string {
	return fmt.Sprintf("%s\t%d", in.name, in.line(at))
}

// announce records the first and last line of a function, a statement or a declaration, to be passed
// to recorder.Announce. It returns the file and the first line as a Go string literal.
func (in *instrumenter) announce(kind string, from, to token.Pos, names ...string) string {
	place := in.place(from)
	fields := append([]string{kind, place, strconv.Itoa(in.line(to))}, names...)
	in.announced = append(in.announced, strconv.Quote(strings.Join(fields, "\t")))
	return strconv.Quote(place)
}

// starterTypes are the types that the starter declares. The listing omits them, since they are not
// the student's code.
var starterTypes = []string{"Subscription", "Topic", "Member", "Assignment"}

// declarations announces the constants, variables and types at the top level of a file.
func (in *instrumenter) declarations(file *ast.File) {
	for _, d := range file.Decls {
		if d, ok := d.(*ast.GenDecl); ok {
			if names := without(declared(d), starterTypes); len(names) > 0 {
				in.announce(recorder.Declaration, d.Pos(), d.End(), names...)
			}
		}
	}
}

// event returns the source code of a call of recorder.Event.
func event(kind, place string, paths []string) string {
	return fmt.Sprintf("%s.Event(%q, %s%s)", recorderName, kind, place, arguments(paths))
}

func (in *instrumenter) visit(node ast.Node) bool {
	switch n := node.(type) {
	case *ast.FuncDecl:
		if n.Body == nil {
			return false
		}
		place := in.announce(recorder.Function, n.Pos(), n.End())
		if n.Name.Name == "init" && n.Recv == nil {
			in.initFunction(n.Body)
			return false
		}
		in.insert(n.Body.Lbrace+1, "%s;", event(recorder.Entered, place, fieldNames(n.Type.Params)))
		if canRepeatResults(n.Type, n.Recv) {
			in.returns(n.Type, n.Body)
		}
	case *ast.FuncLit:
		in.announce(recorder.Function, n.Pos(), n.End())
		if canRepeatResults(n.Type, nil) {
			in.returns(n.Type, n.Body)
		}
	case *ast.BlockStmt:
		in.statements(n.List)
	case *ast.CaseClause:
		in.statements(n.Body)
	case *ast.CommClause:
		in.statements(n.Body)
	case *ast.IfStmt:
		if n.Init != nil { // With the braces, the event can also stand after an else.
			in.insert(n.Pos(), "{ %s; ", in.initializes(n, n.Init))
			in.insert(n.End(), "}")
		}
		in.condition(n, n.Cond, results(n.Init))
	case *ast.SwitchStmt:
		in.switchInitializer(n, n.Init)
	case *ast.TypeSwitchStmt:
		in.switchInitializer(n, n.Init)
	case *ast.ForStmt:
		if n.Cond != nil {
			in.condition(n, n.Cond, nil)
		} else {
			in.loop(n, n.Body, results(n.Init))
		}
	case *ast.RangeStmt:
		in.loop(n, n.Body, targets(n.Key, n.Value))
	}
	return true
}

// initFunction instruments the body of an init function. Its statements are never part of a case, so it
// records only that they run, and the closures that they make. It skips the statements with which the
// starter registers the strategies. Otherwise every program would get the note on loading.
func (in *instrumenter) initFunction(body *ast.BlockStmt) {
	for _, s := range body.List {
		if assignment, ok := s.(*ast.AssignStmt); ok && slices.Contains(targets(assignment.Lhs...), "strategies") {
			continue
		}

		in.insert(s.Pos(), "%s.Loads(%q); ", recorderName, in.place(s.Pos()))
		ast.Inspect(s, func(n ast.Node) bool {
			_, isFunction := n.(*ast.FuncLit)
			if isFunction {
				ast.Inspect(n, in.visit)
			}
			return !isFunction
		})
	}
}

// initializes returns the source code of the event that comes before the initializer of a statement.
func (in *instrumenter) initializes(s, initializer ast.Stmt) string {
	return event(recorder.Initializes, strconv.Quote(in.place(s.Pos())), operands(initializer))
}

// switchInitializer records the initializer of a switch statement, which may be nil. A switch has no
// event of its own to follow it. So "switch a; b {}" becomes "switch { default: a; switch ; b {} }", which
// has room for an event on each side of a, and keeps the meaning of a label.
func (in *instrumenter) switchInitializer(s, initializer ast.Stmt) {
	if initializer == nil {
		return
	}
	in.insert(initializer.Pos(), "{ default: %s; ", in.initializes(s, initializer))
	in.insert(initializer.End(), "; %s; switch ", event(recorder.Initialized, strconv.Quote(in.place(s.Pos())), nil))
	in.insert(s.End(), "}")
}

// returns makes each return statement of a function record its results. "return a, b" becomes
// "return wrap(place)(a, b)", where wrap(place) has the function's result types as its parameters, so
// that nil and constants keep their meaning. wrap is declared first in the body, before a local
// variable can hide the name of a type.
func (in *instrumenter) returns(function *ast.FuncType, body *ast.BlockStmt) {
	const (
		wrap        = recorderName + "Results"
		declaration = "%[1]s := func(%[1]sAt string) func(%[4]s) (%[4]s) { return func(%[3]s) (%[4]s) { " +
			"%[2]s.Returned(%[1]sAt, %[5]s); return %[5]s } }; _ = %[1]s;"
	)

	var names, resultTypes, parameters []string
	for _, field := range function.Results.List {
		for range max(1, len(field.Names)) {
			name, resultType := fmt.Sprint(wrap, len(names)), types.ExprString(field.Type)
			names = append(names, name)
			resultTypes = append(resultTypes, resultType)
			parameters = append(parameters, name+" "+resultType)
		}
	}
	in.insert(body.Lbrace+1, declaration, wrap, recorderName,
		strings.Join(parameters, ", "), strings.Join(resultTypes, ", "), strings.Join(names, ", "))

	ast.Inspect(body, func(n ast.Node) bool {
		if s, ok := n.(*ast.ReturnStmt); ok && len(s.Results) > 0 {
			in.insert(s.Results[0].Pos(), " %s(%q)(", wrap, in.place(s.Pos()))
			in.insert(s.End(), ")")
			in.wrapped = append(in.wrapped, s)
		}
		_, isFunction := n.(*ast.FuncLit)
		return !isFunction
	})
}

// canRepeatResults reports whether a function has results whose types can be written again in its
// body. They cannot if a variable of the signature hides one of them, as in "func(topic string) topic",
// or if they have a struct tag. The receiver may be nil.
func canRepeatResults(function *ast.FuncType, receiver *ast.FieldList) bool {
	const maxResults = 16 // Thousands of results that share a long type would fill the grader's memory.

	if n := function.Results.NumFields(); n == 0 || n > maxResults {
		return false
	}

	variables := fieldNames(receiver, function.Params, function.Results)
	for _, result := range function.Results.List {
		for node := range ast.Preorder(result.Type) {
			if name, ok := node.(*ast.Ident); ok && slices.Contains(variables, name.Name) {
				return false
			}
			if field, ok := node.(*ast.Field); ok && field.Tag != nil {
				return false
			}
		}
	}
	return true
}

// loop inserts an event at the start of the body of a range loop or a loop without a condition.
func (in *instrumenter) loop(loop ast.Stmt, body *ast.BlockStmt, shown []string) {
	place := in.announce(recorder.Statement, loop.Pos(), body.Lbrace)
	in.insert(body.Lbrace+1, "%s;", event(recorder.Entered, place, shown))
}

func (in *instrumenter) condition(s ast.Stmt, cond ast.Expr, alsoShown []string) {
	place, shown := in.announce(recorder.Statement, s.Pos(), cond.End()), append(operands(cond), alsoShown...)
	in.insert(cond.Pos(), " %s && %s.Tested(%s, ", event(recorder.Began, place, shown), recorderName, place)
	in.insert(cond.End(), "%s)", arguments(shown))
}

func (in *instrumenter) statements(list []ast.Stmt) {
	for _, s := range list {
		// Insert code before the label, if any, since a label must stay directly in front of its
		// loop.
		first := s
		if labeled, ok := s.(*ast.LabeledStmt); ok {
			s = labeled.Stmt
		}

		switch s := s.(type) {
		case *ast.ForStmt:
			if s.Init != nil {
				in.insert(first.Pos(), "%s; ", in.initializes(s, s.Init))
			}

		case *ast.RangeStmt:
			place := in.announce(recorder.Statement, s.Pos(), s.Pos())
			in.insert(first.Pos(), "%s; ", event(recorder.Reached, place, operands(s.X)))

		case *ast.ReturnStmt:
			place := in.announce(recorder.Statement, s.Pos(), s.End())
			kind := recorder.Reached
			if slices.Contains(in.wrapped, s) {
				kind = recorder.Began
			}
			in.insert(s.Pos(), "%s; ", event(kind, place, without(operands(s), returnedAsIs(s))))

		case *ast.AssignStmt, *ast.IncDecStmt, *ast.DeclStmt, *ast.ExprStmt, *ast.SendStmt,
			*ast.BranchStmt, *ast.GoStmt, *ast.DeferStmt:
			place := in.announce(recorder.Statement, s.Pos(), s.End())
			kind := recorder.Began
			switch _, isJump := s.(*ast.BranchStmt); {
			case isJump:
				kind = recorder.Reached
			case !isPanic(s): // An event after a panic could cause the compile error "missing return".
				in.insert(s.End(), "; %s", event(recorder.Ended, place, append(results(s), operands(s)...)))
			}
			in.insert(s.Pos(), "%s; ", event(kind, place, operands(s)))
		}
	}
}

// arguments returns the source code that passes the given paths to the recorder. Each path becomes
// two arguments, its text and its root variable: m.Topics becomes `, "m.Topics", m`.
func arguments(paths []string) string {
	var list strings.Builder
	for _, path := range paths {
		if variable, _, _ := strings.Cut(path, "."); variable != "_" {
			fmt.Fprintf(&list, ", %q, %s", path, variable)
		}
	}
	return list.String()
}
