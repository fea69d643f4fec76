# shellcheck shell=bash
# Runs the documented commands that start containers. Only ports and volumes are changed, since they may be in use.
# Sourced by scripts/containers.sh.
# shellcheck disable=SC2032,SC2033 # xargs should run the docker program, not the function that wraps it
: "${work:?}"

free_port() {
  local port
  while port=$((20000 + RANDOM % 10000)) && (: <>"/dev/tcp/127.0.0.1/$port") 2>/dev/null; do :; done
  echo "$port"
}

# For machines where Compose is a separate program
accept_separate_compose() {
  docker() {
    if [[ $1 == compose ]] && ! command docker compose version >/dev/null 2>&1; then
      shift
      docker-compose "$@"
    else
      command docker "$@"
    fi
  }
}

# start_as_written <directory> <page> <mark> <port>: runs the command after the mark on the page, in the background,
# and waits for the server. Sets the caller's $port and $url
start_as_written() {
  local command i
  port=$(free_port)
  url=http://localhost:$port
  command=$(snippet "$2" "$3")
  command=${command//-p 127.0.0.1:$4:/-p 127.0.0.1:$port:}
  command=${command//-v polyqueue:/-v polyqueue-page:}
  echo "+ $command"
  accept_separate_compose
  export COMPOSE_PROJECT_NAME=polyqueue-page POLYQUEUE_PORT=$port
  (cd "$1" && eval "$command") &
  for ((i = 0; i < 1200; i++)); do # the command may have to build the image
    ! curl -fs "$url/actuator/health/readiness" || break
    kill -0 $!
    sleep 1
  done
}

# as_written <directory> <page> <mark> <port> [function]: starts the server, sends and receives a message, checks that
# the port is published on 127.0.0.1, and calls the function with the server's URL
as_written() {
  local port url
  start_as_written "$@"
  curl -fsS "$url/?Action=CreateQueue&QueueName=page"
  curl -fsS "$url/000000000000/page?Action=SendMessage&MessageBody=Hello"
  curl -fsS "$url/000000000000/page?Action=ReceiveMessage&WaitTimeSeconds=5" | grep '<Body>Hello</Body>'
  curl -fsS "$url/?Action=ListQueues" > "$work/queues"
  command docker ps --format '{{.Ports}}' | grep -F "127.0.0.1:$port->"
  [[ -z ${5:-} ]] || "$5" "$url"
  stop_containers "publish=$port"
  stop_containers label=com.docker.compose.project=polyqueue-page
  wait $! || true
}

stop_containers() {
  command docker ps -q --filter "$1" | xargs -r docker stop
}

# The command must replace an outdated image, using the builder that DOCKER_BUILDKIT selects
compose_command() {
  docker tag "${postgres_image:?}" polyqueue
  as_written "${checkout:?}" README.md '<!-- compose-command -->' 9324 like_the_jar
  (cd "$checkout" && docker compose down --volumes)
  # BuildKit signs its steps. The base image's steps come last, and may be signed too
  [[ $(docker history --format '{{.Comment}}' polyqueue | sed -n 1p | grep -c buildkit) == "$DOCKER_BUILDKIT" ]]
  (($(grep -ci 'warning' "${log:?}") < 50))
}

# like_the_jar <URL>: the server has only the queue that as_written created, and is not lenient
like_the_jar() {
  [[ $(curl -fsS "$1/_polyqueue/accounts/default" | grep -o '"api":' | wc -l) == 1 ]]
  is_strict "$1"
}

is_strict() {
  curl -sS "$1/?Action=CreateTopic&Name=page&Attributes.entry.1.key=Unknown&Attributes.entry.1.value=1" |
    grep '<Code>InvalidParameter</Code>'
}

# The queue file guide's OCI sample, saved and loaded as it says
oci_sample() {
  export DOCKER_BUILDKIT=1 # which built the image last
  snippet docs/guides/queue-files.md '<!-- from: examples/node-oci-consumer-groups/queues.yaml -->' >"$checkout/queues.yaml"
  chmod a+r "$checkout/queues.yaml"
  as_written "$checkout" docs/guides/queue-files.md '<!-- queues-command -->' 9324 has_oci_sample
  (cd "$checkout" && docker compose down --volumes)
}

has_oci_sample() {
  curl -fsS "$1/_polyqueue/accounts/default" | grep '"api":"OCI","name":"orders".*"name":"review"'
  docker run --rm --network host polyqueue queues orders --url "$1" | grep -E '^orders +OCI '
}

keys_commands() {
  local port url request=(--data 'Action=CreateQueue&QueueName=page')
  export DOCKER_BUILDKIT=1 # which built the image last
  unset POSTGRES_PASSWORD # it would override .env
  install -d -m 755 "$checkout/keys"
  install -m 644 <(echo 'sqs: [{id: AKIDPAGE, secret: page-secret}]') "$checkout/keys/keys.yaml"
  trap 'cd "$checkout" && docker compose down --volumes && rm -r keys .env' EXIT
  start_as_written "$checkout" docs/operations/access-control.md '<!-- keys-command -->' 9324

  curl -fsS "${request[@]}" --aws-sigv4 aws:amz:us-east-1:sqs --user AKIDPAGE:page-secret "$url" | grep '/page</QueueUrl>'
  curl -sS "${request[@]}" "$url" | grep '<Code>MissingAuthenticationToken</Code>'
  # Without the override, both containers would agree on the default password
  (cd "$checkout" && docker compose exec -T postgres printenv POSTGRES_PASSWORD | grep -xFf <(cut -d = -f 2 .env))
}

# The other compose files load a file in the same way. This one has another format, and a path that leaves a directory
embedded_queue_file() {
  POLYQUEUE_PORT=$(free_port)
  export COMPOSE_PROJECT_NAME=polyqueue-page COMPOSE_FILE=compose.embedded.yml POLYQUEUE_PORT
  accept_separate_compose
  snippet docs/guides/queue-files.md '<!-- elasticmq -->' >"$work/queues.conf"
  chmod a+r "$work/queues.conf"
  trap 'docker compose logs; docker compose down --volumes' EXIT

  if POLYQUEUE_QUEUES=missing.yaml docker compose up --detach --no-build 2>"$work/error"; then return 1; fi
  grep 'missing\.yaml' "$work/error"
  docker compose down --volumes

  POLYQUEUE_QUEUES=$checkout/../queues.conf docker compose up --detach --no-build
  container=$(docker compose ps -q polyqueue) await_health
  curl -fsS "http://localhost:$POLYQUEUE_PORT/?Action=ListQueues" | grep '/uploads</QueueUrl>'
  is_strict "http://localhost:$POLYQUEUE_PORT"
}

# Runs the guide's command in a copy of the example, first as it is and then with each of two planted bugs. The first
# changes only the queue file, so Compose starts the server's container again, with the same volume
go_commands() {
  local command bug bugs=$PWD/scripts/examples/bugs/go-compose
  POLYQUEUE_PORT=$(free_port)
  export COMPOSE_PROJECT_NAME=polyqueue-go POLYQUEUE_PORT
  command=$(snippet docs/guides/docker-compose.md '<!-- go-command -->')
  accept_separate_compose
  cp -R examples/go-compose "$work"
  cd "$work/go-compose" || return
  trap 'docker compose down --volumes --rmi local' EXIT
  eval "$command" | tee "$work/go.log"
  [[ $(grep -c -- '--- PASS' "$work/go.log") == "$(cat ./*_test.go | grep -c '^func Test')" ]]

  git init -q # or else git would apply the patch relative to a repository around it
  for bug in "$bugs"/{no-dead-letter-queue,never-deletes}.patch; do
    git apply "$bug"
    if eval "$command" >"$work/go.log"; then return 1; fi
    grep -F "$(sed -n '1s/^Expect: //p' "$bug")" "$work/go.log"
    git apply --reverse "$bug"
  done
}

citus_command() {
  SECOND_PORT=$(free_port)
  export SECOND_PORT
  as_written . docs/operations/scaling.md '<!-- citus-command -->' 9324
  # The servers would also work with tables that are not distributed
  docker compose -f compose.citus.yml run --rm -T register-workers --tuples-only --no-align \
    --command="SELECT count(DISTINCT nodename) FROM citus_shards WHERE table_name = 'delivery'::regclass" | grep -x 2
  docker compose -f compose.citus.yml down --volumes
}

from_localstack() {
  as_written . docs/guides/moving.md '<!-- localstack-command -->' 4566
  remove_volume
}

from_elasticmq() {
  mkdir -p "$work/elasticmq"
  snippet docs/guides/queue-files.md '<!-- elasticmq -->' > "$work/elasticmq/elasticmq.conf"
  as_written "$work/elasticmq" docs/guides/moving.md '<!-- elasticmq-command -->' 9324
  grep '/uploads</QueueUrl>' "$work/queues"
  remove_volume
}

lambda_commands() {
  local commands i
  POLYQUEUE_PORT=$(free_port)
  export COMPOSE_PROJECT_NAME=polyqueue-page POLYQUEUE_PORT
  commands=$(snippet docs/guides/lambda.md '<!-- lambda-commands -->')
  accept_separate_compose
  cd examples/lambda-compose || return
  trap 'docker compose logs; docker compose down --volumes' EXIT
  eval "${commands//localhost:9324/localhost:$POLYQUEUE_PORT}"
  for ((i = 0; i < 6; i++)); do
    curl -fsS "http://localhost:$POLYQUEUE_PORT/000000000000/orders-dead?Action=ReceiveMessage&WaitTimeSeconds=20" > "$work/dead"
    ! grep -q '<Body>' "$work/dead" || break
  done
  grep '<Body>nonsense</Body>' "$work/dead"
  docker compose logs billing | grep 'Billed 42'
}

remove_volume() {
  docker ps -aq --filter volume=polyqueue-page | xargs docker rm -f
  docker volume rm polyqueue-page
}
