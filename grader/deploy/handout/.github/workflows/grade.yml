# Grades the best starter folder after every push, and shows what to do next. This is feedback, not a
# score: whoever can push here can change the scenarios and this file.
name: grade
on: [push, workflow_dispatch]
permissions:
  contents: read
jobs:
  grade:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5 # v7.1.0
        with:
          go-version: "1.27"
          cache: false
      # The grader annotates each compile error, and the problem matcher of setup-go would do so again.
      - name: Remove the problem matcher for Go
        run: echo "::remove-matcher owner=go::"
      - name: Install Python, Node and a JDK
        run: |
          sh .install-runtimes.sh "$RUNNER_TOOL_CACHE/runtimes"
          echo "$RUNNER_TOOL_CACHE/runtimes/bin" >> "$GITHUB_PATH"
      # This grades the best starter folder. For a program with files elsewhere, set the
      # repository's variable SUBMISSION to a dot.
      - run: make grade ARGS=--best
        env:
          SUBMISSION: ${{ vars.SUBMISSION }}
