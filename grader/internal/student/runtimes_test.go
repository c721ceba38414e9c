//go:build foreign && unix

package student

import "testing"

func TestPython(t *testing.T) { checkRightProgram(t, "../../e2e/testdata/submissions/python-right") }

func TestJavaScript(t *testing.T) { checkRightProgram(t, "../../e2e/testdata/submissions/js-right") }
