// Package page shows a consumer group in the browser: who reads which partition,
// and when nobody does. People can change the group and go back in time.
package page

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"sync"
	"time"

	"muster/grader/lab/internal/live"
)

// What the page says about a group, and Server.Start must keep to.
const (
	YourProgram = "your program" // the strategy with which the student's program leads the group
	Handover    = time.Second    // how long members need to finish their work before they give partitions back
)

// Lab is a group that people can change. Its methods can be called at the same
// time.
type Lab interface {
	Do(ctx context.Context, a live.Action) error
	Timeline() live.Timeline
	Close() error
}

// Server serves the page on this computer only.
type Server struct {
	// Start starts a lab with the strategy and the session timeout of the action.
	Start func(ctx context.Context, settings live.Action) (Lab, error)
	State // only with Strategies and Story

	listener net.Listener
	mu       sync.Mutex
	lab      Lab // the current one
}

// State is what the page shows.
type State struct {
	Settings   live.Action   `json:"settings"`
	Steps      []step        `json:"steps"` // what people have done to the group
	Timeline   live.Timeline `json:"timeline"`
	Strategies []string      `json:"strategies"` // that people can choose
	Story      []live.Action `json:"story"`      // what the page does at the beginning
}

type step struct {
	At     float64     `json:"at"` // in seconds, as in the timeline
	Action live.Action `json:"action"`
}

// Listen opens a port of 127.0.0.1, or any free one if port is 0, and starts the
// first lab.
func (s *Server) Listen(ctx context.Context, port int, settings live.Action) (url string, err error) {
	s.listener, err = net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", port))
	if err != nil {
		return "", fmt.Errorf("opening a port for the page (0 stands for any free one): %w", err)
	}
	if err := s.start(ctx, settings); err != nil {
		return "", errors.Join(err, s.listener.Close())
	}
	return "http://" + s.listener.Addr().String() + "/", nil
}

// Serve serves the page until ctx is done. Then it closes the lab.
func (s *Server) Serve(ctx context.Context) error {
	server := http.Server{Handler: s.handler(), ReadHeaderTimeout: 10 * time.Second}
	defer context.AfterFunc(ctx, func() { server.Close() })()
	err := server.Serve(s.listener)
	if errors.Is(err, http.ErrServerClosed) {
		err = nil
	}
	lab, _ := s.current()
	return errors.Join(err, lab.Close())
}

func (s *Server) current() (Lab, State) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.lab, s.State
}

// start replaces the lab by a new one.
func (s *Server) start(ctx context.Context, settings live.Action) error {
	lab, err := s.Start(ctx, settings)
	if err != nil {
		return err
	}
	s.mu.Lock()
	last := s.lab
	s.lab, s.Settings, s.Steps = lab, settings, nil
	s.mu.Unlock()
	if last == nil {
		return nil
	}
	return last.Close()
}

// do does what a person asks for, and remembers it.
func (s *Server) do(ctx context.Context, a live.Action) error {
	lab, _ := s.current()
	at := lab.Timeline().End
	if err := lab.Do(ctx, a); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.lab == lab {
		s.Steps = append(s.Steps, step{at, a})
	}
	return nil
}
