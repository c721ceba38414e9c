package submission

import (
	"archive/zip"
	"encoding/json"
	"errors"
	"io"
	"path"
	"slices"
	"strings"
)

// WriteZip writes s as a zip file, from which Read recovers the same program. The zip file contains
// only s.Files, which include any backup inside the program's folder, the student's examples and
// s.Record. The same input always produces the same bytes.
func WriteZip(w io.Writer, s *Submission) error {
	// With a top folder, unpacking the zip by hand scatters no files. If the program contains a starter
	// folder, such as a backup, the top folder has to be one too, or the backup would win a tie.
	folder := "program/"
	if slices.ContainsFunc(s.Files.Names(), isInStarterFolder) {
		folder = starterFolder + "-" + folder
	}

	files := s.handedIn()
	if s.Examples != nil {
		files[ExamplesFile] = s.Examples
	}
	if s.Record != nil {
		files[recordFile], _ = json.MarshalIndent(s.Record, "", "  ") // Encoding strings cannot fail.
	}
	for _, name := range s.Folders {
		files[name+"/"] = nil
	}

	packed := zip.NewWriter(w)
	for _, name := range files.Names() {
		file, err := packed.Create(folder + name)
		if err == nil {
			_, err = file.Write(files[name])
		}
		if err != nil {
			return errors.Join(err, packed.Close())
		}
	}
	return packed.Close()
}

// isInStarterFolder reports whether a file's relative path leads through a starter folder.
func isInStarterFolder(name string) bool {
	return slices.ContainsFunc(strings.Split(path.Dir(name), "/"), isStarterFolder)
}
