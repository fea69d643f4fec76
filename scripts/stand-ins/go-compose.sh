#!/usr/bin/env bash
# Does what examples/go-compose/compose.yml does, but with the jar and without Docker. Run it in a copy of the example:
#   go-compose.sh <jar>
set -euo pipefail
worker=

# The server ends when its standard input is closed
coproc server {
  POLYQUEUE_QUEUES=queues.yaml exec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar "$1" --polyqueue.ephemeral=true
}
# shellcheck disable=SC1083 # it does not know this way to close a descriptor
trap '[[ -z $worker ]] || kill "$worker"; exec {server[1]}>&-; wait' EXIT

go build -o worker
POLYQUEUE_URL=$(timeout 120 sed -n '/^POLYQUEUE_URL=/ { s///p; q; }; w /dev/stderr' <&"${server[0]}")
export POLYQUEUE_URL=${POLYQUEUE_URL:?the server did not start}

AWS_ENDPOINT_URL_SQS=$POLYQUEUE_URL AWS_REGION=us-east-1 AWS_ACCESS_KEY_ID=any AWS_SECRET_ACCESS_KEY=any ./worker &
worker=$!
go test -v
