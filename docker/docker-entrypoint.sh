#!/bin/bash
# Starts the server with the arguments and variables that the images of LocalStack, floci and ElasticMQ take.
# Testcontainers' LocalStackContainer calls this file by its path. Arguments:
#   -Dname=value, -Xmx1g, ...   options for Java, as in JAVA_OPTS
#   --name=value                settings of the server
set -euo pipefail

home=$(dirname "$(readlink -f "$0")")

# LocalStack takes each of its variables with this prefix too
: "${GATEWAY_LISTEN:=${LOCALSTACK_GATEWAY_LISTEN:-}}" "${EDGE_PORT:=${LOCALSTACK_EDGE_PORT:-}}"
: "${SQS_ENDPOINT_STRATEGY:=${LOCALSTACK_SQS_ENDPOINT_STRATEGY:-}}"
: "${SNS_CERT_URL_HOST:=${LOCALSTACK_SNS_CERT_URL_HOST:-}}"

first_port=
IFS=', ' read -ra addresses <<<"$GATEWAY_LISTEN,$EDGE_PORT"
for address in "${addresses[@]}"; do
  # Not the tcp:// addresses that Kubernetes sets for a service called "edge"
  if [[ $address != *//* && $address =~ (^|:)([0-9]+)$ ]]; then
    export POLYQUEUE_ADDITIONAL_PORTS=${POLYQUEUE_ADDITIONAL_PORTS:+$POLYQUEUE_ADDITIONAL_PORTS,}${BASH_REMATCH[2]}
    first_port=${first_port:-${BASH_REMATCH[2]}}
  fi
done

# is_host <variable>: whether it has a host with an optional port. BASH_REMATCH then has the two
is_host() {
  [[ -n ${!1:-} ]] || return 1
  [[ ${!1} =~ ^([A-Za-z0-9._-]+|\[[0-9A-Fa-f:.]+\])(:[0-9]{1,5})?$ ]] && return
  echo "Ignoring $1, which must be a host name with an optional port." >&2
  return 1
}

# Only the links in SNS messages follow these. Queue URLs keep the host that each client called, which it can reach.
# Testcontainers 1 sets LOCALSTACK_HOST=localhost and maps a random port, which only the requests reveal
if [[ -z ${POLYQUEUE_SNS_PUBLIC_BASE_URL:-}${POLYQUEUE_AWS_PUBLIC_BASE_URL:-} ]] &&
  { is_host FLOCI_HOSTNAME || { [[ ${LOCALSTACK_HOST:-} != localhost ]] && is_host LOCALSTACK_HOST; }; }; then
  authority=${BASH_REMATCH[1]}${BASH_REMATCH[2]:-:${first_port:-4566}}
  export POLYQUEUE_SNS_PUBLIC_BASE_URL=http${POLYQUEUE_TLS_CERTIFICATE:+s}://$authority
fi
if [[ -z ${POLYQUEUE_SNS_CERTIFICATE_BASE_URL:-} ]] && is_host SNS_CERT_URL_HOST; then
  export POLYQUEUE_SNS_CERTIFICATE_BASE_URL=https://$SNS_CERT_URL_HOST
fi

if [[ $SQS_ENDPOINT_STRATEGY == path ]]; then
  export POLYQUEUE_SQS_URL_STYLE=${POLYQUEUE_SQS_URL_STYLE:-region}
fi

# Where LocalStack had its scripts before version 2. Those who mount both directories have the same scripts in them
if [[ ,${POLYQUEUE_INIT_SCRIPTS_DIRECTORY:-} == *,/etc/localstack/init && -d /docker-entrypoint-initaws.d &&
  ! -e /etc/localstack/init/ready.d ]]; then
  export POLYQUEUE_INIT_SCRIPTS_DIRECTORY=${POLYQUEUE_INIT_SCRIPTS_DIRECTORY%/etc/localstack/init}$home/legacy-init
fi

# Init scripts inherit these, health checks do not
export CURL_HOME=${CURL_HOME:-$home/init-scripts} WGETRC=${WGETRC:-$home/init-scripts/wgetrc}

read -rd '' -a options <<<"${JAVA_OPTS:-}" || true
settings=()
if (($# > 0)) && [[ $1 != -* ]]; then
  # Without its keys file, for example, the server would be open
  if [[ " $*" =~ [[:space:]](--|-D)?((polyqueue|server|spring|management)\.[^[:space:]=]+)= ]]; then
    echo "The command must consist only of options, such as --${BASH_REMATCH[2]}=..., but begins with \"${1%%[ =]*}\"." >&2
    exit 1
  fi
  echo "Ignoring the command \"${1%% *} ...\", as LocalStack does. To run it in place of the server, make it the entry point." >&2
  set --
fi
for argument; do
  case $argument in
    -D* | -X*) options+=("$argument") ;;
    -J-*) options+=("${argument#-J}") ;;
    *) settings+=("$argument") ;;
  esac
done

# Java refuses to start with two garbage collectors
[[ " ${options[*]} " =~ \ -XX:\+Use(G1|Parallel|Z|Shenandoah)GC\  ]] || options=(-XX:+UseSerialGC "${options[@]}")

# UseCompressedOops is explicit because Java turns it off for very large heaps, such as half the memory of a large machine,
# and the AOT cache would then not fit
exec java "-XX:AOTCache=$home/polyqueue.aot" '-Xlog:aot*=off' '-Xlog:cds*=off' \
  -XX:MaxRAMPercentage=50 -XX:+UseCompressedOops -XX:+ExitOnOutOfMemoryError \
  "${options[@]}" -jar "$home/polyqueue.jar" "${settings[@]}"
