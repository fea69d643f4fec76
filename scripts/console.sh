#!/usr/bin/env bash
# Type-checks and lints the scripts of the console. Needs Node 20.19 or newer.
#   scripts/console.sh [URL of a server]
# The types of responses are generated from the documents in openapi/. While you change a controller, name a running
# server to use its documents instead.
set -euo pipefail

server=${1:-}
tools=$(cd "$(dirname "$0")/console" && pwd)
cd "$tools"

if ! cmp -s package-lock.json node_modules/installed.json; then
  npm ci --no-audit --no-fund --loglevel=error
  cp package-lock.json node_modules/installed.json
fi
PATH=$tools/node_modules/.bin:$PATH

for document in console test-tools; do
  source=../../openapi/$document.yaml
  [[ -z $server ]] || source=$server/v3/api-docs/$document
  openapi-typescript "$source" --output "../../target/console-types/$document.d.ts" > /dev/null
done

status=0
cd ../../src/main/resources/static/console
tsc --project "$tools" || status=1
eslint --config "$tools/eslint.config.js" --max-warnings 0 . || status=1
exit $status
