package sandbox

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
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

// allowed returns those of the paths that are absolute and contain no home. It considers each path
// both as it is and resolved, since some runtimes look for their files at the resolved path.
func allowed(paths []string) []string {
	isClosed := func(path string) bool { return !filepath.IsAbs(path) || containsHome(path) }
	return slices.DeleteFunc(withResolved(paths...), isClosed)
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
	if filepath.Base(around) == ".local" || containsHome(around) {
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

// containsHome reports whether path is a user's home directory, or an ancestor of one. A home is often
// a symbolic link to a file server, so it can be reached under several names.
func containsHome(path string) bool {
	usual := withResolved("/home")
	if path == "/" || path == "/root" || slices.Contains(usual, path) || slices.Contains(usual, filepath.Dir(path)) {
		return true
	}

	own, err := os.UserHomeDir()
	if err != nil {
		return false
	}
	names := withResolved(path)
	for _, home := range withResolved(own) {
		if isWithin(home, names) {
			return true
		}
	}
	return false
}

// withResolved returns the paths, followed by what they are once their symbolic links are resolved.
func withResolved(paths ...string) []string {
	all := slices.Clone(paths)
	for _, path := range paths {
		if real, err := filepath.EvalSymlinks(path); err == nil && real != path {
			all = append(all, real)
		}
	}
	return all
}

// canReach reports whether path exists and the user can read it. A uid of 0 stands for the grader's
// own user, for whom it is enough that the path exists.
func canReach(uid int, path string) bool {
	const othersRead = 0o004

	info, err := os.Stat(path)
	if err != nil {
		return false
	}
	return uid == 0 || info.Mode()&othersRead != 0 && isOpenToAll(filepath.Dir(path))
}
