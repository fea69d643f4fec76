#!/usr/bin/env bash
# Does what init scripts for LocalStack do: replaces a function, waits for it, connects a queue to it, and sends a
# message. The server needs an endpoint for the function "billing", which then gets the message "hello".
#   scripts/aws-cli-lambda.sh [endpoint, by default http://localhost:9324] [account]
set -euo pipefail

endpoint=${1:-http://localhost:9324}
export AWS_ACCESS_KEY_ID=${2:-000000000000} AWS_SECRET_ACCESS_KEY=secret
export AWS_DEFAULT_REGION=eu-central-1 AWS_PAGER='' AWS_EC2_METADATA_DISABLED=true AWS_MAX_ATTEMPTS=1
unset AWS_PROFILE AWS_SESSION_TOKEN AWS_ENDPOINT_URL AWS_ENDPOINT_URL_SQS AWS_ENDPOINT_URL_LAMBDA

aws() {
  command aws --endpoint-url "$endpoint" --output text "$@"
}

zip=$(mktemp)
trap 'rm -f "$zip"' EXIT
{ printf 'PK\5\6' && head -c 18 /dev/zero; } > "$zip" # an empty archive

if aws lambda get-function --function-name billing; then
  aws lambda delete-function --function-name billing
fi
aws lambda create-function --function-name billing --runtime python3.15 --handler app.handler \
  --role "arn:aws:iam::$AWS_ACCESS_KEY_ID:role/lambda" --zip-file "fileb://$zip"
aws lambda wait function-active-v2 --function-name billing
aws lambda list-functions --query 'Functions[].FunctionName' | grep -w billing
queue=$(aws sqs create-queue --queue-name orders --query QueueUrl)
aws lambda create-event-source-mapping --function-name billing --batch-size 5 \
  --event-source-arn "arn:aws:sqs:$AWS_DEFAULT_REGION:$AWS_ACCESS_KEY_ID:orders"
aws sqs send-message --queue-url "$queue" --message-body hello
