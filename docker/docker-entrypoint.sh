#!/bin/bash
# Starts the server. Accepts the arguments and environment variables of the LocalStack, floci and ElasticMQ images.
# Testcontainers' LocalStackContainer runs this file by its path. Arguments:
#   -Dname=value, -Xmx1g, ...   JVM options, as in JAVA_OPTS
#   --name=value                server settings
#   backup FILE, restore FILE   a command to run instead of the server; it must come first
#   validate FILE...            likewise, as are plan, apply and the other commands that call a running server
set -euo pipefail

home=$(dirname "$(readlink -f "$0")")

# LocalStack also accepts each of its variables with a LOCALSTACK_ prefix
: "${GATEWAY_LISTEN:=${LOCALSTACK_GATEWAY_LISTEN:-}}" "${EDGE_PORT:=${LOCALSTACK_EDGE_PORT:-}}"
: "${SQS_ENDPOINT_STRATEGY:=${LOCALSTACK_SQS_ENDPOINT_STRATEGY:-}}"
: "${SNS_CERT_URL_HOST:=${LOCALSTACK_SNS_CERT_URL_HOST:-}}"

first_port=
IFS=', ' read -ra addresses <<<"$GATEWAY_LISTEN,$EDGE_PORT"
for address in "${addresses[@]}"; do
  # Skip the tcp:// addresses that Kubernetes sets for a service named "edge"
  if [[ $address != *//* && $address =~ (^|:)([0-9]+)$ ]]; then
    export POLYQUEUE_ADDITIONAL_PORTS=${POLYQUEUE_ADDITIONAL_PORTS:+$POLYQUEUE_ADDITIONAL_PORTS,}${BASH_REMATCH[2]}
    first_port=${first_port:-${BASH_REMATCH[2]}}
  fi
done

# is_host <variable>: succeeds if it holds a host with an optional port, and leaves both in BASH_REMATCH
is_host() {
  [[ -n ${!1:-} ]] || return 1
  [[ ${!1} =~ ^([A-Za-z0-9._-]+|\[[0-9A-Fa-f:.]+\])(:[0-9]{1,5})?$ ]] && return
  echo "Ignoring $1, which must be a host name with an optional port." >&2
  return 1
}

# These affect only the links in SNS messages. Queue URLs keep the host that the client called, since it can reach that.
# Testcontainers 1 sets LOCALSTACK_HOST=localhost and maps a random port, which we can learn only from requests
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

# LocalStack's script directory before version 2. Users who mount both directories put the same scripts in each
if [[ ,${POLYQUEUE_INIT_SCRIPTS_DIRECTORY:-} == *,/etc/localstack/init && -d /docker-entrypoint-initaws.d &&
  ! -e /etc/localstack/init/ready.d ]]; then
  export POLYQUEUE_INIT_SCRIPTS_DIRECTORY=${POLYQUEUE_INIT_SCRIPTS_DIRECTORY%/etc/localstack/init}$home/legacy-init
fi

# Init scripts inherit these, but health checks do not
export CURL_HOME=${CURL_HOME:-$home/init-scripts} WGETRC=${WGETRC:-$home/init-scripts/wgetrc}

read -rd '' -a options <<<"${JAVA_OPTS:-}" || true
settings=()
commands='backup|restore|validate|plan|apply|queues|find|dead-letters|tasks|redrive|replay|pause|resume|export|import|delete|erase'
if (($# > 0)) && [[ ! $1 =~ ^(-.*|$commands)$ ]]; then
  # Ignoring a setting is unsafe: without its keys file, for example, the server would be open
  if [[ " $*" =~ [[:space:]](--|-D)?((polyqueue|server|spring|management)\.[^[:space:]=]+)= ]]; then
    echo "The command can contain only options, such as --${BASH_REMATCH[2]}=..., but it starts with \"${1%%[ =]*}\"." >&2
    exit 1
  fi
  echo "Ignoring the command \"${1%% *} ...\", as LocalStack does. To run it instead of the server, make it the entry point." >&2
  set --
fi
for argument; do
  case $argument in
    -D* | -X*) options+=("$argument") ;;
    -J-*) options+=("${argument#-J}") ;;
    *) settings+=("$argument") ;;
  esac
done

# A throwaway server gets the quick compiler. The last word on the setting counts, as it does for the server
throwaway=${POLYQUEUE_THROWAWAY:-}
for option in "${options[@]}" "${settings[@]}"; do
  [[ ! $option =~ ^(-D|--)polyqueue\.throwaway=(.*) ]] || throwaway=${BASH_REMATCH[2]}
done
if [[ ${throwaway,,} =~ ^(true|on|yes|1)$ ]]; then
  compiler=(-XX:TieredStopAtLevel=1)
else
  # Less inlining lets the optimizing compiler finish sooner; see docs/performance.md
  compiler=(-XX:MaxInlineLevel=6 -XX:FreqInlineSize=100 -XX:InlineSmallCode=1000)
fi
# The user's own compiler options replace ours. Java reads these two variables before its command line
given="${options[*]} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}"
[[ $given =~ -XX:[^[:space:]]*(Tiered|Inline|CompilationMode) ]] || options=("${compiler[@]}" "${options[@]}")

# has_option <pattern>: succeeds if one of the user's JVM options starts with it, wherever Java reads it from
has_option() {
  [[ " $given ${_JAVA_OPTIONS:-}" =~ [[:space:]\"\']$1 ]]
}

# As on the test clients' server, which LeaseCommand explains
if [[ "$given ${options[*]}" == *-XX:TieredStopAtLevel=1* ]]; then
  for option in -XX:ReservedCodeCacheSize=200m -XX:CompileThresholdScaling=0.1; do
    has_option "${option%=*}=" || options=("$option" "${options[@]}")
  done
fi

# The initial heap is 1/64 of the memory limit. Below 1 GiB, that is too small for the AOT cache's objects, and Java
# exits. It also exits if the user's initial heap is smaller than our minimum
has_option '-(Xms|XX:(Initial|Min)HeapSize=)' || options=(-XX:MinHeapSize=32m "${options[@]}")

# Java refuses to start with two garbage collectors
has_option '-XX:\+Use(G1|Parallel|Z|Shenandoah|Epsilon)GC' || options=(-XX:+UseSerialGC "${options[@]}")

# UseCompressedOops is explicit because Java turns it off for very large heaps, such as half the memory of a large
# machine, and the AOT cache would then be unusable. A throwaway server ignores image.data-dir, and refuses any other
exec java "-XX:AOTCache=$home/polyqueue.aot" '-Xlog:aot*=off' '-Xlog:cds*=off' \
  -XX:MaxRAMPercentage=50 -XX:+UseCompressedOops -XX:+ExitOnOutOfMemoryError -Dimage.data-dir=/var/lib/polyqueue/data \
  "${options[@]}" -jar "$home/polyqueue.jar" "${settings[@]}"
