#!/usr/bin/env bash
# Prints the section of a version in CHANGELOG.md. Fails if there is none or it is empty. A release candidate without a
# section of its own gets the final version's.
#   scripts/release-notes.sh 1.2.3
set -euo pipefail

version=${1:?pass a version, such as 1.2.3}
changelog=$(dirname "$0")/../CHANGELOG.md

section() {
  awk -v version="$1" '
    /^## / { found = $2 == version || $2 == "[" version "]"; next }
    found { print }
  ' "$changelog"
}

notes=$(section "$version")
[[ -n $notes ]] || notes=$(section "${version%%-*}")
[[ $notes == *[![:space:]]* ]] || { echo "CHANGELOG.md has no notes for $version." >&2; exit 1; }
echo "$notes"
