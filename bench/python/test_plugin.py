"""The Python tutorial's first test, on the server at POLYQUEUE_URL."""

from pathlib import Path

import boto3
import pytest

pytestmark = pytest.mark.polyqueue(queues=Path(__file__).with_name("queues.yaml"))


def send(polyqueue):
    boto3.client("sqs").send_message(QueueUrl=polyqueue.queue_url("orders"), MessageBody='{"id": 42}')


def test_the_tutorial(polyqueue):
    send(polyqueue)
    polyqueue.expect("orders", "sent", fields={"id": 42})


def test_the_tutorial_with_exactly(polyqueue):
    send(polyqueue)
    polyqueue.expect("orders", "sent", fields={"id": 42}, exactly=1)
