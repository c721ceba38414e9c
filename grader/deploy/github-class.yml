# Grades a class in one job on GitHub. It needs no change.
#
# Before    Put the package for linux-amd64 into grader/deploy/packages; see the README there.
# Copy to   .github/workflows/class.yml in the course's folder, and push that to a private repository.
# Commit    the platform's export and your gradebook, or a folder such as clones/. Use git add --force,
#           since Git ignores them here. In each clone, first delete .git and programs/.
# Secret    MUSTER_SEED, if you want to choose the seed: a whole number, such as 4815162342.
# Run       it by hand, under Actions, and without the flag --out. Download the artifact "results".
#           It has the seed, and keeps no modes, so put it into a folder from mkdir -m 700 results, and unpack
#           it there. Begin with class.html.
#
# A job remembers no earlier run. So regrade on your own machine, with the downloaded folder as --out.
name: class
on:
  workflow_dispatch:
    inputs:
      submissions:
        description: The export, or a folder of submissions
        default: export.zip
      args:
        description: Flags of muster class, such as --gradebook grades.csv; add --confirm course if a run has asked
permissions:
  contents: read
jobs:
  class:
    runs-on: ubuntu-24.04
    steps:
      - name: Refuse a repository that is not private
        if: contains(fromJSON('["public", "internal"]'), github.event.repository.visibility)
        run: |
          echo "Students could read the results. Make this repository private, and run the job again."
          exit 2
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Install Muster
        run: |
          sh grader/deploy/package.sh install "$RUNNER_TEMP/muster"
          echo "$RUNNER_TEMP/muster" >> "$GITHUB_PATH"
      - uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5 # v7.1.0
        with:
          go-version: "1.27"
          cache: false # Go's build cache would keep the students' compiled programs.
      - name: Install Python, Node and a JDK
        run: |
          sh grader/deploy/handout/.install-runtimes.sh "$RUNNER_TOOL_CACHE/runtimes"
          echo "$RUNNER_TOOL_CACHE/runtimes/bin" >> "$GITHUB_PATH"
      - name: Grade the class
        # The shell reads the flags as it would on a terminal, with their quotes.
        run: eval "muster class $ARGS -- \"\$SUBMISSIONS\""
        env:
          SUBMISSIONS: ${{ inputs.submissions }}
          ARGS: ${{ inputs.args }}
          MUSTER_SEED: ${{ secrets.MUSTER_SEED }}
      # The job fails if somebody is not graded through the machine's fault. The other results stand.
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        if: ${{ !cancelled() }}
        with:
          name: results
          path: results
