#!/bin/sh
# Installs Python, Node and a JDK on a Linux machine that grades: sh .install-runtimes.sh FOLDER
# Afterwards, put FOLDER/bin first on the PATH. Students do not need this file at home.
# FOLDER must be new or empty, or come from this script.
#
# The packages of Linux distributions are often years older than a student's own Python or Node, and
# refuse programs that work at home. So these come from conda-forge, through micromamba.
set -eu

# Raise these versions before each course. Java is compiled as Java 25 with every later JDK too.
runtimes="python=3.15 nodejs=26 openjdk=25"

folder=$1
mark=$folder/.installed-by-muster
if [ -e "$folder" ] && [ ! -e "$mark" ] && [ -n "$(ls -A "$folder")" ]; then
	echo "$folder is not from this script, which would replace it. Name a new folder." >&2
	exit 2
fi

work=$(mktemp -d)
trap 'rm -rf "$work"; [ ! -d "$folder" ] || touch "$mark"' EXIT

if ! command -v micromamba >/dev/null; then
	case $(uname -m) in
	aarch64) system=linux-aarch64 sum=9f93b974adcb4d166996af969b6cd371287d1a3e52733704727884d9b74cb7a7 ;;
	*) system=linux-64 sum=366cd9cd8be14df1ab8ed50352a82111082a36686b2d389fdb79a92c3fafb3e3 ;;
	esac
	curl -fsSL --retry 3 -o "$work/micromamba" \
		"https://github.com/mamba-org/micromamba-releases/releases/download/2.9.0-0/micromamba-$system"
	echo "$sum  $work/micromamba" | sha256sum --check --quiet
	chmod +x "$work/micromamba"
	PATH=$work:$PATH
fi

# shellcheck disable=SC2086 # The variable is a list of words.
micromamba create --quiet --yes --root-prefix "$work/cache" --prefix "$folder" \
	--override-channels --channel conda-forge $runtimes

"$folder/bin/python3" --version
echo "Node $("$folder/bin/node" --version)"
"$folder/bin/javac" -version
