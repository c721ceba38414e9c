package mistake

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// draft is a range assignor as a student might write it. It shares no code with the
// reference. The zero draft is correct.
type draft struct {
	key   func(id string) string // by which members are sorted
	turn  func(progress) int     // the member with which a topic begins
	drops func(idleMember) bool  // whether a member without partitions is left out
	bug   func(share []int32) []int32
}

// progress is what a draft knows when a topic begins.
type progress struct{ topic, topics, given, extras, last, total, shares, firstLoad int }

// idleMember is what a draft knows about a member that got nothing.
type idleMember struct {
	wants, known, partitions int // topics, those with metadata, and their partitions
	isLast                   bool
}

func (d draft) answer(req group.Request) group.Answer {
	members := slices.SortedFunc(slices.Values(req.Members), func(a, b group.Member) int {
		if d.key == nil {
			return cmp.Compare(a.ID, b.ID)
		}
		return cmp.Or(cmp.Compare(d.key(a.ID), d.key(b.ID)), cmp.Compare(a.ID, b.ID))
	})

	result := group.Assignment{}
	for _, m := range members {
		result[m.ID] = map[string][]int32{}
	}
	at := progress{topics: len(req.Topics)}
	for _, t := range req.Topics {
		at.total += int(t.Partitions)
	}
	for _, t := range req.Topics {
		d.divide(t, members, &at, result)
	}

	for i, m := range members {
		idle := idleMember{wants: len(m.Topics), isLast: i == len(members)-1}
		for _, t := range req.Topics {
			if slices.Contains(m.Topics, t.Name) {
				idle.known++
				idle.partitions += int(t.Partitions)
			}
		}
		if len(result[m.ID]) == 0 && d.drops != nil && d.drops(idle) {
			delete(result, m.ID)
		}
	}
	return group.Answer{Assignment: result}
}

func (d draft) divide(t group.Topic, members []group.Member, at *progress, result group.Assignment) {
	var ids []string
	for _, m := range members {
		if slices.Contains(m.Topics, t.Name) {
			ids = append(ids, m.ID)
		}
	}
	n, m := int(t.Partitions), len(ids)
	if m == 0 {
		return
	}

	at.total -= n
	at.firstLoad = len(result[ids[0]])
	if d.turn != nil {
		first := d.turn(*at) % m
		ids = slices.Concat(ids[first:], ids[:first])
	}
	for i, id := range ids {
		var share []int32
		for p := n/m*i + min(i, n%m); p < n/m*(i+1)+min(i+1, n%m); p++ {
			share = append(share, int32(p))
		}
		if d.bug != nil {
			share = d.bug(share)
		}
		if len(share) > 0 {
			result[id][t.Name] = share
			at.shares++
		}
	}

	at.topic++
	at.given += n
	at.extras += n % m
	at.last = n
}

// byMatch sorts by the number that the pattern captures; an id without one counts as 0.
func byMatch(pattern string) func(string) string {
	compiled := regexp.MustCompile(pattern)
	return func(id string) string {
		if match := compiled.FindStringSubmatch(id); match != nil {
			return padded(match[1])
		}
		return ""
	}
}

func padded(digits string) string { return fmt.Sprintf("%040s", digits) }

var (
	number     = regexp.MustCompile(`\d+`)
	lastNumber = regexp.MustCompile(`\d+$`)
	noDigit    = regexp.MustCompile(`\D`)
)

