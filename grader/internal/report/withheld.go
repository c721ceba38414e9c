package report

import (
	"fmt"
	"io"
)

// WriteWithheldHTML writes the page for a student whose score is withheld. It has only r.InGradebook, since
// nearly every other part of a report tells the score.
func WriteWithheldHTML(w io.Writer, r *Report) error {
	return templates.ExecuteTemplate(w, "withheld", r)
}

// WriteWithheldNote is like WriteWithheldHTML, but writes the note.
func WriteWithheldNote(w io.Writer, r *Report) error {
	_, err := fmt.Fprintf(w, "**%s**\n", plain(r.InGradebook))
	return err
}
