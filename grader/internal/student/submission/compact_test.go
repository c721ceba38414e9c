package submission

import "testing"

func TestLineOutsideClasses(t *testing.T) {
	for source, want := range map[string]int{
		"package a;\nimport module java.base;\n@A({1}) class B { int c; };\nrecord D(int e) {}": 0,

		"class A { char b = '}'; String c = \"}\"; /* } */ // }\n int d; }": 0,
		"class A { String b = \"\"\"\n} \\\"\"\" }\n\"\"\"; int c; }":       0,
		"class A {}\n}":                                 0,
		"class A {}\n\n// B\nstatic int\nb() {}":        4,
		"import a.*;\nint b = 0;\nclass A {}":           2,
		"class A {\n}\nObject b() { return A.class; }}": 3,
	} {
		if got := lineOutsideClasses([]byte(source)); got != want {
			t.Errorf("%q: got %d, want %d", source, got, want)
		}
	}
}
