package course

import (
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"
	"unicode/utf8"

	"muster/grader/internal/course/scenario"
	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/wire"
	"muster/grader/internal/text"
)

// ReadFixture returns the content of the named .bin file, or a diagnostic if that cannot be a test. shown is what
// the diagnostic calls the file.
func ReadFixture(golden fs.FS, name, shown string) ([]byte, *scenario.Diagnostic) {
	content, err := readAtMost(golden, name, scenario.MaxFileSize+1)
	if err != nil {
		return nil, &scenario.Diagnostic{File: shown, Problem: err.Error(), Advice: "make it readable, or delete it"}
	}
	return content, checkFixtureBytes(shown, content)
}

func readAtMost(files fs.FS, name string, size int64) ([]byte, error) {
	file, err := files.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return io.ReadAll(io.LimitReader(file, size))
}

// checkFixtureBytes returns a diagnostic if the content of a .bin file cannot be a test, and otherwise
// nil.
func checkFixtureBytes(file string, content []byte) *scenario.Diagnostic {
	const correctThem = "correct the bytes, or delete the file and any .golden file of its name"

	d := &scenario.Diagnostic{File: file}
	switch _, err := wire.ReadHead(content); {
	case len(content) > scenario.MaxFileSize:
		d.Problem = fmt.Sprintf("this file is larger than %d MiB, the limit for a fixture", scenario.MaxFileSize>>20)
		d.Advice = "save one smaller subscription in it, or delete the file and any .golden file of its name"
	case isText(content):
		d.Problem = "this file contains text, such as hex or base64, and not the bytes themselves"
		d.Advice = "convert hex with xxd -r -p, or base64 with base64 -d; features/README.md shows how"
	case err != nil:
		d.Problem = "these bytes are not a valid subscription"
		d.Advice = correctThem + ";\na fixture begins with its version, and reading this one ends like this:\n" +
			lastFields(content) + "  " + err.Error()
	case !generate.Specified(content):
		d.Problem = fmt.Sprintf("the topic's name at byte %d is not in UTF-8", firstInvalidName(content).Offset)
		d.Advice = correctThem
	default:
		return nil
	}
	return d
}

// isText reports whether a fixture contains text. Every real subscription has a zero byte, at least
// in its number of topics, and text has none.
func isText(content []byte) bool {
	if text.IsUTF16(content) {
		content = text.Decode(content)
	}
	return len(content) > 0 && utf8.Valid(content) && !slices.Contains(content, 0)
}

// lastFields returns a line for each of the last fields that can be read from invalid bytes. The cause
// is often among them: a name whose length is too large takes a byte of the next field, and only that
// field is invalid.
func lastFields(content []byte) string {
	const maxFields, maxValue = 3, 36 // With maxValue columns for its value, a field fits in a line.

	var lines strings.Builder
	fields := wire.Fields(content)
	for _, f := range fields[max(0, len(fields)-maxFields):] {
		fmt.Fprintf(&lines, "  %s at byte %d: %s\n", f.Path, f.Offset, text.TruncateMiddle(f.Value, maxValue))
	}
	return lines.String()
}

// firstInvalidName returns the first topic's name that is not in UTF-8. content must have one.
func firstInvalidName(content []byte) wire.Field {
	isInvalid := func(f wire.Field) bool { return !utf8.Valid(content[f.Offset:][:f.Length]) }
	names := wire.TopicNames(content)
	return names[slices.IndexFunc(names, isInvalid)]
}
