#!/bin/sh
# Builds the server if needed, fetches ElasticMQ, and runs the benchmark. See README.md, or --help.
set -e
cd "$(dirname "$0")/.."
build=$PWD/target/bench-build

if [ ! -f target/polyqueue.jar ] || [ -n "$(find pom.xml db src/main -newer target/polyqueue.jar)" ]; then
  mvn -q -B package -Dmaven.test.skip
  touch target/polyqueue.jar # a reproducible build gives it a fixed time
fi
rm -rf "$build"
mvn -q -B -f bench/pom.xml dependency:copy-dependencies -DoutputDirectory="$build/libraries" -Dmdep.stripVersion=true
# the benchmark uses the server's libraries, which are nested in the executable jar
java -Djarmode=tools -jar target/polyqueue.jar extract --destination "$build/server"
classpath=$build/classes:$build/server/polyqueue.jar:$build/libraries/picocli.jar:$build/libraries/amqp-client.jar
javac -proc:none -d "$build/classes" -cp "$classpath" bench/src/dev/polyqueue/bench/*.java
exec java -XX:+UseSerialGC -Xmx512m -Dbench.libraries="$build/libraries" -cp "$classpath" dev.polyqueue.bench.Benchmark "$@"