// families has ten ways of making each of the lesson's three main mistakes.
var families = map[string]map[string]draft{
	"numeric-member-order": {
		"natural":            {key: func(id string) string { return number.ReplaceAllStringFunc(id, padded) }},
		"prefix then number": {key: func(id string) string { return lastNumber.ReplaceAllStringFunc(id, padded) }},
		"all digits":         {key: func(id string) string { return padded(noDigit.ReplaceAllString(id, "")) }},
		"length":             {key: func(id string) string { return padded(strconv.Itoa(len(id))) }},
		"padded id":          {key: padded},
		"first number":       {key: byMatch(`(\d+)`)},
		"after last dash":    {key: byMatch(`-(\d+)$`)},
		"second field":       {key: byMatch(`^[^-]*-(\d+)`)},
		"scanf":              {key: byMatch(`^consumer-(\d+)`)},
		"after one letter":   {key: byMatch(`^.(\d+)$`)},
	},
	topicsNotIndependent: {
		"by topic":          {turn: func(p progress) int { return p.topic }},
		"two for a topic":   {turn: func(p progress) int { return 2 * p.topic }},
		"alternating":       {turn: func(p progress) int { return p.topic % 2 }},
		"by partitions":     {turn: func(p progress) int { return p.given }},
		"by extras":         {turn: func(p progress) int { return p.extras }},
		"by the last topic": {turn: func(p progress) int { return p.last }},
		"by shares":         {turn: func(p progress) int { return p.shares }},
		"by what is left":   {turn: func(p progress) int { return p.total }},
		"by all topics":     {turn: func(p progress) int { return p.topics - 1 }},
		"spares the first":  {turn: func(p progress) int { return p.firstLoad }},
	},
	"empty-members-dropped": {
		"all":                {drops: func(idleMember) bool { return true }},
		"wants nothing":      {drops: func(m idleMember) bool { return m.wants == 0 }},
		"wants something":    {drops: func(m idleMember) bool { return m.wants > 0 }},
		"no known topic":     {drops: func(m idleMember) bool { return m.known == 0 }},
		"a known topic":      {drops: func(m idleMember) bool { return m.known > 0 }},
		"an unknown topic":   {drops: func(m idleMember) bool { return m.known < m.wants }},
		"no partitions":      {drops: func(m idleMember) bool { return m.partitions == 0 }},
		"partitions ran out": {drops: func(m idleMember) bool { return m.partitions > 0 }},
		"only empty topics":  {drops: func(m idleMember) bool { return m.known > 0 && m.partitions == 0 }},
		"the last":           {drops: func(m idleMember) bool { return m.isLast }},
	},
}

// doubled is a second bug that the catalogue does not know.
func doubled(share []int32) []int32 {
	for i := range share {
		share[i] *= 2
	}
	return share
}

func TestFamiliesAreNamedHoweverTheyAreWritten(t *testing.T) {
	for family, drafts := range families {
		for name, alone := range drafts {
			withBug := alone
			withBug.bug = doubled

			t.Run(family+"/"+name, func(t *testing.T) {
				t.Parallel()
				for _, d := range []draft{alone, withBug} {
					got := diagnose(t, gradertest.LeaderFunc(d.answer), group.Assign)
					if len(got) != 1 || got[0] != family && Named(got[0]).Family != family {
						t.Errorf("named %q; second bug: %v", got, d.bug != nil)
					}
				}
			})
		}
	}
}

func TestSortingByHashIsNotCalledNumeric(t *testing.T) {
	for salt := range 8 {
		hash := func(id string) string { return fmt.Sprint(crc32.ChecksumIEEE(fmt.Append(nil, id, salt))) }
		byHash := draft{key: hash}
		got := diagnose(t, gradertest.LeaderFunc(byHash.answer), group.Assign)
		if strings.Contains(strings.Join(got, " "), "order") {
			t.Errorf("salt %d: named %q", salt, got)
		}
	}
}

// merged returns knobs with the settings of both.
func merged(a, b reference.Knobs) reference.Knobs {
	for i := range reflect.TypeOf(b).NumField() {
		if setting := reflect.ValueOf(b).Field(i); !setting.IsZero() {
			reflect.ValueOf(&a).Elem().Field(i).Set(setting)
		}
	}
	return a
}

func TestManyMistakesAtOnce(t *testing.T) {
	for _, test := range []struct {
		op   group.Op
		want []string
	}{
		{op: group.Assign, want: []string{"empty-members-dropped", "unsubscribed-topic", "round-robin-within-topic"}},
		{op: group.Assign, want: []string{"arrival-order", "duplicate-subscription-counted", "remainder-dropped"}},
		{op: group.RoundRobin, want: []string{"numeric-member-order", "empty-members-dropped", "turn-starts-over"}},
		{op: group.Decode, want: []string{"null-user-data-as-empty", "bad-bytes-crash"}},
		{op: group.Sticky, want: []string{"empty-members-dropped"}},
	} {
		var knobs reference.Knobs
		for _, id := range test.want {
			knobs = merged(knobs, Named(id).Variants[0])
		}
		if got := diagnose(t, mutant(knobs), test.op); !slices.Equal(got, test.want) {
			t.Errorf("named %q, want %q", got, test.want)
		}
	}
}

