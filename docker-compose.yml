# Polyqueue with PostgreSQL in a separate container: docker compose up --build
# To load a queue file: POLYQUEUE_QUEUES=./queues.yaml docker compose up --build
# To load and name a template: QUEUES_NAME=shop POLYQUEUE_QUEUES=./template.yaml docker compose up --build
# Add compose.keys.yml before you expose the port. For a single container, see compose.embedded.yml.
services:
  postgres:
    image: docker.io/library/postgres:18 # 19 cannot open the volumes that 18 wrote
    command: postgres -c autovacuum_naptime=5s # deleted messages keep their space until a vacuum
    environment:
      POSTGRES_DB: polyqueue
      POSTGRES_USER: polyqueue
      POSTGRES_PASSWORD: polyqueue
    volumes:
      - postgres:/var/lib/postgresql
    healthcheck:
      test: ["CMD-SHELL", "pg_isready -h 127.0.0.1 -U polyqueue -d polyqueue"]
      interval: 2s
      timeout: 5s
      retries: 450 # 15 minutes, because "up" fails if a slow start uses them all

  polyqueue:
    build: {context: ., target: default}
    image: polyqueue
    pull_policy: build
    depends_on:
      postgres:
        condition: service_healthy
    environment:
      POLYQUEUE_DATABASE_URL: jdbc:postgresql://postgres:5432/polyqueue
      POLYQUEUE_DATABASE_USER: polyqueue
      POLYQUEUE_DATABASE_PASSWORD: polyqueue
      # The test tools let any caller read or delete all messages. Turn them off if your messages matter.
      POLYQUEUE_TEST_TOOLS: "true"
      # The image is lenient for those who come from other emulators. The jar is not
      POLYQUEUE_AWS_LENIENT: "false"
      POLYQUEUE_QUEUES: optional:${QUEUES_NAME:+${QUEUES_NAME}=}/mnt/${POLYQUEUE_QUEUES:-none}
      # The values for a template's parameters, passed through from your shell if they are set
      POLYQUEUE_AWS_TEMPLATE_PARAMETERS:
      # The default region, and whether all clients use it. Don't give them empty defaults, or the server won't start
      POLYQUEUE_AWS_REGION:
      POLYQUEUE_AWS_ONE_REGION:
    secrets:
      - source: queues
        target: /mnt/${POLYQUEUE_QUEUES:-unused}
    ports:
      # To use LocalStack's port: POLYQUEUE_PORT=4566 docker compose up
      # Only this machine can connect. To allow others: PUBLISH_ADDRESS=0.0.0.0 docker compose up
      - "${PUBLISH_ADDRESS:-127.0.0.1}:${POLYQUEUE_PORT:-9324}:9324"
    stop_grace_period: 30s

# The queue file. Unlike a volume, a secret can have a path such as queues.yaml in every version of Compose, and Docker
# refuses to start if it is missing. Without a queue file, a placeholder is mounted where the server does not look.
secrets:
  queues:
    file: ${POLYQUEUE_QUEUES:-Dockerfile}

volumes:
  postgres:
