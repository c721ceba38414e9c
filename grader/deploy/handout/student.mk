# The targets for students. The Makefile that includes this file defines HELP, and the
# targets build and build-lab, which see to it that the two programs are there.

define STUDENT_HELP
Students
  make new        choose a language: LANGUAGE=python, javascript, java or go
  make watch      grade your program whenever you save it
  make grade      grade it once; SUBMISSION=DIR grades another one
  make hint       show your code on the failing case, and work out the answer
  make report     open the report in a browser
  make submit     write the zip file to hand in, and grade it as in class
  make example    check your own tests in examples.feature
  make live       watch your assignor lead a group of real consumers
  make lab        open the rebalance lab in a browser
endef

export SUBMISSION
ARGS ?=

# $(call quoted,NAME) is the variable NAME as one argument. A Unix shell reads it from
# the environment, so it can hold any character. Windows may have no such shell.
ifeq ($(OS),Windows_NT)
exe = .exe
quoted = "$($(1))"
else
quoted = "$$$(1)"
endif

grader = .bin/grader$(exe)
lab = .bin/lab$(exe)

# Without a folder, the programs find the student's own. With --make, they suggest make commands.
arguments = --make $(ARGS) $(if $(SUBMISSION),$(call quoted,SUBMISSION))

# Exit code 1 is the student's mistake, which the grader has already explained. Only a Unix
# shell can keep make from adding its own error.
explained = $(if $(exe),,|| [ $$? = 1 ])

.PHONY: grade watch hint report example submit new steps mistakes help
.PHONY: live lab member cluster describe offsets delete-group

grade watch hint report: build
	@"$(grader)" $@ $(arguments)

example submit: build
	@"$(grader)" $@ $(arguments) $(explained)

new: build
	@"$(grader)" new --make $(ARGS) "$(LANGUAGE)"

steps mistakes: build
	@"$(grader)" $@ --make $(ARGS)

help:
	@$(info $(HELP))exit 0

live: build-lab
	@"$(lab)" live $(arguments)

lab: build-lab
	@"$(lab)" page $(arguments)

member: build-lab
	@"$(lab)" member --make $(ARGS) $(ID)

cluster describe offsets delete-group: build-lab
	@"$(lab)" $@ --make $(ARGS)
