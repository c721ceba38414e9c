package command

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"path/filepath"

	"github.com/spf13/pflag"

	"muster/grader/internal/class"
	"muster/grader/internal/grading"
	"muster/grader/internal/text"
)

// untrustedWork is what the grade command needs only for somebody else's program. A class command grades each
// upload by starting grade --untrusted, and sending it a job.
type untrustedWork struct {
	untrusted bool
	trust     trust

	// job is nil unless a class command has started this process. beginUntrusted sets it.
	job *class.Job
}

func (u *untrustedWork) addFlags(f *pflag.FlagSet) {
	f.BoolVar(&u.untrusted, untrustedFlag, false,
		"grade as class does: only source code, in a sandbox that hides the course, and with a secret seed")
	u.trust.addFlags(f)
}

// check returns an error if the flags do not fit each other, or the command's argument.
func (u *untrustedWork) check(in text.Invocation) error {
	if u.trust != (trust{}) && !u.untrusted {
		return fmt.Errorf("--%s and --%s need --%s", scriptsFlag, unsafeFlag, untrustedFlag)
	}
	if u.untrusted && in.Folder == "" {
		return fmt.Errorf("--%s needs the folder or archive to grade", untrustedFlag)
	}
	return nil
}

// hasClassEnded reports whether the class that has sent the job has ended. It has then removed the folder of the
// output files. ctx is the result of beginUntrusted.
func (u *untrustedWork) hasClassEnded(ctx context.Context) bool {
	return u.job != nil && ctx.Err() != nil
}

// beginUntrusted makes the output files safe to write, and receives a class's job, if there is one. The
// returned context ends with that job. Without --untrusted, it does nothing.
func (g *gradeCommand) beginUntrusted(ctx context.Context) (_ context.Context, err error) {
	if !g.untrusted {
		return ctx, nil
	}

	for _, file := range g.files {
		// report.Save also uses the cleaned folder, which differs if the name has "..".
		if err := cmp.Or(unlinkOutput(*file), unlinkOutput(filepath.Dir(*file)+"/")); err != nil {
			return ctx, err
		}
	}
	ctx, g.job, err = class.ReceiveJob(ctx)
	return ctx, err
}

// startUntrusted is like start, but keeps the course and the seed from the program. It returns a *refusal if the
// sandbox is too weak for that.
func (g *gradeCommand) startUntrusted(in text.Invocation) (grading.Loader, error) {
	// A script that reads the JSON's numbers as floating point gets a seed below this limit back exactly.
	const seedLimit = 1 << 53

	g.sources.Untrusted = true
	g.Limits.RuntimeDir = trustedRuntimeDir()
	g.SourceOnly = !g.trust.allowsScripts
	if g.job == nil && !g.isSeedGiven() { // A class sends its own secret seed with the job.
		g.sources.Seed = rand.Uint64N(seedLimit)
	}

	course, err := g.startJob(in, g.job)
	if err != nil {
		return nil, err
	}
	return course, g.trust.secure(g.Limits)
}
