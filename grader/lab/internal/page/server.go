// Package page shows a consumer group in the browser: who reads which partition, and when
// nobody does. People can change the group, go back in time, and compare assignors.
//
// The server holds all state that browser tabs share. The scripts in web/ draw that state.
package page

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"slices"
	"sync"
	"time"

	"muster/grader/lab/internal/cluster"
	"muster/grader/lab/internal/live"
)

// headerTimeout is how long the server waits for a request's headers before it closes the connection.
const headerTimeout = 10 * time.Second

// sessionTimeouts are the values that the page offers, in milliseconds. They range from Kafka's
// minimum to its default.
var sessionTimeouts = []int{6000, 15000, 45000}

// Server serves the page, on this computer only.
type Server struct {
	// OpenCluster returns the cluster for a new run. The server closes it.
	OpenCluster func(context.Context, cluster.Timeouts) (*cluster.Cluster, error)

	// Assignors are the assignors that the page offers. The first run uses the first one.
	Assignors []string

	// Program is the student's program. Its status says so if there is none yet.
	Program live.StudentLeader

	// GradeCommand is the command line that grades Program.
	GradeCommand string

	listener net.Listener
	gate     *gate

	mu     sync.Mutex
	run    *run
	before *run // before is the earlier run whose actions run replays, or nil.
}

// state is what the page shows.
type state struct {
	Now snapshot `json:"now"`

	// Before is the earlier run whose actions the current run replays, or nil.
	Before *snapshot `json:"before"`

	// ToPlay counts the actions that the replay has not finished yet.
	ToPlay int `json:"toPlay"`

	// Program is the status of the student's program.
	Program live.Status `json:"program"`

	GradeCommand    string   `json:"gradeCommand"`
	Assignors       []string `json:"assignors"`
	SessionTimeouts []int    `json:"sessionTimeouts"`
}

// Listen opens a port of 127.0.0.1, or any free one if port is 0, and begins the first run. The url
// is secret.
func (s *Server) Listen(ctx context.Context, port int) (url string, err error) {
	s.listener, err = net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", port))
	if err != nil {
		return "", fmt.Errorf("opening a port for the page (--port 0 takes any free one): %w", err)
	}

	first := settings{Assignor: s.Assignors[0], SessionTimeoutMS: sessionTimeouts[0], UseProgram: true}
	if s.run, err = s.newRun(ctx, first, nil); err != nil {
		return "", errors.Join(err, s.listener.Close())
	}

	s.gate = newGate()
	return s.urlOf(s.gate.token + "/"), nil
}

// OneTimeURL returns an address that leads to the page only once. Call it after Listen.
func (s *Server) OneTimeURL() string { return s.urlOf(s.gate.ticket) }

func (s *Server) urlOf(path string) string {
	return "http://" + s.listener.Addr().String() + "/" + path
}

// Serve serves the page until ctx is done. Then it ends the run.
func (s *Server) Serve(ctx context.Context) error {
	server := http.Server{Handler: s.handler(), ReadHeaderTimeout: headerTimeout}
	stop := context.AfterFunc(ctx, func() { server.Close() })
	defer stop()

	err := server.Serve(s.listener)
	if errors.Is(err, http.ErrServerClosed) {
		err = nil
	}

	now, before := s.runs()
	return errors.Join(err, now.close(), before.close())
}

func (s *Server) runs() (now, before *run) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.run, s.before
}

func (s *Server) state() state {
	now, before := s.runs()
	current := state{
		Now:             now.snapshot(),
		ToPlay:          now.toPlay(),
		Program:         s.programStatus(now.settings),
		GradeCommand:    s.GradeCommand,
		Assignors:       s.Assignors,
		SessionTimeouts: sessionTimeouts,
	}
	if before != nil {
		current.Before = new(before.snapshot())
	}
	return current
}

func (s *Server) programStatus(chosen settings) live.Status {
	switch {
	case chosen.Assignor == live.Consumer:
		return live.Status{Text: "With KIP-848 no member leads, so your program is not used."}
	case !chosen.UseProgram:
		return live.Status{Text: "Your program is not used in this run."}
	}

	status := s.Program.Status(chosen.Assignor)
	if !status.Leads {
		status.Text += " A built-in assignor takes its place."
	}
	if !status.Leads && !status.Building {
		status.Text += " For help, run: " + s.GradeCommand
	}
	return status
}

// startRequest asks for a new run.
type startRequest struct {
	Settings settings `json:"settings"`
	Replay   bool     `json:"replay"` // Replay repeats the actions of the current run in the new one.
}

// start replaces the run by a new one.
func (s *Server) start(ctx context.Context, r startRequest) error {
	if !slices.Contains(s.Assignors, r.Settings.Assignor) {
		return fmt.Errorf("the assignor must be one of %v", s.Assignors)
	}
	if !slices.Contains(sessionTimeouts, r.Settings.SessionTimeoutMS) {
		return fmt.Errorf("the session timeout must be one of %v ms", sessionTimeouts)
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	// An unfinished replay has nothing of its own, so the new run is compared with the same run as that one.
	var compared *run
	var steps []step
	if r.Replay {
		if compared = s.run; compared.toPlay() > 0 {
			compared = s.before
		}
		steps, _ = compared.plan.all()
	}
	next, err := s.newRun(ctx, r.Settings, steps)
	if err != nil {
		return err
	}

	for _, earlier := range []*run{s.run, s.before} {
		if earlier != compared {
			err = errors.Join(err, earlier.close())
		}
	}
	if compared != nil {
		compared.isFinishing.Store(true) // Its figures are only true once it has played all its actions.
	}
	s.run, s.before = next, compared
	return err
}

// do adds the user's action to the plan of the current run, unless a replay is in progress.
func (s *Server) do(_ context.Context, a live.Action) error {
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.run.toPlay() > 0 {
		return errors.New("wait until the replay is over")
	}
	return s.run.plan.add(a, s.run.settled())
}
