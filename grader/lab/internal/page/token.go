package page

import (
	"crypto/rand"
	"crypto/subtle"
	"net/http"
	"strings"
	"sync/atomic"
)

// A gate lets in only those who have the page's address. Every account on a computer can connect to its
// ports, and the page shows lines of the student's code. So the address begins with a random token, as in
// /TOKEN/events. The page's own links are relative, and keep it. A cookie would not do, since a browser
// sends it to every port of the computer.
type gate struct {
	token string

	// ticket leads to the token, but only once. It is for the command line of a browser.
	ticket string
	isUsed atomic.Bool
}

func newGate() *gate { return &gate{token: rand.Text(), ticket: rand.Text()} }

// guard returns a handler that passes the requests with the token to next, without that token.
func (g *gate) guard(next http.Handler) http.Handler {
	next = http.StripPrefix("/"+g.token, next)

	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		given, _, hasSlash := strings.Cut(strings.TrimPrefix(r.URL.Path, "/"), "/")
		is := func(secret string) bool { return subtle.ConstantTimeCompare([]byte(given), []byte(secret)) == 1 }

		w.Header().Set("Referrer-Policy", "same-origin")
		switch {
		case is(g.token) && hasSlash:
			next.ServeHTTP(w, r)
		case is(g.token), is(g.ticket) && !g.isUsed.Swap(true):
			http.Redirect(w, r, "/"+g.token+"/", http.StatusSeeOther)
		default:
			http.Error(w, openPrinted, http.StatusForbidden)
		}
	})
}

const openPrinted = "Open the whole address that the lab has printed in your terminal."
