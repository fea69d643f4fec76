"""A message fails three times and is dead-lettered: with the plugin at POLYQUEUE_URL, or else at AWS_ENDPOINT_URL.

The plugin moves the clock past a real visibility timeout. Other servers get the shortest timeout, and the test sleeps.
"""

import json
import os
import time
import uuid
from collections.abc import Callable

import boto3
import pytest

HAS_CLOCK = "POLYQUEUE_URL" in os.environ
TIMEOUT_SECONDS = 30 if HAS_CLOCK else 1

pytestmark = [pytest.mark.polyqueue] if HAS_CLOCK else []


@pytest.fixture(autouse=True, params=range(3))
def repetition() -> None:
    """Runs the test three times."""


@pytest.fixture
def pass_time(request: pytest.FixtureRequest) -> Callable[[float], object]:
    return request.getfixturevalue("polyqueue").advance if HAS_CLOCK else time.sleep


def test_retries(pass_time: Callable[[float], object]) -> None:
    sqs = boto3.resource("sqs")
    dead = sqs.create_queue(QueueName=uuid.uuid4().hex)
    policy = json.dumps({"deadLetterTargetArn": dead.attributes["QueueArn"], "maxReceiveCount": 3})
    attributes = {"VisibilityTimeout": str(TIMEOUT_SECONDS), "RedrivePolicy": policy}
    orders = sqs.create_queue(QueueName=uuid.uuid4().hex, Attributes=attributes)
    orders.send_message(MessageBody="42")

    for _ in range(3):
        assert orders.receive_messages()
        pass_time(TIMEOUT_SECONDS + 0.05)

    assert not orders.receive_messages()
    assert dead.receive_messages(WaitTimeSeconds=5)
