define HELP
$(STUDENT_HELP)

The first command installs the grader and the lab; make programs does it again.
Pass flags with ARGS, for example: make grade ARGS=--help
endef

include student.mk
include programs.mk
export FROM

# This file sets installed to the name of the archive that was unpacked last.
-include .bin/installed.mk

ifeq ($(OS),Windows_NT)
system = windows-amd64
verify = certutil -hashfile $(file) SHA256 | findstr $(firstword $(shell findstr $(archive) programs.sha256))
usable := $(wildcard $(grader))
else
system := $(shell uname -sm | tr 'A-Z ' 'a-z-' | sed 's/x86_64/amd64/; s/aarch64/arm64/')
sha256 = $(if $(findstring darwin,$(system)),shasum -a 256,sha256sum)
verify = grep -qx "$$($(sha256) < $(file) | cut -c 1-64)  $(archive)" programs.sha256
usable := $(shell test -x $(grader) && test -x $(lab) && echo yes)
endif

archive = muster-$(BUILD)-$(system).tar.gz
url = $(filter http://% https://%,$(FROM))
file = $(if $(url),.bin/download.tar.gz,$(call quoted,FROM)/$(archive))

# $(call fail,SENTENCE) works in every shell if the sentence has no special characters.
fail = (echo $(1)&& exit 1) >&2

missing = Get $(archive) from your instructor.&& \
	echo Put it in this folder and run: make programs FROM=.
different = $(archive) does not match programs.sha256.&& \
	echo It is damaged. Get a new copy of the handout or ask your instructor.

.PHONY: programs build build-lab

# The programs are installed if they are missing, or if an update of the handout has new ones.
build build-lab: $(if $(and $(usable),$(filter $(archive),$(installed))),,programs)

# FROM is the address or the folder of the archive.
programs:
	@echo Installing the grader and the lab in .bin >&2
ifneq ($(url),)
	@curl --fail --location --progress-bar --create-dirs --output $(file) "$(url)/$(archive)" || $(call fail,$(missing))
else ifneq ($(OS),Windows_NT)
	@test -f $(file) || $(call fail,$(missing))
endif
	@$(verify) || $(call fail,$(different))
	@tar -xzf - < $(file)
	@echo installed = $(archive) > .bin/installed.mk
