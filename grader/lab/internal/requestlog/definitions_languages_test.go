//go:build nightly

package requestlog

import (
	"archive/zip"
	"encoding/json"
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// kafkaClients is the version of the Java client whose jar has Kafka's message
// definitions.
const kafkaClients = "4.4.0"

// definition is a message definition of Kafka, or a field of one.
type definition struct {
	Key      int16        `json:"apiKey"`
	Valid    string       `json:"validVersions"`
	Name     string       `json:"name"`
	Type     string       `json:"type"`
	Versions string       `json:"versions"`
	Nullable string       `json:"nullableVersions"`
	Fields   []definition `json:"fields"`
}

// The table agrees with Kafka's message definitions, in all versions.
func TestDefinitions(t *testing.T) {
	if _, err := exec.LookPath("mvn"); err != nil {
		t.Skipf("Kafka's message definitions are downloaded with Maven: %v", err)
	}

	dir := t.TempDir()
	artifact := "-Dartifact=org.apache.kafka:kafka-clients:" + kafkaClients
	download := exec.Command("mvn", "-q", "dependency:copy", artifact, "-DoutputDirectory="+dir)
	if out, err := download.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}

	jar, err := zip.OpenReader(filepath.Join(dir, "kafka-clients-"+kafkaClients+".jar"))
	if err != nil {
		t.Fatal(err)
	}
	defer jar.Close()

	for key, a := range apis {
		for kind, fields := range map[string][]field{"Request": a.request, "Response": a.response} {
			d := readDefinition(t, &jar.Reader, a.name, kind)
			if kind == "Request" && d.Key != key {
				t.Errorf("the key of %s is %d, not %d", a.name, d.Key, key)
			}

			valid := versionsOf(d.Valid)
			for v := valid.first; v <= valid.last; v++ {
				if diff := cmp.Diff(definedFields(d.Fields, v), tableFields(fields, v)); diff != "" {
					t.Errorf("%s %s version %d (-want +got):\n%s", a.name, kind, v, diff)
				}
			}
		}
	}
}

// readDefinition reads a definition from the jar. It is JSON with comments.
func readDefinition(t *testing.T, jar *zip.Reader, api, kind string) definition {
	t.Helper()
	name := ""
	for word := range strings.SplitSeq(api, "_") {
		name += word[:1] + strings.ToLower(word[1:])
	}

	f, err := jar.Open("common/message/" + name + kind + ".json")
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	text, err := io.ReadAll(f)
	if err != nil {
		t.Fatal(err)
	}

	text = regexp.MustCompile(`(?m)^\s*//.*$`).ReplaceAll(text, nil)
	var d struct {
		definition
		Common []definition `json:"commonStructs"`
	}
	if err := json.Unmarshal(text, &d); err != nil {
		t.Fatal(err)
	}

	for i, f := range d.Fields {
		d.Fields[i] = f.resolve(d.Common)
	}
	return d.definition
}

// resolve returns d with the fields of the common structs that it refers to.
func (d definition) resolve(common []definition) definition {
	for _, c := range common {
		if strings.TrimPrefix(d.Type, "[]") == c.Name {
			d.Fields = slices.Clone(c.Fields)
		}
	}

	for i, f := range d.Fields {
		d.Fields[i] = f.resolve(common)
	}
	return d
}

// versionsOf returns a field that exists in these versions, which Kafka writes as "3",
// "2-4" or "3+".
func versionsOf(text string) field {
	if !strings.ContainsAny(text, "-+") {
		text += "-" + text
	}
	return parseFields("x:" + strings.Replace(text, "+", "-", 1))[0]
}

// definedFields lists the fields that a version has by Kafka's definitions.
func definedFields(fields []definition, version int16) []string {
	var out []string
	for _, f := range fields {
		if in := versionsOf(f.Versions); version < in.first || version > in.last {
			continue
		}

		nullable := ""
		if f.Nullable != "" { // the table does not say since which version
			nullable = "?"
		}
		name := strings.ToLower(f.Name[:1]) + f.Name[1:]
		out = append(out, fmt.Sprint(name, nullable, definedFields(f.Fields, version)))
	}
	return out
}

// tableFields lists the fields that a version has by the table.
func tableFields(fields []field, version int16) []string {
	var out []string
	for _, f := range fields {
		if version < f.first || version > f.last {
			continue
		}

		nullable := ""
		if f.nullable {
			nullable = "?"
		}
		out = append(out, fmt.Sprint(f.name, nullable, tableFields(f.fields, version)))
	}
	return out
}
