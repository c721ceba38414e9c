# These tests expect the course as it is shipped, so they run only in a repository whose variable
# MUSTER_UPSTREAM is true. course.yml checks an instructor's own course.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  linux:
    if: vars.MUSTER_UPSTREAM == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
      - uses: actions/setup-go@7a3fe6cf4cb3a834922a1244abfce67bcef6a0c5 # v6.2.0
        with:
          go-version: 1.27.3
      - name: Allow the user namespaces that the full sandbox needs
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run
        timeout-minutes: 30
      - run: .ci/nightly
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'

  two-commands:
    if: vars.MUSTER_UPSTREAM == 'true'
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
      - uses: actions/setup-go@7a3fe6cf4cb3a834922a1244abfce67bcef6a0c5 # v6.2.0
        with:
          go-version: 1.27.3
      - run: choco install make --no-progress
        if: runner.os == 'Windows'
      - run: make demo
      - run: make test
