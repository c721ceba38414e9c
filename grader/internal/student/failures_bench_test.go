package student

import (
	"context"
	"sync"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/student/sandbox"
)

// BenchmarkFailures asks a program that fails in AssignRange about as a grading does: three
// levels at once, in 14 calls together. The build is not counted.
func BenchmarkFailures(b *testing.B) {
	best, err := sandbox.Find(sandbox.Portable)
	if err != nil {
		b.Fatal(err)
	}
	limits := DefaultLimits()
	limits.Sandbox = best

	for name, code := range map[string]string{
		"none":      ``,
		"loop":      `for {}`,
		"recursion": `AssignRange(topics, members)`,
		"deadlock":  `select {}`,
		"flood":     `for { fmt.Println("here") }`,
		"memory":    `for { members = append(members, members...) }`,
	} {
		b.Run(name, func(b *testing.B) {
			dir := gradertest.Solution(b,
				gradertest.AssignBegins, gradertest.AssignBegins+"fail(topics, members)\n",
				gradertest.MainBegins, "func fail(topics []Topic, members []Member) {"+code+"}\n"+gradertest.MainBegins)
			p := buildOnce(b, dir)

			for b.Loop() {
				var levels sync.WaitGroup
				for _, rules := range []int{8, 4, 2} {
					levels.Go(func() { askRules(b.Context(), p.Leader(limits), rules) })
				}
				levels.Wait()
			}
		})
	}
}

func askRules(ctx context.Context, l *Leader, rules int) {
	defer l.Close()

	questions, _ := gradertest.OneMemberQuestions()
	for range rules {
		l.Ask(ctx, questions)
	}
}
