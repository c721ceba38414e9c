package student

import (
	"flag"
	"sync"
	"testing"
)

// built holds the programs that the tests share, by their folder.
var built = struct {
	sync.Mutex
	programs map[string]*Program
}{programs: map[string]*Program{}}

func TestMain(m *testing.M) {
	flag.Parse()
	flag.Set("test.parallel", "8") // most of the time is spent waiting

	m.Run()
	for _, p := range built.programs {
		p.Close()
	}
}

// buildOnce returns the program in dir. It is built the first time.
func buildOnce(t testing.TB, dir string) *Program {
	t.Helper()
	built.Lock()
	defer built.Unlock()

	if built.programs[dir] == nil {
		p, err := Build(t.Context(), dir, DefaultLimits())
		if err != nil {
			t.Fatal(err)
		}
		built.programs[dir] = p
	}
	return built.programs[dir]
}
