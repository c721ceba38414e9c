# Grades the program in a student's repository on GitHub after every push.
#
# Copy to   .github/workflows/grade.yml in the student's repository, or in the
#           template of the students' repositories. For GitHub Classroom, call it
#           .github/workflows/classroom.yml in the template: Classroom then shows
#           for each student whether the run passed.
# Change    MUSTER_REPO and MUSTER_REF, and SUBMISSION if the folder is another.
# Secrets   MUSTER_SEED: a number that students do not know, from which the extra
#           questions are drawn. Without it they follow from the program's files.
#           MUSTER_TOKEN: a token that can read MUSTER_REPO, if it is private.
#
# Use it for feedback, not for marks: whoever can push here can change this file
# and read its secrets. For marks, use github-class.yml. Other people may be able
# to read the log, so it shows mistakes, but no questions and no answers.
#
# To grade pull requests from forks, add pull_request below; they get no secrets.
# Never add pull_request_target: it would give them all secrets.
name: grade
on: [push, workflow_dispatch]
permissions:
  contents: read
env:
  MUSTER_REPO: OWNER/muster # your copy of Muster; without solution/ if students can read it
  MUSTER_REF: COMMIT # the commit to grade with
  SUBMISSION: starter # the folder of the program
jobs:
  grade:
    if: github.actor != 'github-classroom[bot]' # it only creates the repository
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          repository: ${{ env.MUSTER_REPO }}
          ref: ${{ env.MUSTER_REF }}
          token: ${{ secrets.MUSTER_TOKEN || github.token }}
          path: .muster # hidden folders are not part of a submission
          persist-credentials: false
      - uses: actions/setup-go@7a3fe6cf4cb3a834922a1244abfce67bcef6a0c5 # v6.2.0
        with:
          go-version: 1.26.8
          cache-dependency-path: .muster/go.sum
      - run: go build -C .muster -buildvcs=false -o .bin/grader ./grader
      # Ubuntu does not allow user namespaces for ordinary users, which the full
      # sandbox needs. The restricted sandbox works.
      - run: >-
          .muster/.bin/grader grade --sandbox restricted --disclose mistakes
          --seed "${MUSTER_SEED:-0}" "$SUBMISSION"
        env:
          MUSTER_SEED: ${{ secrets.MUSTER_SEED }}
