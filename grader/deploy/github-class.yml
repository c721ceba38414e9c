# Grades a class on GitHub, on several machines at once. Each machine grades a
# part, and the last job joins the results. Start it by hand, under Actions.
#
# Copy to   .github/workflows/class.yml in a private repository of yours that
#           has the platform's export, or a folder for each student (delete .git
#           in clones, or Git commits them empty). Keep it private: the results
#           contain names and the seed.
# Change    the values below env; part, for more or fewer machines.
# Secrets   MUSTER_SEED: a number of up to 19 digits that students do not know.
#           MUSTER_TOKEN: a token that can read MUSTER_REPO, if it is private.
#
# Download the artifact "results", and begin with class.html.
# The results do not remember earlier runs, so a regrade keeps every score that
# the gradebook has. To replace them all, your own too, add --overwrite to merge.
# A part fails if you have to repair something, such as a missing runtime. The
# results are joined all the same, unless a part is missing or unfinished.
name: class
on: workflow_dispatch
permissions:
  contents: read
env:
  MUSTER_REPO: OWNER/muster # your copy of Muster
  MUSTER_REF: COMMIT # the commit to grade with
  SUBMISSIONS: submissions.zip # the export, or a folder
  GRADEBOOK: "" # a CSV file to fill in, if you have one
jobs:
  grade:
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2, 3, 4, 5]
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          repository: ${{ env.MUSTER_REPO }}
          ref: ${{ env.MUSTER_REF }}
          token: ${{ secrets.MUSTER_TOKEN || github.token }}
          path: .muster
          persist-credentials: false
      - uses: actions/setup-go@7a3fe6cf4cb3a834922a1244abfce67bcef6a0c5 # v6.2.0
        with:
          go-version: 1.26.8
          cache-dependency-path: .muster/go.sum
      - run: CGO_ENABLED=0 go build -trimpath -buildvcs=false -o .bin/grader ./grader
        working-directory: .muster
      # Ubuntu does not allow user namespaces for ordinary users, which the full
      # sandbox needs. The restricted sandbox works.
      - run: >-
          .bin/grader class --shard "$SHARD" --sandbox restricted
          --out ../results "../$SUBMISSIONS"
        working-directory: .muster
        env:
          SHARD: ${{ matrix.part }}/${{ strategy.job-total }}
          MUSTER_SEED: ${{ secrets.MUSTER_SEED }}
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        if: ${{ !cancelled() }}
        with:
          name: part-${{ matrix.part }}
          path: results
          include-hidden-files: true
          overwrite: true # when a part runs again
  merge:
    needs: grade
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          repository: ${{ env.MUSTER_REPO }}
          ref: ${{ env.MUSTER_REF }}
          token: ${{ secrets.MUSTER_TOKEN || github.token }}
          path: .muster
          persist-credentials: false
      - uses: actions/setup-go@7a3fe6cf4cb3a834922a1244abfce67bcef6a0c5 # v6.2.0
        with:
          go-version: 1.26.8
          cache-dependency-path: .muster/go.sum
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        with:
          pattern: part-*
          path: parts
      - run: CGO_ENABLED=0 go build -trimpath -buildvcs=false -o .bin/grader ./grader
        working-directory: .muster
      - run: .muster/.bin/grader merge --gradebook "$GRADEBOOK" parts/*
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        if: ${{ !cancelled() }}
        with:
          name: results
          path: results
          overwrite: true
