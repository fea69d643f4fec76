# As a project with ElasticMQ has it. scripts/containers.sh changes only the name of the image.
services:
  elasticmq:
    image: softwaremill/elasticmq-native:1.6.14
    command: ["-Dconfig.file=/config/queues.conf"]
    ports:
      - "9324"
      - "9325"
    volumes:
      - ./queues.conf:/config/queues.conf:ro
    healthcheck:
      test: >-
        nc -z localhost 9324 && curl -f http://localhost:9324/health && wget -q --spider http://localhost:9325/ &&
        wget -q -O - '127.0.0.1:9324/?Action=ListQueues'
      interval: 2s
      retries: 300
