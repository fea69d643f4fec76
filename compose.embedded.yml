# Polyqueue in a single container, with its bundled PostgreSQL: docker compose -f compose.embedded.yml up --build
# Queues and messages are stored in the volume, so they outlive the container.
services:
  polyqueue:
    build: {context: ., target: default}
    image: polyqueue
    pull_policy: build
    ports:
      # To use LocalStack's port: POLYQUEUE_PORT=4566 docker compose -f ... up
      # Only this machine can connect. To allow others: PUBLISH_ADDRESS=0.0.0.0 docker compose -f ... up
      - "${PUBLISH_ADDRESS:-127.0.0.1}:${POLYQUEUE_PORT:-9324}:9324"
    environment:
      # The default endpoint for Lambda functions, passed through from your shell if it is set
      POLYQUEUE_LAMBDA_ENDPOINT:
      # The values for a template's parameters, passed through in the same way
      POLYQUEUE_AWS_TEMPLATE_PARAMETERS:
      # The default region, and whether all clients use it. Don't give them empty defaults, or the server won't start
      POLYQUEUE_AWS_REGION:
      POLYQUEUE_AWS_ONE_REGION:
      # The image is lenient for those who come from other emulators. The jar is not
      POLYQUEUE_AWS_LENIENT: "false"
      POLYQUEUE_QUEUES: optional:${QUEUES_NAME:+${QUEUES_NAME}=}/mnt/${POLYQUEUE_QUEUES:-none}
    secrets:
      - source: queues
        target: /mnt/${POLYQUEUE_QUEUES:-unused}
    volumes:
      - data:/var/lib/polyqueue
    # Gives PostgreSQL time to shut down cleanly
    stop_grace_period: 30s

# The queue file; see docker-compose.yml
secrets:
  queues:
    file: ${POLYQUEUE_QUEUES:-Dockerfile}

volumes:
  data:
