version: "2"

run:
  build-tags: [nightly, slow]
  allow-parallel-runners: true

linters:
  default: none
  enable: [errcheck, govet, ineffassign, lll, revive, staticcheck, unconvert, unused]
  exclusions:
    generated: disable # The starter's main.go has the stamp of generated code, but is written here.
    presets: [std-error-handling] # Closing, removing and printing may go unchecked.
    rules:
      - path: _test\.go
        linters: [errcheck]
      - path: ^(starter|solution)/ # revive does not see the package comment in a file with the stamp.
        text: should have a package comment
      - text: unknown `embed` tag option # staticcheck knows only the tags of encoding/json.
        linters: [staticcheck]
  settings:
    errcheck:
      exclude-functions: # These only print, or write to memory.
        - io.WriteString
        - muster/grader/internal/text.WriteLine
        - muster/grader/internal/text.WriteParagraphs
        - muster/grader/internal/text.WriteTable
        - (*encoding/json/jsontext.Encoder).WriteToken
    lll:
      line-length: 120
      tab-width: 4
    revive:
      rules:
        - name: exported
        - name: package-comments
        - name: indent-error-flow
    staticcheck:
      checks: [all, -QF*]

formatters:
  enable: [goimports]
  settings:
    goimports:
      local-prefixes: [muster]

issues:
  max-issues-per-linter: 0
  max-same-issues: 0
