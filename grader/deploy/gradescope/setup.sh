#!/usr/bin/env bash
# Sets up the image of a Gradescope autograder, once, as root. It installs
# Muster, bubblewrap, and the languages of the starters.
#
# Before    Put the package for linux-amd64 into grader/deploy/packages; see the README there.
#           Run muster check, and repair what it refuses.
# Make      the zip file in the course's folder. It has a copy of the course, so make and upload it again
#           after every edit. The first command matters: zip would keep a rule that you have deleted.
#   rm -f gradescope.zip
#   package=grader/deploy/packages/muster-$(sed -n 's/^version=//p' grader/deploy/package.sh)
#   zip -q --must-match gradescope.zip "$package-linux-amd64.tar.gz" "$package.sha256" &&
#   zip -qj gradescope.zip grader/deploy/gradescope/setup.sh grader/deploy/gradescope/run_autograder &&
#   zip -q gradescope.zip LICENSE starter/*.md grader/deploy/package.sh grader/deploy/handout/.install-runtimes.sh &&
#   zip -qr gradescope.zip features golden -i '*.feature*' '*/level.md' '*.bin' '*.golden'
# Upload    it, and choose the newest Ubuntu, 6 GB of memory and a timeout of 40 minutes. Gradescope gives
#           0 points past either limit: one process of a program may fill 2 GiB, and a slow
#           program takes more than ten minutes. Give the assignment the points that
#           muster check prints last: 100, unless you changed them.
set -euo pipefail

# Only tests change these two folders.
AUTOGRADER=${AUTOGRADER:-/autograder}
RUNTIMES=${RUNTIMES:-/opt/runtimes}

GO_VERSION=1.27.3
GO_SHA256=65efbc80fdc1fa2cd2631cad5b481777a68e8725f34e89f50fc6ac714e379b40 # See linux-amd64 at go.dev/dl.

# Submissions run as another user, and must not read the course or the seed.
cd "$AUTOGRADER/source"
chmod 700 .
sh grader/deploy/package.sh install muster

if ! hash bwrap curl; then
	apt-get update -q
	apt-get install -q -y --no-install-recommends bubblewrap ca-certificates curl
fi
sh grader/deploy/handout/.install-runtimes.sh "$RUNTIMES"

# The Go in Ubuntu's packages is too old.
export PATH=$RUNTIMES/bin:/usr/local/go/bin:$PATH
if ! command -v go; then
	curl -fsSL -o /tmp/go.tar.gz "https://go.dev/dl/go$GO_VERSION.linux-amd64.tar.gz"
	echo "$GO_SHA256  /tmp/go.tar.gz" | sha256sum --check
	tar -C /usr/local -xzf /tmp/go.tar.gz
	rm /tmp/go.tar.gz
fi

export GOCACHE=$AUTOGRADER/source/go-build
rm -rf no-hidden-rules starters

# grade_starter LANGUAGE FLAG...: succeeds if that starter builds and runs. It need not pass any test.
grade_starter() {
	local result=starters/$1.json
	rm -f "$result"
	muster/muster grade --features features --untrusted "${@:2}" --quiet --json "$result" "starters/$1" || true
	grep -qsE '^  "verdict": "(fail|pass)"' "$result"
}

# If the image cannot grade a language, it fails here and not at the first submission. This
# also compiles Go's standard library.
for language in go python javascript java; do
	muster/muster new --out "starters/$language" "$language" > /dev/null
	if ! grade_starter "$language" --unsafe; then
		echo "This machine cannot grade the starter for $language. Repair what is named above." >&2
		exit 2
	fi
done

# In the portable sandbox, a program could send the hidden requests over the network.
if ! grep -q '"hidden": true' starters/go.json; then
	touch no-hidden-rules
elif ! grade_starter go; then
	echo "This machine cannot keep hidden rules secret. Make the autograder from a copy of the course without" \
		"them and their fixtures, and compute the final scores from the export, with muster class." >&2
	exit 2
fi

# Everybody who is graded with this image gets the same random tests.
od -An -N8 -tu8 /dev/urandom | tr -d ' ' > seed.txt
