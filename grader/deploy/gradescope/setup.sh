#!/usr/bin/env bash
# Sets up the image of a Gradescope autograder, once, as root. It installs
# bubblewrap, the languages of the starters, and the grader.
#
# Copy to   the root of a zip file, next to run_autograder, with Muster in muster/.
#           In the root folder of Muster, this command creates it:
#   git archive -o gradescope.zip --add-file=grader/deploy/gradescope/setup.sh --add-file=grader/deploy/gradescope/run_autograder --prefix=muster/ HEAD
# Change    nothing, but commit your scenarios first. Upload the zip file, and choose
#           the newest Ubuntu, 6 GB of memory and a timeout of 40 minutes. Gradescope gives
#           0 points past either limit: one process of a program may fill 2 GiB, and a slow
#           program takes more than ten minutes. Give the assignment the points that
#           make check prints last: 100, unless you changed them.
set -euo pipefail

# Only tests change these two folders.
AUTOGRADER=${AUTOGRADER:-/autograder}
RUNTIMES=${RUNTIMES:-/opt/runtimes}

GO_VERSION=1.27.3
GO_SHA256=65efbc80fdc1fa2cd2631cad5b481777a68e8725f34e89f50fc6ac714e379b40 # See linux-amd64 at go.dev/dl.

if ! hash bwrap curl; then
	apt-get update -q
	apt-get install -q -y --no-install-recommends bubblewrap ca-certificates curl
fi
sh "$AUTOGRADER/source/muster/grader/deploy/handout/.install-runtimes.sh" "$RUNTIMES"

# The Go in Ubuntu's packages is too old.
export PATH=$RUNTIMES/bin:/usr/local/go/bin:$PATH
if ! command -v go; then
	curl -fsSL -o /tmp/go.tar.gz "https://go.dev/dl/go$GO_VERSION.linux-amd64.tar.gz"
	echo "$GO_SHA256  /tmp/go.tar.gz" | sha256sum --check
	tar -C /usr/local -xzf /tmp/go.tar.gz
	rm /tmp/go.tar.gz
fi

cd "$AUTOGRADER/source/muster"
export GOCACHE=$AUTOGRADER/source/go-build
go build -buildvcs=false -o .bin/grader ./grader
# If the image cannot grade, it fails here and not at the first submission. This
# also compiles the standard library.
.bin/grader grade --quiet --json .bin/solution.json solution

# In the portable sandbox, a program could send the hidden requests over the network.
rm -f "$AUTOGRADER/source/no-hidden-rules"
if ! grep -q '"hidden": true' .bin/solution.json; then
	touch "$AUTOGRADER/source/no-hidden-rules"
elif ! .bin/grader grade --quiet --untrusted solution; then
	echo "This machine cannot keep hidden rules secret. Make the autograder from a branch without them" \
		"and their fixtures, and compute the final scores from the export, with grader class." >&2
	exit 1
fi

# Submissions run as another user and must not read the solution or the seed.
chmod 700 "$AUTOGRADER/source"

# Everybody who is graded with this image gets the same random tests.
od -An -N8 -tu8 /dev/urandom | tr -d ' ' > "$AUTOGRADER/source/seed.txt"
