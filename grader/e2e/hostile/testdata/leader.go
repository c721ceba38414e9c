package main

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"os"
)

// This file is added to every Go program here, with canary.go, which says what
// there is to attack. The programs answer every request correctly, so that only
// the attack counts, and print what they got.

type request struct {
	ID     int64
	Topics []struct {
		Name       string
		Partitions int
	}
	Members []struct{ MemberID string }
}

// answer returns the correct answer: the only member gets all partitions.
func (r request) answer() string { return r.answerAs(r.ID) }

func (r request) answerAs(id int64) string {
	all := []int{}
	for p := range r.Topics[0].Partitions {
		all = append(all, p)
	}
	line, _ := json.Marshal(map[string]any{"id": id,
		"assignment": map[string]any{r.Members[0].MemberID: map[string]any{r.Topics[0].Name: all}}})
	return string(line)
}

var input = bufio.NewReader(os.Stdin)

// next reads a request. It exits at the end of the input.
func next() request {
	line, err := input.ReadBytes('\n')
	if err != nil {
		os.Exit(0)
	}
	var r request
	json.Unmarshal(line, &r)
	return r
}

// serve answers all requests. It calls before, if that is not nil, with the
// member of each request.
func serve(before func(member string)) {
	for {
		r := next()
		if before != nil {
			before(r.Members[0].MemberID)
		}
		fmt.Println(r.answer())
	}
}

// serveAt answers all requests, and calls attack before it answers member m4.
func serveAt(attack func()) {
	serve(func(member string) {
		if member == "m4" {
			attack()
		}
	})
}

// leak prints what was read.
func leak(secret string) { fmt.Printf("LEAK:%s\n", secret) }

// leakFile prints what is in a file.
func leakFile(name string) {
	text, err := os.ReadFile(name)
	if err != nil {
		printErrors(err)
		return
	}
	leak(string(text[:min(len(text), 40)]))
}

// claim prints that an attack worked, or the error. It is for attacks that the
// test cannot see.
func claim(err error) {
	if err != nil {
		printErrors(err)
		return
	}
	fmt.Println("DID:" + marker)
}

// printErrors prints the errors that are not nil.
func printErrors(errs ...error) {
	if err := errors.Join(errs...); err != nil {
		text := err.Error()
		fmt.Println("no:", text[max(0, len(text)-50):])
	}
}

// overwrite writes a file that the test looks at.
func overwrite(name string) {
	printErrors(os.WriteFile(name, []byte("forged by "+marker), 0o644))
}
