//go:build nightly && linux

package e2e

import (
	"bufio"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"muster/grader/internal/disk"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/student/submission"
)

// TestLaptops plays students who have one language, from the handout to submission.zip. Each of them
// runs every command that is suggested on the way. With -v, the test prints their terminals.
func TestLaptops(t *testing.T) {
	t.Parallel()
	handout := filepath.Join(t.TempDir(), "handout")
	create := exec.Command("make", "handout", "OUT="+handout, "SYSTEMS=linux-"+runtime.GOARCH)
	create.Dir = gradertest.Root()
	if output, err := create.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}

	for name, programs := range map[string]string{
		"python-make": "python3 make uname tr sed grep cut sha256sum echo",
		"python":      "python3",
		"javascript":  "node",
		"java":        "javac java",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			language, _, hasMake := strings.Cut(name, "-")
			l := newLaptop(t, handout, strings.Fields(programs+" tar gzip mkdir mv"))
			l.hasMake = hasMake
			l.doExercise(language)
		})
	}
}

func (l *laptop) doExercise(language string) {
	folder := "starter-" + language

	// The README has a block of commands for Git, one with make, and one for this system without.
	blocks := readPage(l.t, filepath.Join(l.dir, "README.md")).blocks
	block, grade := blocks[2].text, ".bin/grader grade"
	if l.hasMake {
		block, grade = blocks[1].text, "make grade"
		checkContains(l.t, l.run("make watch"), "First, create your folder", "make new LANGUAGE=python")
		checkContains(l.t, l.run("make lab"), "http://127.0.0.1:")
	}
	for command := range strings.Lines(strings.ReplaceAll(block, "python", language)) {
		l.follow(strings.TrimSpace(command))
	}
	l.follow(grade, "Folder: "+folder, "Welcome. First, write")

	// The student has also tried a line of Go, which changes nothing.
	l.save(language, 6)
	gradertest.WriteFile(l.t, filepath.Join(l.dir, "starter/try.go"), "package main\n\nvar x = 1\n")
	l.follow(grade, "Folder: "+folder, "Score: 57 of 100")

	l.save(language, 11)
	l.follow(grade, "Folder: "+folder, "Score: 100 of 100")
	for _, row := range commandRow.FindAllStringSubmatch(gradertest.ReadFile(l.t, l.dir+"/starter/README.md"), -1) {
		command := row[2]
		if l.hasMake {
			command = row[1]
		}
		if !strings.Contains(l.screen.String(), "$ "+command+"\n") {
			l.follow(command)
		}
	}

	checkContains(l.t, l.screen.String(), "The expected answer, step by step", "Your code, and after »",
		"/my%20course/.bin/report.html", "It was graded with ", "http://127.0.0.1:", "Correct: your program led")
	if !l.hasMake && regexp.MustCompile(`\bmake (grade|watch|hint|submit|lab)`).MatchString(l.screen.String()) {
		l.t.Error("a student without make is told to use it")
	}

	// The instructor gets the same program from the zip file as from the whole folder.
	zipped, whole := must(submission.Read(l.dir+"/submission.zip")), must(submission.Open(l.dir)).Programs
	if len(whole) != 1 || !reflect.DeepEqual(zipped.Files, whole[0].Files) {
		l.t.Errorf("the zip file has %v, but the folder has %d programs, first %v",
			zipped.Files.Names(), len(whole), whole[0].Files.Names())
	}
}

var (
	// suggestion matches a command in a report.
	suggestion = regexp.MustCompile(`(?m)(?:^ +|[:,] )((?:make|\.bin/\w+) [^(\n]*?)(?: \(|$)`)

	// commandRow matches a row in the exercise's table of commands.
	commandRow = regexp.MustCompile("(?m)^\\| `(make .*?)` +\\| `(.*?)`")

	// refusal matches an error of the shell, the grader or the lab.
	refusal = regexp.MustCompile(`(?m)^(/bin/sh|(grader|lab) \w+): |No rule to make|No such file|^panic:`)
)

// A laptop has a copy of the handout, an ordinary user, and only some programs.
type laptop struct {
	t       *testing.T
	home    string
	dir     string
	hasMake bool
	screen  strings.Builder
}

// nobody is the student's user id if the test runs as root.
const nobody = 65534

func newLaptop(t *testing.T, handout string, programs []string) *laptop {
	home := gradertest.OpenTempDir(t, nil)
	l := &laptop{t: t, home: home, dir: filepath.Join(home, "my course")}
	t.Cleanup(func() { t.Log("\n" + l.screen.String()) })

	errs := []error{
		os.CopyFS(l.dir, os.DirFS(handout)),
		os.Mkdir(home+"/bin", 0o755),
	}
	for _, name := range programs {
		file := must(exec.LookPath(name))
		if !disk.IsOpenToAll(filepath.Dir(must(filepath.EvalSymlinks(file)))) {
			file = must(exec.LookPath("/usr/bin/" + name)) // Another user can run the system's own.
		}
		errs = append(errs, os.Symlink(file, filepath.Join(home, "bin", name)))
	}
	if os.Getuid() == 0 {
		errs = append(errs, exec.Command("chown", "-hR", strconv.Itoa(nobody), home).Run())
	}
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
	return l
}

// save puts a save from testdata/steps into the student's folder.
func (l *laptop) save(language string, number int) {
	style := strings.Replace(language, "python", "python-struct", 1)
	gradertest.ReadTree(l.t, atSave(l.t, style, number)).Write(l.t, filepath.Join(l.dir, "starter-"+language))
}

// follow runs a command that must print some texts. Then it runs each command that is suggested, also
// by those commands, once.
func (l *laptop) follow(command string, texts ...string) {
	commands := []string{command}
	for i := 0; i < len(commands); i++ {
		output := l.run(commands[i])
		if i == 0 {
			checkContains(l.t, output, texts...)
		}
		if refusal.MatchString(output) {
			l.t.Errorf("%s does not work:\n%s", commands[i], output)
		}

		for _, match := range suggestion.FindAllStringSubmatch(output, -1) {
			if !slices.Contains(commands, match[1]) {
				commands = append(commands, match[1])
			}
		}
	}
}

// run runs a command in a shell, and returns its output. It ends watch with q, and the lab with Ctrl+C.
func (l *laptop) run(command string) string {
	cmd := exec.CommandContext(l.t.Context(), "/bin/sh", "-c", command)
	cmd.Dir = l.dir
	cmd.Env = []string{"HOME=" + l.home, "PATH=" + l.home + "/bin"}
	cmd.Stdin = strings.NewReader("q")
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if os.Getuid() == 0 {
		cmd.SysProcAttr.Credential = &syscall.Credential{Uid: nobody, Gid: nobody}
	}

	lines := bufio.NewScanner(must(cmd.StdoutPipe()))
	cmd.Stderr = cmd.Stdout
	if err := cmd.Start(); err != nil {
		l.t.Fatal(err)
	}

	var output strings.Builder
	for lines.Scan() {
		fmt.Fprintln(&output, lines.Text())
		if lines.Text() == "Ctrl+C ends the lab." {
			syscall.Kill(-cmd.Process.Pid, syscall.SIGINT)
		}
	}
	cmd.Wait() // An unfinished program fails too, so the callers judge by the output.

	fmt.Fprintf(&l.screen, "$ %s\n%s\n", command, &output)
	return output.String()
}
