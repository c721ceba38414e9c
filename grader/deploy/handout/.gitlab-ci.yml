# Grades the program after every push. Other people may be able to read the log, so
# it shows mistakes, but no questions and no answers.
grade:
  image: golang:1.26.8-bookworm
  timeout: 15 minutes
  variables:
    SUBMISSION: starter # the folder of the program
  before_script:
    - chmod +x bin/* # Git on Windows does not record that a file is a program
  script:
    - bin/grader-linux-amd64 grade --disclose mistakes --junit junit.xml "$SUBMISSION"
  artifacts:
    when: always
    reports:
      junit: junit.xml
