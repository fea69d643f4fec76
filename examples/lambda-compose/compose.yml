# A queue that triggers a function in AWS's base image for Lambda: docker compose up --build
services:
  polyqueue:
    build: {context: ../.., target: default}
    image: polyqueue
    pull_policy: build
    environment:
      POLYQUEUE_QUEUES: /etc/polyqueue/queues.yaml
    volumes:
      - ./queues.yaml:/etc/polyqueue/queues.yaml:ro
    ports:
      - "127.0.0.1:${POLYQUEUE_PORT:-9324}:9324"

  billing:
    image: docker.io/amazon/aws-lambda-python:3.15
    command: billing.handler
    volumes:
      - ./billing.py:/var/task/billing.py:ro
