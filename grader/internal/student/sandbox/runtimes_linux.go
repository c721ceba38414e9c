package sandbox

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"muster/grader/internal/disk"
)

// systemPaths are the system folders and files that runtimes need. openssl.cnf and mime.types are
// listed because some runtimes fail if those files exist but are unreadable. Red Hat's OpenSSL and JDK
// include their settings from the last two folders. The rest of /etc/pki stays closed, since it has keys.
var systemPaths = []string{"/usr", "/lib", "/lib32", "/lib64", "/bin", "/sbin", "/opt", "/nix/store",
	"/etc/alternatives", "/etc/ld.so.cache", "/etc/ld.so.conf", "/etc/ld.so.conf.d", "/etc/localtime",
	"/etc/ssl/openssl.cnf", "/etc/mime.types", "/etc/crypto-policies", "/etc/pki/tls/openssl.d"}

// runtimes returns the paths that a non-static program may read: systemPaths, the installation of
// its runtime, and the folders named in environment variables such as PATH. Paths that the
// program's user cannot reach are left out.
func (box *Sandbox) runtimes(p Spec) []string {
	paths, _ := filepath.Glob("/etc/java*")
	paths = append(paths, systemPaths...)
	if p.Runtime != "" {
		paths = append(paths, p.Runtime)
		paths = append(paths, installation(filepath.Dir(p.Runtime))...)
	}

	var fromPath []string
	for _, variable := range p.Env {
		name, value, _ := strings.Cut(variable, "=")
		switch name {
		case "PATH":
			for _, dir := range filepath.SplitList(value) {
				fromPath = append(fromPath, box.neededBy(dir)...)
			}
		case "JAVA_HOME", "RUSTUP_HOME":
			paths = append(paths, value)
		case "CARGO_HOME": // Only parts are readable, since the folder also holds registry credentials.
			for _, name := range []string{"bin", "registry", "git", "config", "config.toml"} {
				paths = append(paths, filepath.Join(value, name))
			}
		}
	}

	paths = append(allowed(paths), fromPath...)
	slices.Sort(paths) // Sorting puts a folder before its contents.

	var reachable []string
	for _, path := range paths {
		if !isWithin(path, reachable) && canReach(p.UID, path) {
			reachable = append(reachable, path)
		}
	}
	return reachable
}

// neededBy returns the allowed paths that the programs in dir need. dir is a folder on the PATH.
//
// The result is cached until Refresh, since a grading starts about ten processes, and the folder may be
// on a slow disk. WSL, for example, adds Windows' folders to the PATH, where each call takes 1 ms.
func (box *Sandbox) neededBy(dir string) []string {
	dir = filepath.Clean(dir)
	find := sync.OnceValue(func() []string { return allowed(append(installation(dir), linkedFrom(dir)...)) })
	stored, _ := box.pathFolders.LoadOrStore(dir, find)
	return stored.(func() []string)()
}

// allowed returns what a program may read of the paths: all that is absolute, except for homes. It
// considers each path both as it is and resolved, since some runtimes look for their files at the
// resolved path.
func allowed(paths []string) []string {
	for _, path := range slices.Clone(paths) {
		if real, err := filepath.EvalSymlinks(path); err == nil && real != path {
			paths = append(paths, real)
		}
	}

	var open []string
	home := resolvedHome()
	for _, path := range paths {
		if filepath.IsAbs(path) && !containsHome(path) {
			open = append(open, home.around(path)...)
		}
	}
	return open
}

// installation returns the paths that the executables in dir need, such as /srv/node for
// /srv/node/bin. If dir's parent is a general-purpose folder, such as a home directory, the result
// contains only dir and, at most, the parent's lib folder. A folder named shims is treated like
// bin, because Java and run scripts may be started through a version manager.
func installation(dir string) []string {
	dir = filepath.Clean(dir)
	around := filepath.Dir(dir)
	if base := filepath.Base(dir); base != "bin" && base != "sbin" && base != "shims" {
		return []string{dir}
	}
	if filepath.Base(around) == ".local" || containsHome(around) || resolvedHome().within(around) != nil {
		return []string{dir, filepath.Join(around, "lib")}
	}

	for _, name := range []string{"lib", "libexec"} {
		if _, err := os.Stat(filepath.Join(around, name)); err == nil {
			return []string{around}
		}
	}
	return []string{dir}
}

// maxLinks is the longest chain of symbolic links that the kernel follows.
const maxLinks = 40

// linkedFrom follows the symbolic links in dir, a folder on the PATH, and returns the installations
// of the programs that they point to.
func linkedFrom(dir string) []string {
	if dir != "/usr/local/bin" && isWithin(dir, systemPaths) {
		return nil
	}

	var paths []string
	entries, _ := os.ReadDir(dir)
	for _, entry := range entries {
		// The listing has the type of each entry, so thousands of other files cost no further call.
		if entry.Type() != fs.ModeSymlink {
			continue
		}

		program := filepath.Join(dir, entry.Name())
		for range maxLinks {
			target, err := os.Readlink(program)
			if err != nil {
				break
			}
			if !filepath.IsAbs(target) {
				target = filepath.Join(filepath.Dir(program), target)
			}

			program = target
			if in := filepath.Dir(program); filepath.Base(in) == "bin" {
				paths = append(paths, installation(in)...)
			} else {
				paths = append(paths, program)
			}
		}
	}
	return paths
}

// containsHome reports whether path is a user's home directory, or an ancestor of one. It judges by
// the name alone; see also resolvedHome.
func containsHome(path string) bool {
	home, err := os.UserHomeDir()
	return path == "/" || path == "/home" || filepath.Dir(path) == "/home" || path == "/root" ||
		err == nil && (path == home || strings.HasPrefix(home, path+"/"))
}

// resolvedHome returns the home of the grader's user as a secret, or nil if there is none. A home is
// often a symbolic link to a file server, so a path can contain it under a name that containsHome does
// not know. Such a path may be /opt, where runtimes lie. So it is not closed as a whole: the files and
// folders around the home stay readable, though not the links among them.
func resolvedHome() secrets {
	home, err := os.UserHomeDir()
	if err != nil {
		return nil
	}
	real, err := realPath(home)
	if err != nil {
		return nil
	}
	return secrets{real}
}

// canReach reports whether path exists and the user can read it. A uid of 0 stands for the grader's
// own user, for whom it is enough that the path exists.
func canReach(uid int, path string) bool {
	const othersRead = 0o004

	info, err := os.Stat(path)
	if err != nil {
		return false
	}
	return uid == 0 || info.Mode()&othersRead != 0 && disk.IsOpenToAll(filepath.Dir(path))
}
