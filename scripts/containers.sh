#!/usr/bin/env bash
# Builds both images, with the classic builder and with BuildKit, and tests them the way users run them, printing one
# line per check:
#   scripts/containers.sh [--all]
# With --all, it also runs the slowest checks, as GitHub does.
# Uses the running Docker engine. If there is none and this runs as root, installs Debian's packages and starts an
# engine for the duration of the script. Images that cannot be pulled are replaced by stand-ins built from what is on
# this machine. Exits with 1 if a check fails. If it cannot check anything, it says why, and exits with 1 if CI is set
# and otherwise with 0. POLYQUEUE_TEST_IMAGE_KEEP=1 keeps the engine and all files.
set -euo pipefail
cd "$(dirname "$0")/.."

export DOCKER_CONFIG=${DOCKER_CONFIG:-$HOME/.docker} # the tests have another home directory, but need Docker's plugins
started=$SECONDS
work=$(mktemp -d)
log=$work/log

say() {
  printf '%4d s  %s\n' $((SECONDS - started)) "$*"
}

skip() {
  [[ -z ${CI:-} ]] || { echo "containers: FAILED, nothing was checked because $*" >&2; exit 1; }
  echo "containers: skipped, $*"
  exit 0
}

fail() {
  say "FAILED  $*"
  tail -n 60 "$log" >&2
  exit 1
}

# check <what> <command...>: runs a command and shows its output only if it fails. Must not be called where the shell
# tolerates failures, such as before "||": it would then ignore failures within functions too
check() {
  local what=$1 code
  shift
  set +e
  (
    set -e
    "$@"
  ) >"$log" 2>&1
  code=$?
  set -e
  ((code == 0)) || fail "$what"
  say "ok  $what"
}

source scripts/snippet.sh
source scripts/containers/drop-in.sh
source scripts/stand-ins/engine.sh
source scripts/containers/pages.sh
source scripts/containers/manifest.sh
source scripts/stand-ins/images.sh
trap 'clean_up' EXIT
trap 'exit 1' INT TERM

clean_up() {
  [[ -z ${POLYQUEUE_TEST_IMAGE_KEEP:-} ]] || { say "kept $work, DOCKER_HOST=${DOCKER_HOST:-}"; return; }
  stop_engine
  rm -rf "$work"
}

label() {
  docker image inspect --format "{{index .Config.Labels \"org.opencontainers.image.$1\"}}" polyqueue
}

# The images are built from the least convenient checkout: made under umask 077, without executable bits, and with a
# secret in Maven's settings
copy_checkout() {
  local settings=$checkout/.mvn/settings.xml
  mkdir -p "$checkout/src"
  cp -R Dockerfile .dockerignore docker-compose.yml compose.keys.yml pom.xml .mvn db docker openapi "$checkout"
  cp -R src/main "$checkout/src"
  [[ -f $settings ]] || cp "$HOME/.m2/settings.xml" "$settings" 2>/dev/null || echo '<settings/>' >"$settings"
  echo "<!-- $secret -->" >>"$settings"
  find "$checkout" -type d -exec chmod 700 {} + -o -exec chmod 600 {} +
}

build() {
  DOCKER_BUILDKIT=${DOCKER_BUILDKIT:-1} docker build --build-arg "REVISION=$(git rev-parse HEAD 2>/dev/null || echo unknown)" \
    --build-arg VERSION="$version" --build-arg REQUIRE_TRAINING=true "$@" "$checkout"
}

# By Docker's plug-in and by the separate program, whichever are installed
compose_files() {
  local -x COMPOSE_FILE POSTGRES_PASSWORD=any
  for COMPOSE_FILE in *compose*.yml examples/*/compose.yml; do
    [[ $COMPOSE_FILE != compose.keys.yml ]] || COMPOSE_FILE=docker-compose.yml:$COMPOSE_FILE # it only overrides
    ! docker compose version || docker compose config --quiet
    ! command -v docker-compose || docker-compose config --quiet
  done
}

# Podman on Debian has no default registry
qualified_names() {
  ! grep -v '^docker\.io/' <<<"$base_images"$'\n'"$(compose_images ./*compose*.yml examples/*/compose.yml)"
}

# compose_images <files...>: the images that they pull
compose_images() {
  awk '$1 == "image:" && $2 != "polyqueue" && !seen[$2]++ { print $2 }' "$@"
}

# A build that fails on an unreachable mirror has used it
mirror() {
  cp -R "$checkout" "$work/mirrored"
  checkout=$work/mirrored
  echo '<settings><mirrors><mirror><id>unreachable</id><mirrorOf>*</mirrorOf><url>https://127.0.0.1:1</url></mirror></mirrors></settings>' \
    >"$checkout/.mvn/settings.xml"
  { build --force-rm --target layers 2>&1 || true; } | tee "$work/mirror.log"
  grep -q 'from/to unreachable' "$work/mirror.log"
}

no_secret() {
  container=$(docker create polyqueue)
  trap 'docker rm --volumes "$container"' EXIT
  { docker export "$container" && docker history --no-trunc polyqueue; } >"$work/contents"
  [[ $(grep -acF "$secret" "$work/contents") == 0 ]]
  rm "$work/contents"
}

properties() {
  [[ $(docker image inspect --format '{{.Config.User}} {{.Config.StopSignal}}' polyqueue) == '10001:10001 SIGTERM' ]]
  [[ $(docker image inspect --format '{{.Config.Healthcheck}}' polyqueue) == *readiness* ]]
  [[ $(label title) == Polyqueue && $(label licenses) == Apache-2.0 && $(label version) == "$version" ]]
  [[ -n $(label description) && -n $(label source) && -n $(label revision) ]]
}

