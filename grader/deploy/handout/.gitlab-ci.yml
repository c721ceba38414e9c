# Grades the program after every push. This is feedback, not a score: whoever can push
# here can change the scenarios and this file. Other people may be able to read the log,
# so it shows mistakes, but no inputs and no answers.
grade:
  image: golang:1.26.8-bookworm
  timeout: 15 minutes
  script:
    # For Java or JavaScript, first install default-jdk-headless or nodejs with apt-get.
    # This grades the whole repository, as your instructor does if you hand that in.
    - make grade SUBMISSION=. ARGS="--disclose mistakes --junit junit.xml"
  artifacts:
    when: always
    reports:
      junit: junit.xml
