#!/bin/sh
# Usage: train.sh <extracted jar> <directory>
# Runs the jar's training, and saves the JVM's AOT cache and PostgreSQL's binaries in the directory for the image.
# They only speed up the start, so if anything goes wrong, this script saves neither, warns and succeeds. With
# REQUIRE_TRAINING=true, it fails instead. Requires Java 25.
set -eu

jar=$1
target=$2
minutes=20
work=$(mktemp -d)
trap 'rm -rf "$work" || true' EXIT
chmod 755 "$work" # if root runs this script, PostgreSQL can run as another user

# A gentler signal would make the server write its cache first
bounded_java() {
  XDG_CACHE_HOME=$work/cache timeout -s KILL "${minutes}m" java "$@"
}

# The exit status does not tell whether the cache is complete, because a child process writes it. With AOTMode=on, Java
# fails unless it can load the cache
save_cache() {
  bounded_java -cp "$jar" dev.polyqueue.cache.Training "$jar" "$work/polyqueue.aot" "$work" &&
    bounded_java -XX:AOTMode=on "-XX:AOTCache=$work/polyqueue.aot" -XX:+UseSerialGC -Xmx1g -cp "$jar" -version &&
    mv "$work/polyqueue.aot" "$target"
}

# The server has deleted its data directory, but its cache still holds the binaries
save_binaries() {
  entry=$(echo "$work"/cache/polyqueue/entries/postgres-*-archive)
  binaries=$target/$(basename "$entry" -archive)
  mkdir "$binaries" && tar -x --no-same-owner -f "$entry/programs.tar" -C "$binaries"
}

echo 'Training the server on typical requests, so that containers start faster. This takes several minutes,' \
  "or up to $minutes on a busy machine."
if { save_cache && save_binaries && chmod -R a+rX "$target"; } >"$work/log" 2>&1; then
  exit 0
fi

rm -rf "$target/polyqueue.aot" "$target"/postgres-*
cat "$work/log" >&2
problem="The training failed, ran out of memory or took more than $minutes minutes."
if [ "${REQUIRE_TRAINING:-false}" != false ]; then
  echo "ERROR: $problem" >&2
  exit 1
fi
echo "WARNING: $problem The image will work, but will start more slowly. To try again, build with --no-cache." >&2
