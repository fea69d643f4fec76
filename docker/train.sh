#!/bin/sh
# Usage: train.sh <extracted jar> <directory>
# Runs the jar's training, and saves the JVM's AOT cache and PostgreSQL's binaries in the directory for the image.
# Fails if either is missing, or if a request fails. Requires Java 25.
set -eu

work=$(mktemp -d)
trap 'rm -rf "$work" || true' EXIT
chmod 755 "$work" # if root runs this script, PostgreSQL can run as another user

echo 'Training the server on typical requests, so that containers start faster. This can take two minutes.'
XDG_CACHE_HOME=$work/cache java -cp "$1" dev.polyqueue.cache.Training "$1" "$2/polyqueue.aot" "$work" \
  >"$work/log" || { cat "$work/log" >&2; exit 1; }
[ -s "$2/polyqueue.aot" ] || { echo "Java did not write the AOT cache $2/polyqueue.aot" >&2; exit 1; }

# The server has deleted its data directory, but its cache still holds the binaries
entry=$(echo "$work"/cache/polyqueue/entries/postgres-*-archive)
binaries=$2/$(basename "$entry" -archive)
mkdir "$binaries"
tar -x --no-same-owner -f "$entry/programs.tar" -C "$binaries"
chmod -R a+rX "$2"
