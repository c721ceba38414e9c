define HELP
First of all
  make programs   install the grader and the lab in .bin/

$(STUDENT_HELP)

Pass flags with ARGS, for example: make grade ARGS=--help
endef

include student.mk
include programs.mk
export FROM

ifeq ($(OS),Windows_NT)
system = windows-amd64
verify = certutil -hashfile $(file) SHA256 | findstr $(firstword $(shell findstr $(archive) programs.sha256))
else
system := $(shell uname -sm | tr 'A-Z ' 'a-z-' | sed 's/x86_64/amd64/; s/aarch64/arm64/')
sha256 = $(if $(findstring darwin,$(system)),shasum -a 256,sha256sum)
verify = grep -qx "$$($(sha256) < $(file) | cut -c 1-64)  $(archive)" programs.sha256
endif

archive = muster-$(system).tar.gz
url = $(filter http://% https://%,$(FROM))
file = $(if $(url),.bin,$(call quoted,FROM))/$(archive)

# $(call fail,SENTENCE) works in every shell if the sentence has no special characters.
fail = (echo $(1)&& exit 1) >&2

missing = Get $(archive) from your instructor and put it in this folder.&& \
	echo Then run: make programs FROM=.
different = $(archive) does not match programs.sha256.&& \
	echo Get the newest handout and archive. Then run make programs again.

.PHONY: programs build build-lab

# FROM is the address or the folder of the archive.
programs:
ifneq ($(url),)
	@curl --fail --location --progress-bar --create-dirs --output $(file) "$(url)/$(archive)" || $(call fail,$(archive) cannot be downloaded. Ask your instructor for it.)
endif
ifneq ($(OS),Windows_NT)
	@test -f $(file) || $(call fail,$(missing))
endif
	@$(verify) || $(call fail,$(different))
	@tar -xzf - < $(file)
	@"$(grader)" --version
	@echo The programs are ready. Next: make watch

build: program = $(grader)
build-lab: program = $(lab)
build build-lab:
	@$(if $(wildcard $(program)),,$(call fail,$(program) is missing. To get it run: make programs))
ifneq ($(OS),Windows_NT)
	@test -x $(program) || $(call fail,$(program) is not executable. To fix that run: chmod +x $(grader) $(lab))
endif
