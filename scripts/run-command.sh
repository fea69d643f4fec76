#!/usr/bin/env bash
# Runs the documented commands that start a server from its jar, word for word: those in the README,
# docs/operations/operating.md and docs/guides/testing-reference.md, and "mvn spring-boot:run". Leaves nothing behind
# but the build.
set -euo pipefail
cd "$(dirname "$0")/.."
source scripts/snippet.sh

scratch=$(mktemp -d)
export POLYQUEUE_PORT=0 POLYQUEUE_DATA_DIR=$scratch/data
started=()

clean_up() {
  local server
  for server in "${started[@]}"; do
    kill -- "-$server" 2>/dev/null && wait "$server" || true
  done
  rm -rf "$scratch"
}
trap clean_up EXIT

# start <log> <directory> <commands>: starts a server; sets $server to its process group and $url to its address
start() {
  local log=$1 i
  setsid bash -c "cd '$2' && $3" > "$log" 2>&1 &
  server=$!
  started+=("$server")
  for ((i = 0; i < 3000; i++)); do
    ! grep -qs 'Ready in' "$log" || break
    kill -0 "$server" 2>/dev/null || { cat "$log"; echo 'The server exited before it was ready' >&2; exit 1; }
    sleep 0.2
  done
  url=$(grep -o 'Endpoint: *http.*' "$log" | awk '{ print $2 }')
}

stop() {
  local status=0
  kill -TERM -- "-$1"
  wait "$1" || status=$?
  [[ $status == 143 ]] || { cat "$scratch"/*.log; echo "The server exited with status $status" >&2; exit 1; }
}

command=$(snippet README.md '<!-- run-command -->')
echo "+ $command"
start "$scratch/first.log" . "$command"
first=$server
curl -fsS "$url/?Action=CreateQueue&QueueName=hello" > /dev/null
curl -fsS "$url/console/preact.module.js" > /dev/null # the console, with libraries from other jars
curl -fsS "$url/console/dagre.min.js" > /dev/null
curl -fsS "$url/000000000000/hello?Action=SendMessage&MessageBody=Hello" > /dev/null
curl -fsS "$url/v3/api-docs/console" | grep 'Lists the queues' > /dev/null # generated, with Javadoc from the jar
echo "ok  the README's run command"

cp target/polyqueue.jar "$scratch"
postgres=$scratch/data/pg18
command=$(snippet docs/operations/operating.md '<!-- database-command -->')
command=${command//db.example:5432/127.0.0.1:$(sed -n 4p "$postgres/data/postmaster.pid")}
command=${command//choose one/$(< "$postgres/password")}
start "$scratch/second.log" "$scratch" "$command"
curl -fsS "$url/000000000000/hello?Action=ReceiveMessage&WaitTimeSeconds=5" | grep -q '<Body>Hello</Body>'
stop "$server"
stop "$first"
echo 'ok  a second server on the same database, as in docs/operations/operating.md, and both stop'

start "$scratch/third.log" . 'mvn -q -B -Dmaven.test.skip spring-boot:run'
curl -fsS "$url/?Action=ListQueues" | grep -q '/hello</QueueUrl>'
kill -TERM -- "-$server"
wait "$server" || true
echo 'ok  mvn spring-boot:run'

unset POLYQUEUE_DATA_DIR # an ephemeral server refuses it
mkdir "$scratch/target"
mv "$scratch/polyqueue.jar" "$scratch/target"
command=$(snippet docs/guides/testing-reference.md '<!-- ephemeral-command -->')
(cd "$scratch" && bash -euc "$command" > /dev/null)
echo 'ok  an ephemeral server, as in docs/guides/testing-reference.md'
