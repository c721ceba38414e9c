package export

import (
	"regexp"
	"strings"

	"muster/grader/internal/student/submission"
)

// Canvas puts all files into one folder. The names come from its lib/content_zipper.rb:
//
//	leeann_1001_55501_assign.go       name, user id, file id, file
//	raybob_LATE_1002_55504_work.zip   older versions write "late"
//	kimcem_1003_text.html             or link.html
//	LATE_anon_x7Fq2_55505_assign.go   with anonymous grading
//
// The student's name is always in lower case, and never contains a number between underscores.
const (
	canvasName = `[^_\s\p{Lu}]*(?:_+\d*[^_\d\s\p{Lu}][^_\s\p{Lu}]*)*?_*?`
	canvasFile = `(?:\d+_((?s).*)|(?:text|link)\.html)$`
)

var (
	canvasNamed     = regexp.MustCompile(`^(` + canvasName + `)_(LATE_|late_)?(\d+)_` + canvasFile)
	canvasAnonymous = regexp.MustCompile(`^(LATE_)?(anon_[[:alnum:]]{5})_` + canvasFile)
)

func parseCanvas(it item) (piece, bool) {
	p := piece{item: it, platform: Canvas}
	if m := canvasAnonymous.FindStringSubmatch(it.name); m != nil {
		p.late = m[1] != ""
		p.owner = m[2]
		p.student = Student{ID: p.owner, Anonymous: true}
		p.file = m[3]
	} else if m := canvasNamed.FindStringSubmatch(it.name); m != nil {
		p.owner = m[1] + "_" + m[3]
		p.late = m[2] != ""
		p.student = Student{Name: m[1], ID: m[3]}
		p.file = m[4]
	} else {
		return piece{}, false
	}

	// Name the feedback page so that Canvas's "Re-Upload Submissions" accepts it. The name must
	// contain the user id, by which Canvas finds the student, and the id of one of that student's
	// files. See infer_comment_context_from_filename in Canvas's assignment.rb. The student gets the
	// page under the name of that file, so only a zip file can answer a zip file.
	p.isText = p.file == ""
	if prefix := strings.TrimSuffix(it.name, p.file); isZip(p.file) {
		p.feedback = prefix + zippedPage
	} else if p.isFile() {
		p.feedback = prefix + FeedbackPage
	}
	// Canvas exports no folders, so this folder is a whole upload that somebody has unpacked.
	if it.isDir {
		p.owner = it.name
	}
	return p, true
}

// restoreNames renames assign-1.go back to assign.go, and likewise the other names that Muster knows.
// Canvas adds such a suffix when a student uploads a file with the same name again. If there are
// two versions of one file, both keep their names, and package submission reports that.
func restoreNames(files []piece) {
	byOriginal := map[string][]*piece{}
	for i, p := range files {
		if p.platform == Canvas {
			original := submission.NameAtHome(p.file)
			byOriginal[original] = append(byOriginal[original], &files[i])
		}
	}

	for original, versions := range byOriginal {
		if len(versions) == 1 {
			versions[0].file = original
		}
	}
}
