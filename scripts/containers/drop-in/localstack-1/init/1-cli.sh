awslocal sqs create-queue --queue-name needs-the-cli
