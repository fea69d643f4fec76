#!/bin/sh
# Builds the server if needed and runs the depth benchmark, see README.md. Passes its arguments to the JVM, such as
# -Ddepth.rounds=1.
set -e
cd "$(dirname "$0")/.."
[ -f target/polyqueue.jar ] || mvn -q -B package -DskipTests
# the benchmark starts PostgreSQL with the server's classes, which are nested in the executable jar
rm -rf target/bench
java -Djarmode=tools -jar target/polyqueue.jar extract --destination target/bench
javac -proc:none -d target/bench/classes -cp target/bench/polyqueue.jar bench/src/dev/polyqueue/bench/*.java
exec java "$@" -cp target/bench/classes:target/bench/polyqueue.jar dev.polyqueue.bench.Depth
