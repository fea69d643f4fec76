#!/usr/bin/env bash
# Sends randomly changed examples of all APIs to a server until some show bugs: scripts/fuzz.sh [REQUESTS [SEED]]
# What was found is in target/fuzz. Keep it as a test: copy it to src/test/resources/fuzz.
set -euo pipefail
cd "$(dirname "$0")/.."

mvn -q test-compile dependency:build-classpath -Dmdep.outputFile=target/fuzz-classpath -Dmdep.includeScope=test
java -Xmx1g -cp "target/test-classes:target/classes:$(cat target/fuzz-classpath)" \
  dev.polyqueue.platform.openapi.RequestFuzzer "${1:-1000000}" "${@:2}"
