package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/spf13/pflag"
)

// parse sets the flags of a command line, and returns its positional arguments.
//
// It does the tilde expansion that shells leave out in --out=~/results, and that zsh also leaves out in
// "make class SUBMISSIONS=~/export.zip". Otherwise an output would create a folder called ~, and whoever
// tried to delete that could delete their home. A positional argument that is only ~ stays as it is, since
// a class passes the name of each student's folder in that way.
func parse(f *pflag.FlagSet, line []string) (args []string, err error) {
	err = f.ParseAll(line, func(flag *pflag.Flag, value string) error {
		expanded, err := expandHome(value)
		if err != nil {
			return err
		}
		return f.Set(flag.Name, expanded)
	})
	if err != nil {
		return nil, err
	}

	for _, arg := range f.Args() {
		if arg != "~" {
			if arg, err = expandHome(arg); err != nil {
				return nil, err
			}
		}
		args = append(args, arg)
	}
	return args, nil
}

// namedHome matches the beginning of a path in the home folder of a named user, such as ~ann/results.
var namedHome = regexp.MustCompile(`^~[\w.-]+/`)

// expandHome replaces the first element of a path by the user's home folder, if that element is ~.
// A namedHome is an error, unless a folder really has that name. Any other word stays as it is.
func expandHome(word string) (string, error) {
	slashed := filepath.ToSlash(word)
	if folder := namedHome.FindString(slashed); folder != "" {
		if _, err := os.Stat(folder); err != nil {
			return "", fmt.Errorf("your shell has not replaced the %s in %q: write the full path", folder, word)
		}
	}
	if first, _, _ := strings.Cut(slashed, "/"); first != "~" {
		return word, nil
	}

	home, err := os.UserHomeDir()
	if err != nil {
		return "", fmt.Errorf("the ~ in %q means your home folder, but %w: write the full path", word, err)
	}
	return home + strings.TrimPrefix(word, "~"), nil
}
