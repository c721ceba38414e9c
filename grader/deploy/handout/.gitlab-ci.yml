# Grades the best starter folder after every push, and shows what to do next. This is feedback, not a
# score: whoever can push here can change the scenarios and this file.
grade:
  image: golang:1.27-bookworm
  timeout: 15 minutes
  variables:
    RUNTIMES: /opt/runtimes # Python, Node and a JDK are installed here.
  before_script:
    - sh .install-runtimes.sh "$RUNTIMES"
    - export PATH="$RUNTIMES/bin:$PATH"
  script:
    # This grades the best starter folder. For a program with files elsewhere, set the project's
    # CI/CD variable SUBMISSION to a dot.
    - make grade ARGS="--best --junit junit.xml"
  artifacts:
    when: always
    reports:
      junit: junit.xml
