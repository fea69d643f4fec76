import json
from unittest import mock

import boto3
import pytest
from moto import mock_aws


@pytest.fixture
def table(polyqueue, monkeypatch):
    """moto answers DynamoDB's requests, while those for SQS go to Polyqueue."""
    monkeypatch.delenv("AWS_ENDPOINT_URL", raising=False)  # moto intercepts only AWS's own hosts
    with mock_aws():
        yield boto3.resource("dynamodb").create_table(
            TableName=polyqueue.environment("Ordering")["TABLE_NAME"],
            BillingMode="PAY_PER_REQUEST",
            AttributeDefinitions=[{"AttributeName": "id", "AttributeType": "S"}],
            KeySchema=[{"AttributeName": "id", "KeyType": "HASH"}],
        )


@pytest.fixture(autouse=True)
def ordering(polyqueue, table):
    return polyqueue.trigger("Ordering", "ordering/app.lambda_handler")


@pytest.fixture(autouse=True)
def invoicing(polyqueue, table):
    return polyqueue.trigger("Invoicing", "invoicing/app.lambda_handler")


def place_order(polyqueue, **order):
    boto3.client("sqs").send_message(QueueUrl=polyqueue.queue_url("Orders"), MessageBody=json.dumps(order))


def test_an_order_is_stored_and_invoiced(polyqueue, table):
    place_order(polyqueue, id="42", amount=10)

    polyqueue.expect("Invoices", "sent", fields={"orderId": "42", "amount": 10}, exactly=1)
    polyqueue.await_idle("StoredOrders")
    assert table.get_item(Key={"id": "42"})["Item"] == {"id": "42", "amount": 10, "invoiced": True}


def test_a_repeated_order_is_invoiced_once(polyqueue):
    place_order(polyqueue, id="43", amount=10)
    place_order(polyqueue, id="43", amount=10)

    polyqueue.expect("StoredOrders", "deleted", exactly=2)
    polyqueue.expect("Invoices", "sent", exactly=1)


def test_an_invoice_that_cannot_be_sent_is_retried(polyqueue, invoicing):
    with mock.patch.object(invoicing.module("shop"), "send", side_effect=ConnectionError):
        place_order(polyqueue, id="44", amount=10)
        polyqueue.expect("StoredOrders", "invokeFailed")

    polyqueue.advance("30s")  # the visibility timeout

    polyqueue.expect("Invoices", "sent", fields={"orderId": "44"}, exactly=1)
