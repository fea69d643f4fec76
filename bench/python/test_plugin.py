"""The Python tutorial's first test, on the server at POLYQUEUE_URL."""

from pathlib import Path

import boto3
import pytest

QUEUES = Path(__file__).parents[1] / "queues"


def send_and_check(polyqueue, **count):
    boto3.client("sqs").send_message(QueueUrl=polyqueue.queue_url("orders"), MessageBody='{"id": 42}')
    polyqueue.expect("orders", "sent", fields={"id": 42}, **count)


@pytest.mark.polyqueue(queues=QUEUES / "two.yaml")
def test_two(polyqueue):
    send_and_check(polyqueue)


@pytest.mark.polyqueue(queues=QUEUES / "twenty.yaml")
def test_twenty(polyqueue):
    send_and_check(polyqueue)


@pytest.mark.polyqueue(queues=QUEUES / "two.yaml")
def test_exactly(polyqueue):
    send_and_check(polyqueue, exactly=1)
