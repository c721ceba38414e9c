// Package line finds the line of a wrong Go program where the student should
// look.
//
// It relies on this: if one small change makes every answer right, the mistake is
// where the change is. So it tries thousands of small changes, which are called
// edits, such as < instead of <=, another variable, or a missing sort.
//
// Compiling a program for each edit would take minutes. Instead, one program
// contains all of them (expressions.go, statements.go, missing_steps.go). Each
// operator, for instance, becomes a call of a function that knows the other
// operators too. These functions are in inserted.go, which becomes a part of the
// student's program. They look up which edit is switched on.
//
//	if i <= remainder {
//	if musterCompare(17, 2, i, remainder) {
//
// The program runs in the same sandbox as before, and answers the same questions
// (finder.go). Between them, it gets orders to switch on another edit. An edit
// counts only if all answers are right, and also those to 1,000 questions that the
// student's program was never asked. Counts limit the search and no clocks, so the
// same program gets the same line on any machine.
//
// The student gets the line and a question (kinds.go), but never the edit. If no edit
// helps, and the program does not answer in time because of a loop, the place is that
// loop.
package line

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"go/ast"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/student"
	"muster/grader/internal/text"
)

// Place is a line of a Go program. With one small change there, the program answers
// everything right. A report never says which change. If Fixes is 0, the line is a loop
// that does not end in time.
type Place struct {
	File     string `json:"file"`
	Line     int    `json:"line"`
	Code     string `json:"code"`
	Before   bool   `json:"before"`   // something is missing before the line
	Question string `json:"question"` // leads to the cause
	Fixes    int    `json:"fixes"`    // how many wrong answers become right
	Of       int    `json:"of"`
}

// LookAt says where to look.
func (p Place) LookAt() string {
	if p.Before {
		return fmt.Sprintf("Look at %s, before line %d", p.File, p.Line)
	}
	return fmt.Sprintf("Look at %s:%d", p.File, p.Line)
}

// Promise says what is known about the place.
func (p Place) Promise() string {
	switch {
	case p.Fixes == 0:
		return "This loop does not end in time."
	case p.Before:
		return "With one small addition there, the wrong answers of this level become right."
	}
	return "With one small change on this line, the wrong answers of this level become right."
}

//go:embed inserted.go
var inserted string

// Find returns the place in the Go submission in dir where the student should look.
// It returns nil if none is found, or if the submission is not a single Go package.
// The submission must be known to compile, and all of the evidence must be on the
// same op.
func Find(ctx context.Context, dir string, limits student.Limits, cases evidence.Cases) (*Place, error) {
	if !slices.ContainsFunc(cases, (*evidence.Case).Wrong) {
		return nil, nil
	}
	p, err := load(ctx, dir)
	if p == nil || err != nil {
		return nil, err
	}
	changed, err := os.MkdirTemp("", "muster-place-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(changed)
	r, err := p.writeWithEdits(changed)
	if err != nil {
		return nil, err
	}
	built, err := student.Build(ctx, changed, limits)
	if broken := new(student.Broken); errors.As(err, &broken) {
		return nil, nil // the program uses something that the edits do not allow for
	} else if err != nil {
		return nil, err
	}
	defer built.Close()
	leader := built.Leader(limits)
	defer leader.Close()
	f := newFinder(leader, cases)
	found := f.longLoop(ctx, r.loopNumbers)
	if e := f.find(ctx, r.edits); e != nil {
		found = e
	}
	if found == nil {
		return nil, nil
	}
	place := p.place(found)
	for _, e := range cases {
		if e.Wrong() {
			place.Of++
		}
	}
	if found.kind != longLoop {
		place.Fixes = place.Of
	}
	return place, nil
}

// writeWithEdits writes the program with all edits to dir.
func (p *program) writeWithEdits(dir string) (*rewriter, error) {
	r := &rewriter{program: p, before: map[token.Pos]string{}, behind: map[token.Pos]string{},
		fixed: map[ast.Node]bool{}, loops: map[*ast.BlockStmt]token.Pos{}, labels: map[token.Pos]token.Pos{}}
	files := map[string]string{}
	for _, f := range p.files {
		files[p.fset.Position(f.Pos()).Filename] = r.rewrite(f)
	}
	files["muster_inserted.go"] = strings.Replace(inserted, "//go:build ignore", "", 1)
	for name, source := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(source), 0o600); err != nil {
			return nil, err
		}
	}
	return r, nil
}

// place returns the place of an edit.
func (p *program) place(e *edit) *Place {
	at := p.fset.Position(e.at)
	code := text.Escape(p.line(e.at))
	if e.block.IsValid() {
		code += " (the end of: " + text.Escape(p.line(e.block)) + ")"
	}
	return &Place{File: at.Filename, Line: at.Line, Code: code, Question: e.kind.question(e.about), Before: e.kind.isMissing()}
}
