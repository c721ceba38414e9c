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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5 # v7.1.0
        with:
          go-version: "1.27"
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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5 # v7.1.0
        with:
          go-version: "1.27"
      - run: choco install make --no-progress
        if: runner.os == 'Windows'
      - run: make demo
      - run: make test
