"""A Lambda function that sends an invoice for each stored order that has none yet."""

import json

import shop


def lambda_handler(event, context):
    for record in event["Records"]:
        key = {"id": record["body"]}
        order = shop.table.get_item(Key=key, ConsistentRead=True)["Item"]
        if not order.get("invoiced"):
            invoice = {"orderId": order["id"], "amount": int(order["amount"])}
            shop.send(json.dumps(invoice))
            shop.table.update_item(
                Key=key, UpdateExpression="SET invoiced = :yes", ExpressionAttributeValues={":yes": True}
            )
