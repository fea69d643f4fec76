# Two Polyqueue servers on Citus, with a coordinator and two workers: docker compose -f compose.citus.yml up --build
# This is a demonstration: on one machine, it is slower than docker-compose.yml. See docs/operations/scaling.md.
# Change the password before you expose the ports.
x-citus: &citus
  image: docker.io/citusdata/citus:13.2.0 # the version that the Citus tests have passed with
  # Moving shards requires logical replication. The short interval completes interrupted commits soon after a crash.
  # Deleted messages keep their space until a vacuum.
  command: postgres -c max_connections=300 -c wal_level=logical -c citus.recover_2pc_interval=5s -c autovacuum_naptime=5s
  environment:
    # The image creates the extension in this database
    POSTGRES_DB: polyqueue
    POSTGRES_USER: polyqueue
    POSTGRES_PASSWORD: &password polyqueue
    # Each node uses this password to log in to the others
    PGPASSWORD: *password
  healthcheck:
    test: ["CMD-SHELL", "pg_isready -h 127.0.0.1 -U polyqueue -d polyqueue"]
    interval: 2s
    timeout: 5s
    retries: 450 # 15 minutes, because "up" fails if a slow start uses them all

x-polyqueue: &polyqueue
  image: polyqueue
  depends_on:
    register-workers:
      condition: service_completed_successfully
  environment:
    POLYQUEUE_DATABASE_URL: jdbc:postgresql://coordinator:5432/polyqueue
    POLYQUEUE_DATABASE_NODES: worker-1:5432,worker-2:5432
    POLYQUEUE_DATABASE_USER: polyqueue
    POLYQUEUE_DATABASE_PASSWORD: *password
    # The image is lenient for those who come from other emulators. The jar is not
    POLYQUEUE_AWS_LENIENT: "false"
    POLYQUEUE_QUEUES: optional:${QUEUES_NAME:+${QUEUES_NAME}=}/mnt/${POLYQUEUE_QUEUES:-none}
  secrets:
    - source: queues
      target: /mnt/${POLYQUEUE_QUEUES:-unused}
  stop_grace_period: 30s

services:
  coordinator:
    <<: *citus
    volumes:
      - coordinator:/var/lib/postgresql/data

  worker-1:
    <<: *citus
    volumes:
      - worker-1:/var/lib/postgresql/data

  worker-2:
    <<: *citus
    volumes:
      - worker-2:/var/lib/postgresql/data

  # Must run before the first server distributes the tables. It is safe to run again.
  register-workers:
    image: docker.io/citusdata/citus:13.2.0
    depends_on:
      coordinator:
        condition: service_healthy
      worker-1:
        condition: service_healthy
      worker-2:
        condition: service_healthy
    environment:
      PGPASSWORD: *password
    entrypoint: [psql, --host=coordinator, --username=polyqueue, --dbname=polyqueue, --set=ON_ERROR_STOP=1]
    command:
      - --command=SELECT citus_set_coordinator_host('coordinator', 5432)
      - --command=SELECT citus_add_node('worker-1', 5432)
      - --command=SELECT citus_add_node('worker-2', 5432)
    healthcheck:
      disable: true

  # Only this machine can connect. To allow others: PUBLISH_ADDRESS=0.0.0.0 docker compose -f compose.citus.yml up
  polyqueue-1:
    <<: *polyqueue
    build: {context: ., target: default}
    pull_policy: build
    ports:
      - "${PUBLISH_ADDRESS:-127.0.0.1}:${POLYQUEUE_PORT:-9324}:9324"

  polyqueue-2:
    <<: *polyqueue
    pull_policy: never
    ports:
      - "${PUBLISH_ADDRESS:-127.0.0.1}:${SECOND_PORT:-9334}:9324"

# The queue file; see docker-compose.yml
secrets:
  queues:
    file: ${POLYQUEUE_QUEUES:-Dockerfile}

volumes:
  coordinator:
  worker-1:
  worker-2:
