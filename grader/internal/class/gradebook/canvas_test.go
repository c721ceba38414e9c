package gradebook

import (
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/class/export"
)

// canvasLayouts are exports of a whole course, with the columns in the order of Canvas's
// lib/gradebook_exporter.rb. Brackets enclose what the file to import must lack. The @ is the empty
// cell of the student 101, in the assignment Lab.
var canvasLayouts = map[string]string{
	"between a quiz and the totals": `Student,ID,SIS Login ID,Section[,Notes,Quiz (40)],Lab (41)[,Final Score]
    Points Possible,,,[,,10.00],20.00[,(read only)]
"Lee, Ann",101,alee,A[,,4.00],@[,13.33]
["Ray, Bob",7,bray,A,ill,,EX,0.00
]`,
	"all ids": `Student,ID,SIS User ID,SIS Login ID,Integration ID,Root Account,Section,Lab (41)[,Override Score]
    Points Possible,,,,,,,20.00[,]
"Lee, Ann",101,007,alee,i1,example.edu,A and B,@[,90]
`,
	"two names, and manual posting": `LastName,FirstName,ID,SIS Login ID,Section[,Quiz (40)],Lab (41)
,,,,[,Manual Posting],
    Points Possible,,,,[,10.00],20.00
Lee,Ann,101,alee,A[,4.00],@
`,
	"other columns called Section": `Student,ID,SIS Login ID,Section[,Section,Section (40)],Lab (41)
    Points Possible,,,[,,10.00],20.00
"Lee, Ann",101,alee,A[,Friday,4.00],@
`,
	"quotes and line breaks": `"Student",ID,SIS Login ID,"Section"[,"Notes, ""private"""],"Lab (41)"[,Final Score]
    Points Possible,"","",""[,""],20.00[,(read only)]
"Lée, ""Ann""",101, alee ,"A, B"[,"ill,
until May"],@[,""]
`,
	"semicolons": "\ufeffStudent;ID;SIS Login ID;Section[;Quiz (40)];Lab (41)[;Final Score]\r\n" +
		";;;[;];Manual Posting[;]\r\n" +
		"    Points Possible;;;[;10,00];20,00[;(schreibgeschützt)]\r\n" +
		"Lee, Ann;101;alee;A[;4,50];@[;15,00]\r\n",
}

var inBrackets = regexp.MustCompile(`\[[^]]*\]`)

// asExported returns one of the canvasLayouts as the instructor downloads it.
func asExported(layout string) string {
	return strings.NewReplacer("[", "", "]", "", "@", "").Replace(layout)
}

func TestCanvasGetsOnlyThisAssignment(t *testing.T) {
	for name, layout := range canvasLayouts {
		want := strings.Replace(inBrackets.ReplaceAllString(layout, ""), "@", "17", 1)

		for _, from := range []export.Platform{export.Canvas, export.Gradescope, export.Folders} {
			class := roster(from, upload("101"))
			got, _ := fill(t, asExported(layout), Options{ID: "ID", Grade: "Lab"}, class, points{"101": 85})
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("%s, with uploads from %q (-want +got):\n%s", name, from, diff)
			}
		}
	}
}

func TestWhichColumnsStay(t *testing.T) {
	for name, test := range map[string]struct{ file, want string }{
		"not from Canvas": {
			file: "id,Section,quiz,lab,total\nann,A,4,,4\n",
			want: "id,Section,quiz,lab,total\nann,A,4,85,4\n",
		},
		"Section comes first": {
			file: "Section,id,quiz,lab\nPoints Possible,,5,100\nA,ann,4,\n",
			want: "Section,id,quiz,lab\nPoints Possible,,5,100\nA,ann,4,85\n",
		},
		"only an assignment is called Section": {
			file: "Student,id,Section (1),quiz (2),lab (3)\nPoints Possible,,5,5,100\nAnn,ann,3,4,\n",
			want: "Student,id,lab (3)\nPoints Possible,,100\nAnn,ann,85\n",
		},
		"the ids are in a custom column, which an import would set back too": {
			file: "Student,ID,Section,id,lab (3)\nPoints Possible,,,,100\nAnn,1,A,ann,\n",
			want: "Student,ID,Section,lab (3)\nPoints Possible,,,100\nAnn,1,A,85\n",
		},
		"short rows": {
			file: "Student,id,Section,quiz (2),lab (3),total\nPoints Possible,,,5,100\nAnn,ann\nBob,bob,A,4\n",
			want: "Student,id,Section,lab (3)\nPoints Possible,,,100\nAnn,ann,,85\n",
		},
	} {
		got, _ := fill(t, test.file, named, folders("ann"), points{"ann": 85})
		if diff := cmp.Diff(test.want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
