# As a project with LocalStack has it. scripts/containers.sh changes only the name of the image.
services:
  localstack:
    image: localstack/localstack:4
    ports:
      - "4566"
      - "4510-4512"
    environment:
      - SERVICES=sqs
      - DEBUG=1
      - LOCALSTACK_HOST=localstack
      - AWS_DEFAULT_REGION=eu-west-1
      - DOCKER_HOST=unix:///var/run/docker.sock
    volumes:
      - ./ready.d:/etc/localstack/init/ready.d
      - ./volume:/var/lib/localstack
    healthcheck:
      test: >-
        curl -sf localhost:4566/_localstack/init/ready | grep -q '"completed": true,' &&
        curl -sf localhost:4566/_localstack/health | grep -q '"sqs": "available"' &&
        awslocal sqs get-queue-url --queue-name orders
      interval: 5s
      timeout: 60s
      retries: 120

  setup:
    image: localstack/localstack:4
    depends_on:
      localstack:
        condition: service_healthy
    environment:
      - LOCALSTACK_HOST=localstack
      - DEFAULT_REGION=eu-west-1
    entrypoint: ["/bin/sh", "-c"]
    command: ["awslocal sqs create-queue --queue-name from-setup"]
