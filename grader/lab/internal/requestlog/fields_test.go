package requestlog

import (
	"reflect"
	"slices"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// The table has every field of kmsg's structs.
func TestFieldNames(t *testing.T) {
	var names []string
	for key, a := range apis {
		r := kmsg.RequestForKey(key)
		if r == nil || kmsg.NameForKey(key) == "" {
			t.Fatalf("there is no API with key %d", key)
		}

		names = append(names, a.name)
		compareFields(t, a.name+" request", reflect.TypeOf(r).Elem(), a.request)
		compareFields(t, a.name+" response", reflect.TypeOf(r.ResponseKind()).Elem(), a.response)
	}

	slices.Sort(names)
	want := []string{
		"CONSUMER_GROUP_HEARTBEAT", "FIND_COORDINATOR", "HEARTBEAT", "JOIN_GROUP",
		"LEAVE_GROUP", "OFFSET_COMMIT", "OFFSET_FETCH", "SYNC_GROUP",
	}
	if !slices.Equal(names, want) {
		t.Errorf("the table has %v, want %v", names, want)
	}
}

func compareFields(t *testing.T, where string, s reflect.Type, fields []field) {
	t.Helper()
	var want []reflect.StructField
	for f := range s.Fields() {
		if f.Name != "Version" && f.Name != "UnknownTags" {
			want = append(want, f)
		}
	}
	if len(want) != len(fields) {
		t.Fatalf("%s: the table has %d fields, %s has %d", where, len(fields), s, len(want))
	}

	for i, f := range fields {
		inner := want[i].Type
		for inner.Kind() == reflect.Slice || inner.Kind() == reflect.Pointer {
			inner = inner.Elem()
		}
		if (inner.Kind() == reflect.Struct) != (f.fields != nil) {
			t.Errorf("%s: %s has the type %s and, in the table, the fields %v", where, f.name, want[i].Type, f.fields)
		} else if f.fields != nil {
			compareFields(t, where+"."+f.name, inner, f.fields)
		}
	}
}
