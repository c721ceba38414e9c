package report

import "fmt"

// smallClass has everything that the result of a class can have.
func smallClass() *Class {
	untouched := sample(Fail, "Welcome. First, write DecodeSubscription in decode.go.")
	for i := range untouched.Levels {
		untouched.fail(i, Unanswered, "DecodeSubscription is not written yet")
		untouched.Levels[i].State, untouched.Levels[i].Passed, untouched.Levels[i].Points = Untouched, 0, 0
	}
	notGraded := New("x")
	notGraded.Verdict, notGraded.Next = NotGraded, "the scratch folder is full: no space left on device"
	previous, c := NewClass(), NewClass()
	for _, s := range []struct {
		name                 string
		oldProgram, program  string
		oldResult, newResult *Report
	}{
		{"ada", "1", "2", twoMistakes(), right()},
		{"ben-10", "3", "4", oneMistake(), oneMistake()},
		{"ben-2", "4", "4", oneMistake(), oneMistake()},
		{"cem", "5", "6", right(), brokenBuild()},
		{"dora", "2", "2", right(), right()},
		{"eve <b>&\"'", "7", "8", oneMistake(), twoMistakes()},
		{"finn", "9", "", oneMistake(), notGraded},
		{"gül", "", "10", untouched, oneMistake()},
		{"hana", "", "", untouched, untouched},
		{"ida", "", "", brokenBuild(), brokenBuild()},
	} {
		previous.Add(s.name, s.oldResult, s.oldProgram)
		c.Add(s.name, s.newResult, s.program)
	}
	c.Finish()
	c.Compare(previous)
	return c
}

// bigClass returns a class of n, in which one of five programs is right.
func bigClass(n int) *Class {
	c := NewClass()
	for i := range n {
		r := right()
		for k := range i % 5 {
			r.Verdict = Fail
			r.Mistakes = append(r.Mistakes, Mistake{ID: fmt.Sprintf("mistake-number-%d", (i+k)%12), Title: fmt.Sprintf("You do something that Kafka does not do (%d)", (i+k)%12), Case: &group})
		}
		c.Add(fmt.Sprintf("student-%04d", i*7919%n), r, fmt.Sprint(i))
	}
	c.Finish()
	return c
}