func TestAnyTwoMistakesOfADecoderAreNamed(t *testing.T) {
	// The reference cannot combine all mistakes of one row.
	rows := [][]string{
		{"null-user-data-refused", "null-user-data-as-empty", "empty-user-data-as-null"},
		{"trailing-bytes-refused", "missing-tail-refused"},
		{"newer-version-refused"},
	}

	for i, row := range rows {
		for _, first := range row {
			for _, second := range slices.Concat(rows[i+1:]...) {
				variants := Named(second).Variants
				program := mutant(merged(Named(first).Variants[0], variants[len(variants)-1]))
				if got := diagnose(t, program, group.Decode); !slices.Equal(got, []string{first, second}) {
					t.Errorf("named %q, want %s and %s", got, first, second)
				}
			}
		}
	}
}

// A decoder that has lost its place in the bytes can take long for each request.
func TestDecoderThatReadsNoNameGetsNoMetamorphicTests(t *testing.T) {
	requests := 0
	program := gradertest.LeaderFunc(func(group.Request) group.Answer {
		requests++
		return group.Answer{Refusal: "65536 bytes expected"}
	})
	cases := sample(t, program, group.Decode)

	requests = 0
	if found := runMetamorphicTests(t.Context(), program, group.Decode, cases); found != nil || requests > 0 {
		t.Errorf("named %q after %d requests", ids(found), requests)
	}
}

func TestCrashBelongsToNumericOrderOnlyIfTheIDsCauseIt(t *testing.T) {
	lacksNumber := func(m group.Member) bool {
		_, err := strconv.Atoi(m.ID[strings.LastIndex(m.ID, "-")+1:])
		return err != nil
	}
	numeric := draft{key: byMatch(`-(\d+)$`), drops: func(idleMember) bool { return true }}

	for want, crashesOn := range map[string]func(group.Request) bool{
		"numeric-member-order empty-members-dropped": func(req group.Request) bool {
			return slices.ContainsFunc(req.Members, lacksNumber)
		},
		"numeric-member-order empty-members-dropped crash": func(req group.Request) bool {
			return len(req.Members) == 4
		},
	} {
		program := gradertest.LeaderFunc(func(req group.Request) group.Answer {
			if crashesOn(req) {
				return group.Answer{Fault: &group.Fault{Kind: group.Exited}}
			}
			return numeric.answer(req)
		})
		if got := strings.Join(diagnose(t, program, group.Assign), " "); got != want {
			t.Errorf("named %q, want %q", got, want)
		}
	}
}

// Beside other mistakes, one assignment across topics is known only by its family.
func TestMistakesOfTheLessonAtOnce(t *testing.T) {
	var knobs reference.Knobs
	for _, id := range []string{"numeric-member-order", "position-carried-over", "empty-members-dropped"} {
		knobs = merged(knobs, Named(id).Variants[0])
	}

	want := []string{"numeric-member-order", topicsNotIndependent, "empty-members-dropped"}
	if got := diagnose(t, mutant(knobs), group.Assign); !slices.Equal(got, want) {
		t.Errorf("named %q, want %q", got, want)
	}
}

// A metamorphic test may miss a known mistake, but must not call it by the name of another.
func TestMetamorphicTestsAccuseOfNothingElse(t *testing.T) {
	// These are true descriptions of what the mistake leads to.
	effects := map[string][]string{
		"global-assignment":    {"unsubscribed-topic"},
		"unsigned-lengths":     {"null-user-data-refused"},
		"one-topic-per-member": {topicsNotIndependent},
	}

	for _, m := range Catalogue() {
		for _, knobs := range m.Variants {
			for _, e := range metamorphicTestsFor(m.Ops[0]) {
				isTrue := m.is(e.id) || slices.Contains(effects[m.ID], e.id)
				if shown, _ := e.run(t.Context(), mutant(knobs), m.Ops[0]); shown != nil && !isTrue {
					t.Errorf("%s is called %s", m.ID, e.id)
				}
			}
		}
	}
}
