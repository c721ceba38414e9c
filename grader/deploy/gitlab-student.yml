# Grades the program in a student's project on GitLab after every push.
#
# Copy to   .gitlab-ci.yml in the student's project, or in the project that the
#           students fork.
# Change    MUSTER_REPO and MUSTER_REF, and SUBMISSION if the folder is another.
#           If MUSTER_REPO is private, allow the students' projects to read it
#           with their job token, and begin its address with
#           https://gitlab-ci-token:$CI_JOB_TOKEN@
# Variable  MUSTER_SEED, masked and hidden: a number that students do not know,
#           from which the extra questions are drawn. Without it they follow from
#           the program's files.
#
# Use it for feedback, not for marks: whoever can push here can change this file
# and read its variables. For marks, use gitlab-class.yml. Other people may be
# able to read the log, so it shows mistakes, but no questions and no answers.
grade:
  image: golang:1.26.8-bookworm
  timeout: 15 minutes
  variables:
    MUSTER_REPO: https://gitlab.com/OWNER/muster.git # your copy of Muster; without solution/ if students can read it
    MUSTER_REF: COMMIT # the commit to grade with
    SUBMISSION: starter # the folder of the program
  before_script:
    # With bubblewrap, runners that allow user namespaces have the full sandbox. The
    # restricted sandbox needs Linux 6.7 or newer.
    - apt-get update -q && apt-get install -q -y --no-install-recommends bubblewrap
    - git clone -q "$MUSTER_REPO" .muster && git -C .muster checkout -q "$MUSTER_REF"
    - go build -C .muster -buildvcs=false -o .bin/grader ./grader
  script:
    - >-
      .muster/.bin/grader grade --sandbox restricted --disclose mistakes
      --seed "${MUSTER_SEED:-0}" --junit junit.xml "$SUBMISSION"
  artifacts:
    when: always
    reports:
      junit: junit.xml
