#!/usr/bin/env bash
# Installs Polyqueue from this checkout for the current user: the JUnit client into the local Maven repository, and the
# server and the packages for Node and Python into the cache directory. Needs Java and Maven.
#   scripts/install.sh [--no-build]
# With --no-build, it installs the existing target/polyqueue.jar instead of building it, and needs Maven only for the
# JUnit client.
set -euo pipefail
cd "$(dirname "$0")/.."

fail() {
  echo "$1" >&2
  exit 1
}

[[ $* == '' || $* == --no-build ]] || fail 'Usage: scripts/install.sh [--no-build]'
source scripts/cache.sh

if [[ $* == --no-build ]]; then
  [[ -f target/polyqueue.jar ]] || fail 'Cannot find target/polyqueue.jar. Run this script without --no-build.'
else
  command -v mvn >/dev/null ||
    fail 'Cannot find mvn. Install Maven 3.10 and Java 25 or later, and run this script again.'
  echo 'Building the server. This takes a minute or two...'
  mvn -q -B -Dmaven.test.skip package
fi
version=$(awk -F '[<>]' '/<version>/ && ++n == 2 { print $3; exit }' pom.xml)

java='Java     Skipped. Install Maven 3.10 or later, and run this script again.'
if command -v mvn >/dev/null; then
  mvn -q -B -f clients/java install
  java="Maven    <dependency>
           <groupId>dev.polyqueue</groupId>
           <artifactId>polyqueue-junit</artifactId>
           <version>$version</version>
           <scope>test</scope>
         </dependency>
Gradle   testImplementation(\"dev.polyqueue:polyqueue-junit:$version\")
         with mavenLocal() and the testLogging block from clients/java/README.md"
fi

# Files are moved into place, so that a server that is running keeps its jar
mkdir -p "$cache"
scratch=$(mktemp -d "$cache/install.XXXXXX")
trap 'rm -rf "$scratch"' EXIT
cp target/polyqueue.jar "$scratch"
mv "$scratch/polyqueue.jar" "$cache"

node='Skipped. Install Node 26 or later, and run this script again.'
if command -v npm >/dev/null; then
  (cd clients/node && npm pack --silent --pack-destination "$scratch" >/dev/null)
  mv "$scratch"/*.tgz "$cache/polyqueue-test.tgz"
  node="npm install --save-dev $(printf %q "$cache/polyqueue-test.tgz")"
fi

python='Skipped. Install Python 3.14 or later, and run this script again.'
if python3 -c 'import sys; sys.exit(sys.version_info < (3, 14))' 2>/dev/null; then
  wheel=$(python3 scripts/build-wheel.py clients/python "$scratch")
  rm -f "$cache"/pytest_polyqueue-*.whl
  mv "$scratch/$wheel" "$cache"
  python="pip install $(printf %q "$cache/$wheel")"
fi

cat <<TEXT

Polyqueue $version is installed. To add it to a project:

$java
Node     $node
Python   $python

Your tests start a server automatically. To start one yourself: java -jar $(printf %q "$cache/polyqueue.jar")
TEXT
