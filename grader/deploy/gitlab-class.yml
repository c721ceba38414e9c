# Grades a class on GitLab, on several machines at once. Each machine grades a
# part, and the last job joins the results. Start it by hand, with New pipeline.
#
# Copy to   .gitlab-ci.yml in a private project of yours that has a folder for
#           each submission in submissions/. The log and the results contain
#           names, so keep it private.
# Change    MUSTER_REPO and MUSTER_REF; parallel, for more or fewer machines.
#           If MUSTER_REPO is private, allow this project to read it with its job
#           token, and begin its address with
#           https://gitlab-ci-token:$CI_JOB_TOKEN@
# Variable  MUSTER_SEED, masked and hidden: a number that students do not know,
#           from which the extra questions are drawn. Without it they follow from
#           each program's files.
#
# The artifacts of "merge" have class.html, class.csv, class.json and a result for
# each submission. A part has a warning if a submission could not be graded; the
# other results are joined anyway.
workflow:
  rules:
    - if: $CI_PIPELINE_SOURCE == "web"
stages: [grade, merge]
variables:
  MUSTER_REPO: https://gitlab.com/OWNER/muster.git # your copy of Muster
  MUSTER_REF: COMMIT # the commit to grade with
  SUBMISSIONS: submissions # the folder of the submissions
default:
  image: golang:1.26.8-bookworm
  before_script:
    # With bubblewrap, runners that allow user namespaces have the full sandbox. The
    # restricted sandbox needs Linux 6.7 or newer.
    - apt-get update -q && apt-get install -q -y --no-install-recommends bubblewrap
    - git clone -q "$MUSTER_REPO" .muster && git -C .muster checkout -q "$MUSTER_REF"
    - cd .muster && go build -buildvcs=false -o .bin/grader ./grader
grade:
  stage: grade
  parallel: 5
  script:
    - >-
      .bin/grader class --shard "$CI_NODE_INDEX/$CI_NODE_TOTAL" --sandbox restricted
      --seed "${MUSTER_SEED:-0}" --out "../parts/$CI_NODE_INDEX" "../$SUBMISSIONS"
  allow_failure:
    exit_codes: 2
  artifacts:
    when: always
    access: developer
    paths: [parts]
merge:
  stage: merge
  script:
    - .bin/grader merge --out ../results ../parts/*
  allow_failure:
    exit_codes: 2
  artifacts:
    when: always
    access: developer
    paths: [results]
