"""A Lambda function that stores each order, and passes its ID on."""

import json

import shop


def lambda_handler(event, context):
    for record in event["Records"]:
        order = json.loads(record["body"])
        shop.table.update_item(
            Key={"id": order["id"]},
            UpdateExpression="SET amount = :amount",
            ExpressionAttributeValues={":amount": order["amount"]},
        )
        shop.send(order["id"])
