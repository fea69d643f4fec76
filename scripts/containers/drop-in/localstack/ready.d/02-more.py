import boto3

boto3.client("sqs", endpoint_url="http://localhost:4566").create_queue(QueueName="from-python")
