"""A Lambda function that stores each order, and passes its ID on."""

import json
import os

import boto3

QUEUE_URL = os.environ["QUEUE_URL"]
table = boto3.resource("dynamodb").Table(os.environ["TABLE_NAME"])
sqs = boto3.client("sqs")


def handler(event, context):
    for record in event["Records"]:
        order = json.loads(record["body"])
        table.update_item(
            Key={"id": order["id"]},
            UpdateExpression="SET amount = :amount",
            ExpressionAttributeValues={":amount": order["amount"]},
        )
        sqs.send_message(QueueUrl=QUEUE_URL, MessageBody=order["id"])
