package text

import "testing"

func TestInvocation(t *testing.T) {
	t.Setenv("MSYSTEM", "MINGW64") // Then Windows has the same quotes.

	plain := Invocation{Grader: ".bin/grader", Lab: ".bin/lab"}
	named := Invocation{Grader: ".bin/grader", Lab: ".bin/lab", Folder: "it's mine", Flags: []string{"--seed=7"}}
	byMake := Invocation{Make: true, Folder: "my work", Flags: []string{"--seed=7"}}

	for want, got := range map[string]string{
		`.bin/grader hint`:                         plain.Command("hint"),
		`.bin/grader hint --seed=7 'it'\''s mine'`: named.Command("hint"),
		`.bin/grader new java`:                     named.New("java"),
		`.bin/lab page 'it'\''s mine'`:             named.LabPage(),
		`.bin/lab member --topic a 1`:              named.LabCommand("member", "1", "--topic", "a"),
		``:                                         Invocation{Grader: "grader"}.LabPage(),

		`make hint`: Invocation{Make: true}.Command("hint"),
		`make submit SUBMISSION='my work' ARGS='--seed=7 --x'`: byMake.Command("submit", "--x"),
		`make new LANGUAGE=java`:                               byMake.New("java"),
		`make lab SUBMISSION='my work'`:                        byMake.LabPage(),
		`make member ID=1 ARGS='--topic a'`:                    byMake.LabCommand("member", "1", "--topic", "a"),
	} {
		if got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestFolderCalledTildeIsNotSuggestedAsHome(t *testing.T) {
	got := Invocation{Folder: "~/starter"}.Command("hint")
	if want := "grader hint " + QuoteArgument("./~/starter"); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
