package export

import "regexp"

// moodleName matches the names from Moodle's mod/assign/classes/downloader.php. Only the
// first part depends on the language: with blind marking it is the word for "Participant".
//
//	Ann Lee_101_assignsubmission_file/           name, participant's number, plugin
//	Ann Lee_101_assignsubmission_file_/          in older versions
//	Ann Lee_101_assignsubmission_file_main.go    without "Download submissions in folders"
//	Ann Lee_101_assignsubmission_onlinetext/
var moodleName = regexp.MustCompile(`(?s)^(.*?)_(\d+)_assignsubmission_([a-z0-9]+)(?:_(.*))?$`)

func parseMoodle(it item) (piece, bool) {
	m := moodleName.FindStringSubmatch(it.name)
	if m == nil {
		return piece{}, false
	}

	return piece{
		item:     it,
		platform: Moodle,
		owner:    m[1] + "_" + m[2],
		student:  Student{Name: m[1], IDs: []string{m[2]}},
		isText:   m[3] != "file",
		file:     m[4],
	}, true
}
