"""Sends one invoice for each order."""

import functools
import json
import logging

import boto3

sqs = boto3.resource("sqs")

invoiced = set()  # a real application keeps these in its database


@functools.cache
def queue(name):
    return sqs.get_queue_by_name(QueueName=name)


def invoice(order):
    if order["amount"] < 0:
        raise ValueError(f"Order {order['id']} has a negative amount")
    if order["id"] not in invoiced:
        queue("invoices").send_message(MessageBody=json.dumps({"orderId": order["id"], "amount": order["amount"]}))
        invoiced.add(order["id"])


def main():
    while True:
        for message in queue("orders").receive_messages(MaxNumberOfMessages=10, WaitTimeSeconds=20):
            try:
                invoice(json.loads(message.body))
                message.delete()
            except Exception:
                logging.exception("Message %s will be delivered again", message.message_id)


if __name__ == "__main__":
    main()
