package submission

import (
	"maps"
	"testing"
)

// The starters mention instance ids in their comments, which is no attempt at static members.
func TestReadsInstanceID(t *testing.T) {
	for l, attempt := range map[Language]string{
		Go:         "isStatic := m.InstanceID != nil",
		Python:     "is_static = m.instance_id is not None",
		JavaScript: "const { id, instanceId } = m;",
		Java:       "members.sort(Comparator.comparing(Member::instanceId));",
	} {
		files := maps.Clone(l.Starter())
		delete(files, l.MainFile())
		if l.ReadsInstanceID(files) {
			t.Errorf("the starter of %v reads instance ids", l)
		}
		if !l.ReadsInstanceID(Files{"attempt": []byte(attempt)}) {
			t.Errorf("%s reads no instance id", attempt)
		}
	}
}

// A main file of the student's own reads the field under its name in the request.
func TestReadsGroupInstanceID(t *testing.T) {
	for _, code := range []string{`m.groupInstanceId`, `m["groupInstanceId"]`, `m.get('groupInstanceId')`} {
		if !Python.ReadsInstanceID(Files{"main.py": []byte(code)}) {
			t.Errorf("%s reads no instance id", code)
		}
	}
}
