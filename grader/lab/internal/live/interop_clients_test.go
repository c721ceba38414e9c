//go:build nightly

package live_test

import (
	"bufio"
	"encoding/json"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"
)

// library is a Kafka client library with a program in testdata/interop. The
// program gets the arguments BROKERS GROUP TOPIC... and joins the group with
// the range assignor. It prints a line of JSON for each assignment and each
// record, and leaves when its standard input ends. Its client id, and so the
// beginning of its member id, is the name of the library.
type library struct {
	name, folder string
	needs        []string // commands
	install      func(t *testing.T, source, target string)
	command      []string // $SOURCE is its folder, and $TARGET where it is installed
}

var libraries = []library{
	{
		name:    "java",
		folder:  "java",
		needs:   []string{"java", "javac", "mvn"},
		install: installJava,
		command: []string{"java", "-Xmx256m", "-cp", "$TARGET/lib/*", "$SOURCE/Member.java"},
	},
	{
		name:    "librdkafka",
		folder:  "python",
		needs:   []string{"python3"},
		install: installPython,
		command: []string{"$TARGET/bin/python", "$SOURCE/librdkafka.py"},
	},
	{
		name:    "kafka-python",
		folder:  "python",
		needs:   []string{"python3"},
		install: installPython,
		command: []string{"$TARGET/bin/python", "$SOURCE/kafka_python.py"},
	},
	{
		name:    "kafkajs",
		folder:  "kafkajs",
		needs:   []string{"node", "npm"},
		install: installNode,
		command: []string{"node", "$TARGET/member.js"},
	},
	{
		name:    "sarama",
		folder:  "go",
		needs:   []string{"go"},
		install: installGo,
		command: []string{"$TARGET/sarama"},
	},
	{
		name:    "kafka-go",
		folder:  "go",
		needs:   []string{"go"},
		install: installGo,
		command: []string{"$TARGET/kafka-go"},
	},
}

func installJava(t *testing.T, source, target string) {
	if err := os.RemoveAll(filepath.Join(target, "lib")); err != nil { // it may have other versions
		t.Fatal(err)
	}
	runIn(t, source, "mvn", "--batch-mode", "--quiet", "-Dstyle.color=never",
		"dependency:copy-dependencies", "-DoutputDirectory="+filepath.Join(target, "lib"))
}

func installPython(t *testing.T, source, target string) {
	runIn(t, source, "python3", "-m", "venv", target)
	pip := filepath.Join(target, "bin", "pip")
	runIn(t, source, pip, "install", "--quiet", "--disable-pip-version-check", "-r", "requirements.txt")
}

func installNode(t *testing.T, source, target string) {
	if err := os.RemoveAll(target); err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(target, os.DirFS(source)); err != nil {
		t.Fatal(err)
	}
	runIn(t, target, "npm", "ci", "--no-audit", "--no-fund", "--silent")
}

func installGo(t *testing.T, source, target string) {
	runIn(t, source, "go", "build", "-o", target+string(filepath.Separator), "./...")
}

func runIn(t *testing.T, dir, name string, args ...string) {
	t.Helper()
	cmd := exec.Command(name, args...)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, out)
	}
}

// installClients installs the libraries whose commands this machine has, and
// returns how to start the program of each.
func installClients(t *testing.T) map[string][]string {
	t.Helper()
	cache, err := os.UserCacheDir()
	if err != nil {
		t.Fatal(err)
	}

	programs := map[string][]string{}
	installed := map[string]bool{}
	for _, l := range libraries {
		if command := missingCommand(l.needs); command != "" {
			t.Logf("%s is left out: this machine has no %s", l.name, command)
			continue
		}

		source, err := filepath.Abs(filepath.Join("testdata", "interop", l.folder))
		if err != nil {
			t.Fatal(err)
		}
		target := filepath.Join(cache, "muster-interop", l.folder)
		if err := os.MkdirAll(target, 0o755); err != nil {
			t.Fatal(err)
		}
		if !installed[l.folder] {
			l.install(t, source, target)
			installed[l.folder] = true
		}

		folders := strings.NewReplacer("$SOURCE", source, "$TARGET", target)
		for _, word := range l.command {
			programs[l.name] = append(programs[l.name], folders.Replace(word))
		}
	}

	if len(programs) == 0 {
		t.Skip("this machine can run none of the clients")
	}
	return programs
}

func missingCommand(commands []string) string {
	for _, c := range commands {
		if _, err := exec.LookPath(c); err != nil {
			return c
		}
	}
	return ""
}

// client is a running program of a library.
type client struct {
	name  string
	cmd   *exec.Cmd
	input io.Closer

	mu         sync.Mutex
	partitions map[string][]int32 // as it last said; nil before its first assignment
	records    []record
}

// record is a record that a client has read.
type record struct {
	Topic             string
	Partition, Offset int64
}

func startClient(t *testing.T, name string, command []string) *client {
	t.Helper()
	c := &client{name: name, cmd: exec.Command(command[0], command[1:]...)}
	c.cmd.Stderr = os.Stderr
	input, err := c.cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	output, err := c.cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}

	if err := c.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	c.input = input
	go c.readOutput(t, output)
	t.Cleanup(func() {
		c.cmd.Process.Kill()
		c.cmd.Wait()
	})
	return c
}

func (c *client) readOutput(t *testing.T, output io.Reader) {
	for lines := bufio.NewScanner(output); lines.Scan(); {
		var line struct {
			Assigned map[string][]int32
			Read     *record
		}
		if err := json.Unmarshal(lines.Bytes(), &line); err != nil {
			t.Errorf("%s printed %q: %v", c.name, lines.Text(), err)
			continue
		}

		c.mu.Lock()
		if line.Read != nil {
			c.records = append(c.records, *line.Read)
		} else {
			c.partitions = line.Assigned
		}
		c.mu.Unlock()
	}
}

// stop closes the client's standard input and waits until it exits.
func (c *client) stop(t *testing.T) {
	t.Helper()
	c.input.Close()
	done := make(chan error, 1)
	go func() { done <- c.cmd.Wait() }()

	select {
	case err := <-done:
		if err != nil {
			t.Errorf("%s: %v", c.name, err)
		}
	case <-time.After(30 * time.Second):
		t.Errorf("%s did not exit after its input had ended", c.name)
	}
}
