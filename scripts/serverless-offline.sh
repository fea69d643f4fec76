#!/usr/bin/env bash
# Runs "serverless offline start" against a server. Checks that the plugin serverless-offline-sqs creates its queue and
# hands a message to a function, and that a Lambda trigger invokes a function again that has failed. The server needs
# POLYQUEUE_AWS_LENIENT=true, POLYQUEUE_LAMBDA_ENDPOINT=http://localhost:3002, and no keys.
#   scripts/serverless-offline.sh [endpoint, by default http://localhost:9324]
# Exits with 77 if npm is missing or cannot install the packages. Version 4 of the framework needs an account, so this
# uses version 3, and the last serverless-offline that supports it.
set -euo pipefail

export ENDPOINT=${1:-http://localhost:9324} QUEUE=serverless-$$
packages=(serverless@3.40.0 serverless-offline@13.10.2 serverless-offline-sqs@8.0.0)
scripts=$(cd "$(dirname "$0")" && pwd)
project=$scripts/../target/serverless-offline

command -v npm > /dev/null || { echo 'Cannot find npm.' >&2; exit 77; }
mkdir -p "$project"
cd "$project"
if [[ $(cat installed 2> /dev/null) != "${packages[*]}" ]]; then
  npm --prefix . install --no-package-lock --no-audit --no-fund --ignore-scripts --loglevel=error "${packages[@]}" >&2 ||
    exit 77
  echo "${packages[*]}" > installed
fi
cp "$scripts"/serverless-offline/* .

# Made-up credentials, so that nothing can reach a real account
unset AWS_PROFILE AWS_SESSION_TOKEN
export AWS_ACCESS_KEY_ID=test AWS_SECRET_ACCESS_KEY=test SLS_TELEMETRY_DISABLED=1 SLS_NOTIFICATIONS_MODE=off
: > output
node_modules/.bin/serverless offline start >> output 2>&1 &
framework=$!
disown # or the shell would report its end as a failure
trap 'kill -KILL $framework 2> /dev/null || true; cat output; clean_up' EXIT

# call <action> [parameters]
call() {
  curl -fs -o /dev/null --max-time 10 "$ENDPOINT/000000000000/$QUEUE?Action=$1&${2:-}"
}

clean_up() {
  for QUEUE in serverless-$$ serverless-$$-triggered; do
    call DeleteQueue || true
  done
}

# await <command>: repeats it for up to five minutes, while the framework runs
await() {
  local deadline=$((SECONDS + 300))
  until "$@"; do
    if ! kill -0 $framework 2> /dev/null || ((SECONDS > deadline)); then
      echo "Failed while waiting for: $*" >&2
      exit 1
    fi
    sleep 0.5
  done
}

await call SendMessage MessageBody=Hello
await grep -q 'The function got: Hello' output

QUEUE=$QUEUE-triggered
curl -fsS -o /dev/null "$ENDPOINT/?Action=CreateQueue&QueueName=$QUEUE&Attribute.1.Name=VisibilityTimeout&Attribute.1.Value=1"
mapping=$(curl -fsS "$ENDPOINT/2015-03-31/event-source-mappings" -H 'Content-Type: application/json' \
  -d "{\"FunctionName\": \"orders-dev-failOnce\", \"EventSourceArn\": \"arn:aws:sqs:us-east-1:000000000000:$QUEUE\"}" |
  node -p 'JSON.parse(fs.readFileSync(0)).UUID')
call SendMessage MessageBody=Hello
await grep -q 'The second invocation got: Hello' output
curl -fsS -o /dev/null -X DELETE "$ENDPOINT/2015-03-31/event-source-mappings/$mapping"
