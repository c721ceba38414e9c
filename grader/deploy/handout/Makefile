# SUBMISSION is the folder of your program, and ARGS are further flags.
export SUBMISSION ?= starter
ARGS ?=

ifeq ($(OS),Windows_NT)
system = windows-amd64.exe
else
system := $(shell uname -sm | tr 'A-Z ' 'a-z-' | sed 's/x86_64/amd64/; s/aarch64/arm64/')
endif
grader = bin/grader-$(system)
lab = bin/lab-$(system)

.PHONY: watch grade example steps live lab cluster member describe offsets delete-group mistakes
watch: ; @$(grader) watch --make $(ARGS) "$$SUBMISSION"
grade: ; @$(grader) grade --make --html report.html $(ARGS) "$$SUBMISSION"
example: ; @$(grader) example "$$SUBMISSION/examples.feature" || [ $$? = 1 ] # 1 is a wrong example
steps: ; @$(grader) steps
live: ; @$(lab) live $(ARGS) "$$SUBMISSION"
lab: ; @$(lab) page $(ARGS) "$$SUBMISSION"
cluster: ; @$(lab) cluster $(ARGS)
member: ; @$(lab) member $(ARGS) $(ID)
describe offsets delete-group: ; @$(lab) $@ $(ARGS)
mistakes: ; @$(grader) mistakes $(ARGS)
