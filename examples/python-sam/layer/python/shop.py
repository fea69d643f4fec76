"""The layer that both functions use. Each gives it a different queue."""

import os

import boto3

QUEUE_URL = os.environ["QUEUE_URL"]
table = boto3.resource("dynamodb").Table(os.environ["TABLE_NAME"])
sqs = boto3.client("sqs")


def send(body):
    sqs.send_message(QueueUrl=QUEUE_URL, MessageBody=body)
