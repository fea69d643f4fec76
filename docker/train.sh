#!/bin/sh
# Usage: train.sh <extracted jar> <directory>
# Starts the server once, and saves the JVM's AOT cache and PostgreSQL's binaries in the directory for the image to use.
# Fails if either is missing. Requires Java 25.
set -eu

work=$(mktemp -d)
trap 'rm -rf "$work" || true' EXIT
chmod 755 "$work" # if root runs this script, PostgreSQL can run as another user

# Keep machine code out of the AOT cache, because the image might run on a different CPU model.
# Java would warn of each of the hundreds of classes that it cannot cache, which is harmless
XDG_CACHE_HOME=$work/cache java "-XX:AOTCacheOutput=$2/polyqueue.aot" -XX:+UseSerialGC -Xmx1g -Dspring.context.exit=onRefresh \
  -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching '-Xlog:aot*=error' '-Xlog:cds*=error' \
  -jar "$1" "--polyqueue.data-dir=$work/data"
[ -s "$2/polyqueue.aot" ] || { echo "Java did not write the AOT cache $2/polyqueue.aot" >&2; exit 1; }
mv "$work"/data/bin/postgres-* "$2"
chmod -R a+rX "$2"
