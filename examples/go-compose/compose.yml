# Polyqueue, a worker and its tests: docker compose up --build --exit-code-from test
services:
  polyqueue:
    image: polyqueue
    pull_policy: never # you built it
    environment:
      POLYQUEUE_THROWAWAY: "true" # start empty every time, and keep nothing
      POLYQUEUE_QUEUES: /etc/polyqueue/queues.yaml
      POLYQUEUE_AWS_LENIENT: "false" # reject what AWS would reject
    volumes:
      - ./queues.yaml:/etc/polyqueue/queues.yaml:ro
    ports:
      - "127.0.0.1:${POLYQUEUE_PORT:-9324}:9324"

  worker:
    build: .
    depends_on:
      polyqueue:
        condition: service_healthy
    environment:
      AWS_ENDPOINT_URL_SQS: http://polyqueue:9324
      AWS_REGION: us-east-1
      AWS_ACCESS_KEY_ID: any
      AWS_SECRET_ACCESS_KEY: any

  test:
    build: .
    command: go test -v
    depends_on:
      polyqueue:
        condition: service_healthy
      worker:
        condition: service_started
    environment:
      POLYQUEUE_URL: http://polyqueue:9324
