#!/usr/bin/env bash
# Runs the tests of the examples, each as a separate project in a temporary directory, with what scripts/install.sh has
# installed. AWS's variables hold a developer's keys and point at a local listener, which must get no request. The tests
# in scripts/examples/checks/<example> are added to the example's own, and the run must print each line of its
# output.txt, and no other warning. An example with a build.gradle runs with Gradle if that is installed, as it is in
# CI, and otherwise with Maven. They share one server: that of POLYQUEUE_URL, or one that this script starts. The Python
# examples need the packages in scripts/requirements.txt. The Go example needs Go, and starts its own server.
#   scripts/examples.sh [--repeat N] [--bugs] [--own-server] [name...]
#   --repeat N    runs each example N times, and stops at the first failure
#   --bugs        applies each scripts/examples/bugs/<example>/<bug>.patch instead. The tests must then fail, and print
#                 the text that follows "Expect: " in the patch's first line
#   --own-server  lets the client of each example start a server, which must leave no process
set -euo pipefail
shopt -s nullglob
cd "$(dirname "$0")/.."
source scripts/cache.sh

fail() {
  echo "$1" >&2
  exit 1
}

repeat=1 bugs=false own_server=false examples=()
while (($#)); do
  case $1 in
    --repeat) [[ ${2-} =~ ^[1-9][0-9]*$ ]] || fail '--repeat needs a number.'; repeat=$2; shift ;;
    --bugs) bugs=true ;;
    --own-server) own_server=true ;;
    lambda-compose) fail 'scripts/containers.sh runs that example.' ;;
    terraform) fail 'scripts/terraform.sh runs that example.' ;;
    *) [[ -d examples/$1 ]] || fail "Unknown example or option: $1"; examples+=("$1") ;;
  esac
  shift
