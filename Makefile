define HELP
Students
  make grade      grade starter/, or the folder in SUBMISSION=DIR
  make watch      grade again whenever you save a file
  make hint       work out the right answer to the case that make grade shows
  make trace      watch your Go code run on that case
  make new        begin in another language: LANGUAGE=python, javascript or java
  make example    check the examples that you wrote
  make steps      list the steps that an example can use
  make mistakes   list the mistakes that have a name
  make live       let your program lead a group of real consumers
  make lab        show such a group in the browser
  make cluster    start a cluster for experiments in several terminals
  make member     join its group: make member ID=A
  make describe   show who owns what in that group
  make offsets    find its commits in __consumer_offsets
  make delete-group   delete the group and its commits

Instructors
  make check      check that the scenarios, solution and starter fit together
  make handout    create what students receive: make handout OUT=../handout
  make class      grade a class: make class SUBMISSIONS=export.zip

Contributors (grader/README.md says what each one needs)
  make test       run the tests that need only Go
  make lint       check formatting and style
  make build      build .bin/grader; make build-lab builds .bin/lab
  make race       look for data races
  make sandbox    test every level of the sandbox
  make hostile    attack the sandbox
  make foreign    grade submissions in other languages
  make steady     grade right programs on a busy machine
  make slips      grade programs with one small slip
  make proof      recognise each mistake and each pair of them
  make kafka      compare the reference with Kafka's own classes
  make interop    lead groups of other Kafka clients
  make browser    test the pages in a browser
  make fuzz       feed random input to every parser
  make bench      measure speed

Pass flags with ARGS, for example: make grade ARGS=--help
endef

export SUBMISSION ?= starter
export SUBMISSIONS ?= submissions
ARGS ?=
GOTEST ?= go test
GOLANGCI_LINT ?= go run github.com/golangci/golangci-lint/v2/cmd/golangci-lint@v2.12.2

# With these set, tests would rewrite their golden files and pass.
unexport GOLDIE_UPDATE GOLDIE_CLEAN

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

# Students

.PHONY: grade help hint trace new watch example steps mistakes
.PHONY: live lab cluster member describe offsets delete-group

grade: build
	@"$(grader)" grade --make --html .bin/report.html $(ARGS) $(call quoted,SUBMISSION)

help:
	@$(info $(HELP))exit 0

hint trace: build
	@"$(grader)" $@ --make $(ARGS) $(call quoted,SUBMISSION)

new: build
	@"$(grader)" new --make $(ARGS) "$(LANGUAGE)"

watch: build
	@"$(grader)" watch --make --html .bin/report.html $(ARGS) $(call quoted,SUBMISSION)

# Exit code 1 is a wrong example, which the grader has already explained.
example: build
	@"$(grader)" example $(call quoted,SUBMISSION)/examples.feature || [ $$? = 1 ]

steps: build
	@"$(grader)" steps

mistakes: build
	@"$(grader)" mistakes $(ARGS)

live: build-lab
	@"$(lab)" live $(ARGS) $(call quoted,SUBMISSION)

lab: build-lab
	@"$(lab)" page $(ARGS) $(call quoted,SUBMISSION)

cluster: build-lab
	@"$(lab)" cluster $(ARGS)

member: build-lab
	@"$(lab)" member $(ARGS) $(ID)

describe offsets delete-group: build-lab
	@"$(lab)" $@ $(ARGS)

# Instructors

.PHONY: check handout class

check: build
	@"$(grader)" check $(ARGS)

handout:
	@.ci/handout "$$OUT"

class: build
	@"$(grader)" class $(ARGS) $(call quoted,SUBMISSIONS)

# Contributors

# Each of these targets runs the tests with the build tag of its name.
TAGGED = hostile foreign steady slips proof kafka interop browser

# The packages in which goroutines share data.
CONCURRENT = ./grader/internal/class ./grader/lab/...

.PHONY: test lint build build-lab race sandbox $(TAGGED) fuzz bench

# Many tests wait for programs, so more of them run at a time than there are processors.
test:
	$(GOTEST) -parallel 4 -timeout 30m ./...

lint:
	$(GOLANGCI_LINT) run

build:
	$(call compile,$(grader),./grader)

build-lab:
	$(call compile,$(lab),./grader/lab)

race:
	.ci/gotest -race $(CONCURRENT)

sandbox:
	.ci/gotest -tags sandbox ./grader/internal/student/sandbox
	.ci/gotest -run TestClosedRuntime ./grader/internal/student

$(TAGGED):
	.ci/tagged $@

fuzz:
	.ci/fuzz

bench:
	$(GOTEST) -run '^$$' -bench . -benchtime 3x ./...

# $(call compile,PROGRAM,PACKAGE). Asking git for a version would fail in a folder that
# belongs to another user.
define compile
$(if $(wildcard $(1)),,@echo Building the $(notdir $(2)). The first time this takes a minute or two. >&2)
@go build -buildvcs=false -o $(1) $(2)
endef
