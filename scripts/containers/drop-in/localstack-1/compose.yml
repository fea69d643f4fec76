# As a project with a LocalStack before version 2 has it. scripts/containers.sh changes only the name of the image.
services:
  localstack:
    image: localstack/localstack:1.4
    command: start
    ports:
      - "4567"
    environment:
      - SERVICES=sqs
      - EDGE_PORT=4567
      - HOSTNAME_EXTERNAL=localstack
      - DATA_DIR=/tmp/localstack/data
    volumes:
      - ./init:/docker-entrypoint-initaws.d
    healthcheck:
      test: wget -qO- localhost:4567/_localstack/health | jq -e '.features.initScripts == "initialized"'
      interval: 2s
      retries: 300