done
((${#examples[@]})) || for directory in examples/*/; do
  [[ $directory == examples/lambda-compose/ || $directory == examples/terraform/ ]] || examples+=("$(basename "$directory")")
done
[[ -f $cache/polyqueue.jar ]] || fail 'Run scripts/install.sh first.'

quick_start=(-XX:TieredStopAtLevel=1 -XX:+UseSerialGC)
scripts=$PWD/scripts
scratch=$(mktemp -d)
log=$scratch/log
server=
aws=

clean_up() {
  [[ -z $aws ]] || kill "$aws" 2>/dev/null || true
  if [[ $server ]]; then
    exec 3>&-
    wait "$server" || true
  fi
  rm -rf "$scratch"
}
trap clean_up EXIT

# The server ends when descriptor 3, its standard input, is closed
start_server() {
  mkfifo "$scratch/input"
  java "${quick_start[@]}" -jar "${POLYQUEUE_JAR:-$cache/polyqueue.jar}" --polyqueue.ephemeral=true \
    > "$scratch/server.log" 2>&1 < "$scratch/input" &
  server=$!
  exec 3> "$scratch/input"
  local deadline=$((SECONDS + 120))
  until POLYQUEUE_URL=$(sed -n 's/^POLYQUEUE_URL=//p' "$scratch/server.log") && [[ $POLYQUEUE_URL ]]; do
    if ((SECONDS > deadline)) || ! kill -0 "$server" 2>/dev/null; then
      kill "$server" 2>/dev/null || true
      fail "The server did not start: $(< "$scratch/server.log")"
    fi
    sleep 0.2
  done
  export POLYQUEUE_URL
}

start_aws_stand_in() {
  java "${quick_start[@]}" scripts/examples/AwsStandIn.java "$scratch/aws.url" "$scratch/aws.requests" 3>&- &
  aws=$!
  local deadline=$((SECONDS + 120))
  until [[ -s $scratch/aws.url ]]; do
    if ((SECONDS >= deadline)) || ! kill -0 "$aws" 2>/dev/null; then
      fail 'The AWS stand-in did not start.'
    fi
    sleep 0.2
  done
  unset "${!AWS_@}"
  AWS_ENDPOINT_URL=$(< "$scratch/aws.url")
  export AWS_ENDPOINT_URL AWS_REGION=eu-west-1 AWS_ACCESS_KEY_ID=AKIADEVELOPER AWS_SECRET_ACCESS_KEY=developer
}

expect_no_aws_request() {
  [[ ! -s $scratch/aws.requests ]] || fail "$(< "$log")"$'\n'"$example called AWS:"$'\n'"$(< "$scratch/aws.requests")"
}

# These two run in the copy of an example
install_packages() {
  if [[ -f package.json ]]; then
    npm install --no-save --prefer-offline --no-audit --no-fund "$cache/polyqueue-test.tgz"
  elif [[ -f pyproject.toml ]]; then
    python3 -m pip install --no-index --no-deps --target .packages "$cache"/pytest_polyqueue-*.whl
  fi
}

run_tests() {
  if [[ -f package.json ]]; then
    npm test
  elif [[ -f pyproject.toml ]]; then
    PYTHONPATH=$PWD/.packages python3 -B -m pytest
  elif [[ -f build.gradle ]] && command -v gradle >/dev/null; then
    JAVA_TOOL_OPTIONS="${JAVA_TOOL_OPTIONS-} ${quick_start[*]}" gradle --no-daemon --console=plain test --rerun
  elif [[ -f go.mod ]]; then
    "$scripts/stand-ins/go-compose.sh" "${POLYQUEUE_JAR:-$cache/polyqueue.jar}"
  else
    MAVEN_OPTS=${quick_start[*]} mvn -q -B test -DargLine="${quick_start[*]}" -DfailIfNoTests
  fi
}

# in_copy <function>: runs it in $copy. The variable marks all processes that it starts
in_copy() {
  (cd "$copy" && EXAMPLE_RUN=$scratch "$1") > "$log" 2>&1 < /dev/null 3>&-
}

# Needs /proc, and finds nothing without it
expect_no_process() {
  local left deadline=$((SECONDS + 30))
  while left=$(grep -lsazx "EXAMPLE_RUN=$scratch" /proc/[0-9]*/environ /dev/null || true) && [[ $left ]]; do
    ((SECONDS < deadline)) || fail "$example left processes running: ${left//[^0-9]/ }"
    sleep 0.2
  done
}

expect_output() {
  local line
  [[ ! -f $copy/output.txt ]] || while read -r line; do
    grep -qF -- "$line" "$log" || fail "$(< "$log")"$'\n'"$example did not print: $line"
  done < "$copy/output.txt"
}

expect_no_warning() {
  local expected=/dev/null warnings
  [[ ! -f $copy/output.txt ]] || expected=$copy/output.txt
  warnings=$(grep -aE 'Polyqueue( w|W)arning' "$log" | grep -avFf "$expected" || true)
  [[ -z $warnings ]] || fail "$example printed a warning:"$'\n'"$warnings"
}

run_repeatedly() {
  local run passed start=$SECONDS
  for ((run = 1; run <= repeat; run++)); do
    in_copy run_tests && passed=true || passed=false
    expect_no_aws_request
    $passed || fail "$(< "$log")"$'\n'"$example failed in run $run of $repeat."
    expect_output
    expect_no_warning
    expect_no_process
  done
  echo "ok  $example: $repeat of $repeat in $((SECONDS - start)) s"
}

run_with_bugs() {
  local patch expected patches=("$PWD/scripts/examples/bugs/$example"/*.patch)
  ((${#patches[@]})) || fail "scripts/examples/bugs has no patch for $example."
  for patch in "${patches[@]}"; do
    expected=$(sed -n '1s/^Expect: //p' "$patch")
    [[ $expected ]] || fail "The first line of $patch must start with \"Expect: \"."
    git -C "$copy" apply "$patch"
    ! in_copy run_tests || fail "The $example tests still pass with $patch."
    grep -qF -- "$expected" "$log" || fail "$(< "$log")"$'\n'"With $patch, $example did not print: $expected"
    git -C "$copy" apply --reverse "$patch"
    echo "ok  $example, $(basename "$patch" .patch): $expected"
  done
}

if $own_server; then
  unset POLYQUEUE_URL
  export POLYQUEUE_EPHEMERAL=true # so that no server is kept
elif [[ -z ${POLYQUEUE_URL-} ]]; then
  start_server
fi
start_aws_stand_in

for example in "${examples[@]}"; do
  copy=$scratch/$example
  mkdir "$copy"
  tar -C "examples/$example" --exclude=target --exclude=node_modules --exclude=.venv -cf - . | tar -C "$copy" -xf -
  [[ ! -d scripts/examples/checks/$example ]] || cp -R "scripts/examples/checks/$example/." "$copy"
  git init -q "$copy" # or else git would apply patches relative to a repository around it
  in_copy install_packages || fail "$(< "$log")"$'\n'"Cannot install the packages for $example."
  if $bugs; then run_with_bugs; else run_repeatedly; fi
done
