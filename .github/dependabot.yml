# Dependabot opens one pull request a month for the Go modules, and one for the actions. It does not
# see the versions in grader/deploy or the copy of lit-html; grader/README.md lists those.
version: 2
updates:
  - package-ecosystem: gomod
    directory: /
    schedule:
      interval: monthly
    groups:
      modules:
        patterns: ["*"]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
