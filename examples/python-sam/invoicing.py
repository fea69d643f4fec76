"""A Lambda function that sends an invoice for each stored order that has none yet."""

import json
import os

import boto3

QUEUE_URL = os.environ["QUEUE_URL"]
table = boto3.resource("dynamodb").Table(os.environ["TABLE_NAME"])
sqs = boto3.client("sqs")


def handler(event, context):
    for record in event["Records"]:
        key = {"id": record["body"]}
        order = table.get_item(Key=key, ConsistentRead=True)["Item"]
        if not order.get("invoiced"):
            invoice = {"orderId": order["id"], "amount": int(order["amount"])}
            sqs.send_message(QueueUrl=QUEUE_URL, MessageBody=json.dumps(invoice))
            table.update_item(Key=key, UpdateExpression="SET invoiced = :yes", ExpressionAttributeValues={":yes": True})
