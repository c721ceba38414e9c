// This program reads the objects in some files with the types of Kubernetes itself, and fails if an
// object has a field that its type does not have.
package main

import (
	"bytes"
	"cmp"
	"log"
	"os"

	batch "k8s.io/api/batch/v1"
	core "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"
)

func main() {
	for _, file := range os.Args[1:] {
		text, err := os.ReadFile(file)
		if err != nil {
			log.Fatal(err)
		}

		for document := range bytes.SplitSeq(text, []byte("\n---\n")) {
			var head struct{ Kind string }
			err := yaml.Unmarshal(document, &head)

			object := map[string]any{
				"Job": &batch.Job{}, "Pod": &core.Pod{}, "PersistentVolumeClaim": &core.PersistentVolumeClaim{},
			}[head.Kind]
			if err := cmp.Or(err, yaml.UnmarshalStrict(document, object)); err != nil || object == nil {
				log.Fatalf("%s: kind %q: %v", file, head.Kind, err)
			}
		}
	}
}
