define HELP
$(STUDENT_HELP)

Instructors (grader/docs/instructors.md)
  make check      validate the course, and print its rubric
  make handout    create the students' repository: OUT=../handout
  make class      grade a class: SUBMISSIONS=export.zip

Everybody (grader/README.md lists the targets for contributors)
  make demo       grade a short program that has three mistakes
  make test       test Muster itself
  make install    install muster and muster-lab: PREFIX=~/.local

Pass flags with ARGS, for example: make grade ARGS=--help
endef

export SUBMISSIONS ?= submissions
export OUT
GOTEST ?= go test
GOLANGCI_LINT ?= go run github.com/golangci/golangci-lint/v2/cmd/golangci-lint@v2.16.0

# Submissions and handouts are built so, too. Then Go compiles its library only once.
export GOFLAGS += -trimpath

# Nothing here needs C, and programs without it are linked and started faster.
export CGO_ENABLED ?= 0

# With these set, tests would rewrite their golden files and pass.
unexport GOLDIE_UPDATE GOLDIE_CLEAN

# The targets for students, which the handout has too.
include grader/deploy/handout/student.mk

.PHONY: demo

# The program is wrong on purpose, so its exit code is no error of make.
demo: build
	@"$(grader)" grade --make $(ARGS) grader/testdata/demo $(or $(explained),|| exit 0)

# Instructors

.PHONY: check golden handout class

check: build
	@"$(grader)" check --make $(ARGS)

golden:
	go test ./golden -update

handout: build
	@"$(grader)" handout --make --systems "$(SYSTEMS)" --url "$(URL)" $(ARGS) $(call quoted,OUT)

class: build
	@"$(grader)" class --make $(ARGS) $(call quoted,SUBMISSIONS)

# Installing

.PHONY: install uninstall dist clean

# The grader expands the ~, also on a system without $HOME.
PREFIX ?= $(if $(and $(SUDO_USER),$(filter root,$(USER))),/usr/local,~/.local)
prefix = $(PREFIX)
BINDIR ?= $(prefix)/bin
bindir = $(BINDIR)

# Only these targets export the folders: a make that another target starts has its own PREFIX.
install uninstall: export bindir := $(bindir)
install uninstall: export DESTDIR := $(DESTDIR)

install: $(grader) $(lab)
	@"$(grader)" install --destdir $(call quoted,DESTDIR) $(call quoted,bindir)

uninstall: $(grader)
	@"$(grader)" install --remove --destdir $(call quoted,DESTDIR) $(call quoted,bindir)

# These two targets build a program only if a file has changed, so that sudo make install needs no Go.
# A rule cannot name a file with a colon, such as those that Windows adds in WSL.
ifneq ($(filter install uninstall,$(MAKECMDGOALS)),)
below = $(foreach name,$(filter-out %/testdata,$(wildcard $(1)/*)),$(wildcard $(name)) $(call below,$(name)))
sources = go.mod go.sum $(foreach name,$(call below,grader),$(if $(findstring :,$(name)),,$(name)))

$(grader): $(sources)
	@$(MAKE) --no-print-directory build

$(lab): $(sources) | $(grader)
	@$(MAKE) --no-print-directory build-lab
endif

clean:
	$(RM) $(grader) $(lab) $(overlay) .bin/licences.embed

dist: build
	@"$(grader)" dist --systems "$(SYSTEMS)" $(call quoted,OUT)

# Contributors

.PHONY: test lint slow nightly bench build build-lab

# Many tests wait for programs, so more of them run at a time than there are processors,
# and those that wait longest begin. Vetting is a part of make lint. The lab is a part of
# the suite race, since its Kafka libraries take as long to compile as the whole grader.
# The tests collect garbage as rarely as the grader does.
test: export GOGC = 400
test: SUBMISSION = solution
test:
	$(GOTEST) -vet=off -p 4 -parallel 4 -timeout 30m ./grader/e2e/... ./grader/internal/... \
		./grader/languages ./grader/steps ./features ./golden ./solution

lint:
	$(GOLANGCI_LINT) run

slow:
	.ci/suite slow

# SUITE=hostile runs only that suite.
nightly:
	.ci/suite $(SUITE)

bench:
	$(GOTEST) -run '^$$' -bench . -benchtime 3x ./...

# The go command then takes a fifth less time to see that a program is up to date.
build build-lab: export GOGC ?= 400

build:
	$(call compile,$(grader),./grader)

# The lab carries the licences of both programs, which a handout needs.
overlay = .bin/overlay.json

# The lab suggests commands of the grader, so that is built too.
build-lab: build $(overlay)
	$(call compile,$(lab),./grader/lab,-overlay=$(overlay))

$(overlay): go.mod go.sum LICENSE grader/internal/cli/self.go grader/internal/handout/licences.go | build
	@echo Collecting the licences. The first time this takes a minute or two. >&2
	@"$(grader)" prepare-lab .bin

# Where git cannot name the commit, it prints an error of several words or nothing. The go command
# would fail instead, as in a folder that belongs to another user, so it does not ask git itself.
oneWord = $(if $(word 2,$(1)),,$(1))
commit = $(if $(wildcard .git),$(call oneWord,$(shell git rev-parse HEAD 2>&1 || exit 0)))

# $(call compile,PROGRAM,PACKAGE,FLAGS) builds one of the two programs.
define compile
$(if $(wildcard $(1)),,@echo Building the $(notdir $(2)). The first time this takes a minute or two. >&2)
@go build -buildvcs=false -ldflags=-X=muster/grader/internal/cli.commit=$(commit) $(3) -o $(1) $(2)
endef
