import boto3


def test_unpaid_orders_expire(polyqueue):
    orders = boto3.resource("sqs").create_queue(QueueName="orders")
    orders.send_message(MessageBody='{"id": "42"}')

    polyqueue.advance("14d")

    polyqueue.expect("orders", "expired", fields={"id": "42"}, exactly=1)