notices() {
  local image file
  for image in polyqueue polyqueue-awscli; do
    for file in LICENSE src/main/resources/META-INF/THIRD-PARTY-NOTICES.txt; do
      docker run --rm --entrypoint cat "$image" "/opt/polyqueue/${file##*/}" | cmp - "$file"
    done
  done
}

# With AOTMode=on, Java exits if the cache does not fit. A server that finds no programs beside its jar unpacks them to
# data/bin
training() {
  docker run --rm --entrypoint bash polyqueue -exc '
    docker-entrypoint.sh -XX:AOTMode=on -Dspring.context.exit=onRefresh
    test -f data/pg*/data/PG_VERSION
    test ! -e data/bin
    test -z "$(find /opt/polyqueue -name "database-*" -o ! -user root)"'
}

# check_builder <name> <DOCKER_BUILDKIT>
check_builder() {
  local -x DOCKER_BUILDKIT=$2
  check "$1: the README's command builds and starts the compose file, with few warnings" compose_command
  check "$1: the image with the AWS CLI is built" build --target awscli --tag polyqueue-awscli
  check "$1: the default image is built" build --tag polyqueue
  check "$1: its user, signal, health check and labels are correct" properties
  check "$1: both images have the license and the third-party notices" notices
  check "$1: it starts with the AOT cache and the PostgreSQL programs from the training run, and contains no database" training
  check "$1: the build uses the mirror in .mvn/settings.xml" mirror
  check "$1: the image contains nothing from that file" no_secret
}

# tests <classes> <options...>: runs the test classes, and fails if any test is skipped
tests() {
  local classes=$1 class report
  shift
  rm -f target/failsafe-reports/*
  mvn -q -B -P ci failsafe:integration-test@default failsafe:verify "-Dit.test=$classes" "$@"
  for class in ${classes//,/ }; do
    class=${class%%#*}
    for report in target/failsafe-reports/TEST-*."$class".xml; do
      grep -q '<testcase' "$report"
      if grep -q '<skipped' "$report"; then
        echo "$class was skipped"
        return 1
      fi
    done
  done
}

prepare_engine
say "ok  Docker $(docker version --format '{{.Server.Version}}')${own_engine:+, started for this run}"
base_images=$(awk '$1 == "FROM" && $2 ~ /:/ { print $2 }' Dockerfile examples/*/Dockerfile)
postgres_image=$(compose_images docker-compose.yml)
check "every image name includes its registry" qualified_names
check "Compose accepts all compose files" compose_files
for image in $base_images $postgres_image; do
  provide_image "$image"
done

version=$(awk -F '[<>]' '/<version>/ && ++n == 2 { print $3; exit }' pom.xml)
checkout=$work/checkout
secret=secret-$RANDOM-$RANDOM
copy_checkout
check_builder "the classic builder" 0
check_builder BuildKit 1
check "it runs under the Kubernetes manifest's limits, and uses the AOT cache with 512 MiB" pod_on_external_database
check "so does the bundled PostgreSQL, which keeps its messages when the volume's modes are widened" pod_on_bundled_database
check "the command in docs/guides/queue-files.md loads its OCI sample, which the image's command queues lists" oci_sample
check "the commands in docs/operations/access-control.md: a signed request passes, and an unsigned one does not" keys_commands
check "compose.embedded.yml refuses a missing queue file, loads ElasticMQ's, and is strict" embedded_queue_file
check "the command in docs/guides/docker-compose.md passes, then fails without its dead-letter queue or with a bug" go_commands
check "the command for LocalStack in docs/guides/moving.md" from_localstack
check "the command for ElasticMQ in docs/guides/moving.md, with its queues" from_elasticmq
check "a compose file for LocalStack: init scripts, awslocal, an init container, a clean stop, a restart" like_localstack
check "a compose file for LocalStack 1: the default image, where awslocal points to the AWS CLI image" like_localstack_1
check "a compose file for ElasticMQ: -Dconfig.file, health checks, the console on 9325" like_elasticmq
lambda_image=$(compose_images examples/lambda-compose/compose.yml)
if { docker image inspect "$lambda_image" || timeout 300 docker pull -q "$lambda_image"; } >"$log" 2>&1; then
  check "the commands in docs/guides/lambda.md: a queue triggers a function in AWS's base image" lambda_commands
else
  say "skipped  examples/lambda-compose: its image cannot be pulled and has no stand-in"
fi
check "the tests are compiled" mvn -q -B test-compile
# Testcontainers would otherwise pull its helper images, and look for a gateway if it takes this machine for a container
if [[ -n $own_engine ]]; then
  export TESTCONTAINERS_RYUK_DISABLED=true TESTCONTAINERS_HOST_OVERRIDE=localhost
fi
check "PolyqueueContainer gives all three SDKs their endpoints, credentials and queues" tests PolyqueueContainerIT
check "Testcontainers' LocalStackContainer starts the image" tests LocalStackContainerIT
check "the JUnit recipes in docs/guides/testing-frameworks.md" tests PagesIT#javaDoesWhatThePageSays
check "both compose files: all SDKs, kill -9 of all containers, nothing lost, no delete undone, a clean stop" \
  tests KillContainersIT
if [[ ${1:-} == --all ]]; then
  check "all APIs, the store and a restart on PostgreSQL in Testcontainers" \
    tests PostgresContainerIT,SendIT,LifecycleIT,SettleIT,StandardQueueIT,FifoQueueIT \
    -Dpolyqueue.test.postgres=testcontainers
  if timeout 300 docker pull -q "$(compose_images compose.citus.yml)" >"$log" 2>&1; then
    check "the command in docs/operations/scaling.md starts a Citus cluster" citus_command
  else
    say "skipped  compose.citus.yml: its image cannot be pulled and has no stand-in"
  fi
fi
echo "containers: all checks passed in $((SECONDS - started)) s"
