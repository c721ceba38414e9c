#!/bin/sh
# Takes Muster from a Linux package in the folder packages. Each recipe that gives scores runs this.
#
#   sh package.sh install FOLDER [TAG]   checks the package for this machine, and puts muster into FOLDER.
#                                        With a TAG, the package must have that tag.
#   sh package.sh tag                    prints the package's tag: Muster's version and the starters' checksum.
set -eu

version=7.4.0

packages=$(dirname "$0")/packages
sums=muster-$version.sha256

case $(uname -m) in
aarch64 | arm64) system=linux-arm64 ;;
*) system=linux-amd64 ;;
esac
name=muster-$version-$system

# fail PROBLEM: says what is wrong with a file in the folder packages, and how to get a good one.
fail() {
	cat >&2 <<-END
		grader/deploy/packages/$1
		Copy $name.tar.gz and $sums into that folder,
		from the packages with which you have installed Muster. A clone of Muster
		writes both with this command:
		  make dist SYSTEMS=$system OUT=grader/deploy/packages
	END
	exit 2
}

# missing NAME...: says that none of these packages is there.
missing() {
	for any; do
		[ ! -f "$packages/$any.tar" ] || fail "$any.tar is unpacked, so its checksum does not fit.
Safari does that. Turn off 'Open \"safe\" files after downloading' in its settings,
and download the package again."
	done
	fail "$1.tar.gz is missing."
}

# tag_of NAME: prints the tag of a package, from its lines "Muster 1.2.3" and "starters 0a1b".
tag_of() {
	gzip -t "$packages/$1.tar.gz" || fail "$1.tar.gz is damaged."
	tar -xzOf "$packages/$1.tar.gz" "$1/VERSION.txt" | cut -d ' ' -f 2 | paste -s -d - - | grep . ||
		fail "$1.tar.gz is damaged."
}

case ${1:-}/$# in
tag/1)
	# The image may be for another processor than this machine's.
	set -- "$name" "muster-$version-linux-amd64" "muster-$version-linux-arm64"
	for any; do
		if [ -f "$packages/$any.tar.gz" ]; then
			tag_of "$any"
			exit
		fi
	done
	missing "$@"
	;;
install/[23])
	[ -f "$packages/$name.tar.gz" ] || missing "$name"
	[ -f "$packages/$sums" ] || fail "$sums is missing."
	tag=$(tag_of "$name")
	sum=$(sha256sum < "$packages/$name.tar.gz")
	grep -qi "^${sum%% *} [ *]$name.tar.gz" "$packages/$sums" ||
		fail "$name.tar.gz is not among the checksums.
$sums may be from another make dist."

	if [ $# = 3 ] && [ "$3" != "$tag" ]; then
		case $3 in
		"$version"-*) fail "$name.tar.gz has other starters: its tag is $tag, not $3." ;;
		"") echo "The build needs --build-arg TAG=$tag" ;;
		*) echo "The tag $3 is not of Muster $version, as these recipes are. Upgrade them, as the package's CHANGELOG.md says." ;;
		esac >&2
		exit 2
	fi

	# The lab stays out, since it can compute every correct answer, and no sandbox hides it.
	mkdir -p "$2"
	tar -xzf "$packages/$name.tar.gz" -C "$2" --strip-components 1 "$name/muster" "$name/LICENSES.txt"
	;;
*)
	echo "Run it as: sh $0 install FOLDER [TAG], or as: sh $0 tag" >&2
	exit 2
	;;
esac
