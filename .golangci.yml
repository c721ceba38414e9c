version: "2"

run:
  build-tags: [browser, chaos, diagnosis, flakiness, hostile, interop, kafka, languages, mutation, pictures, rehearsal, roundtrip, sandbox, slow]
  allow-parallel-runners: true

linters:
  default: none
  enable: [govet, ineffassign, lll, revive, staticcheck, unconvert, unused]
  settings:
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
