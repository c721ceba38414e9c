package export

import (
	"regexp"
	"strings"

	"golang.org/x/text/unicode/norm"
)

// moodleName matches the names from Moodle's mod/assign/classes/downloader.php. Only the text before
// the number depends on Moodle's language: with blind marking it is the word for "Participant".
//
//	Ann Lee_101_assignsubmission_file/           name, participant's number, plugin
//	Ann Lee_101_assignsubmission_file_/          in older versions
//	Ann Lee_101_assignsubmission_file_main.go    without "Download submissions in folders"
//	Ann Lee_101_assignsubmission_onlinetext/
//	Team 1_7_assignsubmission_file/              a team's name and number
//	Default group_assignsubmission_file/         the students who are in no team
var moodleName = regexp.MustCompile(`(?s)^((.*?)(?:_(\d+))?)_assignsubmission_([a-z0-9]+)(?:_(.*))?$`)

func parseMoodle(it item) (piece, bool) {
	m := moodleName.FindStringSubmatch(it.name)
	if m == nil {
		return piece{}, false
	}
	owner, name, number, plugin, file := m[1], m[2], m[3], m[4], m[5]

	p := piece{
		item:     it,
		platform: Moodle,
		owner:    owner,
		student:  Student{Name: name, ID: number},
		isText:   plugin != "file",
		file:     file,
	}

	// When feedback is uploaded, Moodle finds its recipients by the number in the name. See
	// mod/assign/feedback/file/importziplib.php.
	if number != "" {
		p.feedback = owner + "_assignsubmission_file/" + feedbackPage
	}
	return p, true
}

// notInMoodleName matches what Moodle leaves out of a file's name. Moodle first escapes a team's
// name for HTML, so that "Bits & Bytes" becomes "Bits amp; Bytes".
var notInMoodleName = regexp.MustCompile("&?(amp|lt|gt|quot|#0?39);|[&<>\"`|':\\\\/]")

// MoodleKey normalises the name of a student or a team, so that its spelling in Moodle's worksheet
// and its spelling in the export's file names compare equal.
func MoodleKey(name string) string {
	name = notInMoodleName.ReplaceAllString(strings.ReplaceAll(name, "_", " "), "")
	return norm.NFC.String(strings.Join(strings.Fields(name), " "))
}
