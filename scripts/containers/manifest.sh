# shellcheck shell=bash
# Runs the image under the conditions that the Kubernetes manifest sets for its pods. Sourced by scripts/containers.sh.

pod_name=polyqueue-pod

# in_manifest <section> <key>: prints the key's first value after the section's first line
in_manifest() {
  awk -v section="$1:" -v key="$2:" '$1 == section { inside = 1 } inside && $1 == key { print $2; found = 1; exit }
                                     END { exit !found }' docs/operations/kubernetes/polyqueue.yml
}

# start_pod <memory, such as 768Mi> <options of docker run...>: replaces the previous one, and waits until it is healthy
start_pod() {
  local memory=${1%i} user
  shift
  user=$(in_manifest securityContext runAsUser):$(in_manifest securityContext runAsGroup)
  trap remove_pod EXIT
  docker rm --force --volumes $pod_name || true
  container=$(docker run --detach --name $pod_name --memory "$memory" --memory-swap "$memory" --user "$user" \
    --read-only --volume /tmp --cap-drop ALL --security-opt no-new-privileges --env POLYQUEUE_ADDITIONAL_PORTS= \
    --publish 127.0.0.1::9324 "$@" polyqueue)
  # Docker only warns if the kernel cannot limit memory
  (($(docker inspect --format '{{.HostConfig.Memory}}' "$container") > 0))
  await_health
}

remove_pod() {
  docker logs --tail 30 $pod_name || true
  docker rm --force --volumes $pod_name $pod_name-database || true
  docker volume rm --force $pod_name
  docker network rm $pod_name || true
}

send_to_pod() {
  ask 9324 '/?Action=CreateQueue&QueueName=pod'
  ask 9324 '/000000000000/pod?Action=SendMessage&MessageBody=Hello'
}

receive_from_pod() {
  ask 9324 '/000000000000/pod?Action=ReceiveMessage&WaitTimeSeconds=5' | grep '<Body>Hello</Body>'
}

# With AOTMode=on, Java exits unless it can use the cache
pod_on_external_database() {
  local limit database=(--network "$pod_name" --env "POLYQUEUE_DATABASE_URL=postgres://polyqueue:pod@database/polyqueue")
  limit=$(in_manifest limits memory)
  trap remove_pod EXIT
  docker network create $pod_name
  docker run --detach --name $pod_name-database --network $pod_name --network-alias database \
    --env POSTGRES_USER=polyqueue --env POSTGRES_PASSWORD=pod --env POSTGRES_DB=polyqueue "${postgres_image:?}"
  start_pod "$limit" "${database[@]}"
  send_to_pod
  start_pod 512Mi "${database[@]}" --env JAVA_OPTS=-XX:AOTMode=on
  receive_from_pod
}

# Because of the manifest's fsGroup, Kubernetes gives the group write access each time it mounts the volume
pod_on_bundled_database() {
  local volume=(--volume "$pod_name:/var/lib/polyqueue")
  start_pod 1Gi "${volume[@]}"
  send_to_pod
  docker stop --time 40 "$container"
  docker run --rm "${volume[@]}" --entrypoint chmod polyqueue -R g+rwX /var/lib/polyqueue
  start_pod 1Gi "${volume[@]}"
  receive_from_pod
}
