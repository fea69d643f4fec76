#!/bin/bash
set -euo pipefail

until curl -s http://localhost:4566/_localstack/health | grep -q '"sqs": "running"'; do sleep 1; done
wget -qO /var/lib/localstack/health.json http://localhost:4566/_localstack/health

url=$(awslocal sqs create-queue --queue-name orders | jq -r .QueueUrl)
aws --endpoint-url=http://localhost:4566 sqs send-message --queue-url "$url" --message-body first
