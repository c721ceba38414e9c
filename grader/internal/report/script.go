package report

import (
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"html/template"
)

// PlaceScript keeps the reader's place in any page, across a reload or a visit to another page.
//
//go:embed place.js
var PlaceScript template.JS

//go:embed follow.js
var followScript template.JS

//go:embed steps.js
var stepScript template.JS

// stepScriptHash names stepScript in a content security policy. Unlike a nonce, it is the same each time, so
// that the same results give the same pages.
func stepScriptHash() string {
	sum := sha256.Sum256([]byte(stepScript))
	return "sha256-" + base64.StdEncoding.EncodeToString(sum[:])
}
