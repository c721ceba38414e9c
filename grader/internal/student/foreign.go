package student

import (
	"context"
	"path/filepath"
)

// buildForeign runs the own build of a submission in another language than Go, if it
// has one.
func (p *Program) buildForeign(ctx context.Context, files map[string]File, limits Limits) error {
	switch {
	case windows:
		return broken("submissions with a run file can be graded on Linux and macOS only")
	case files["run"].Mode&0o111 == 0:
		return broken("the file run is not executable: chmod +x run")
	}
	if err := p.writeFiles(files); err != nil {
		return err
	}
	p.argv = []string{filepath.Join(p.dir, "run")}
	if build := files["build"]; !build.Mode.IsRegular() || build.Mode&0o111 == 0 {
		return nil // there is none, or something else is called build
	}
	if err := p.folder.GiveAway(p.dir); err != nil {
		return err
	}
	output, err := p.runBuild(ctx, p.command(limits.Sandbox, []string{filepath.Join(p.dir, "build")}, true), limits.Build)
	if err != nil || output == "" {
		return err
	}
	if err := p.missingRuntime(output); err != nil {
		return err
	}
	return &Broken{Reason: "the file build failed", Output: firstErrors(output), Own: true}
}
