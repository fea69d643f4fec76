"""Tests whose consumers poll for 20 seconds: with the plugin at POLYQUEUE_URL, or else at AWS_ENDPOINT_URL."""

import os
import threading
import time
import uuid
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import boto3
import celery
import mns.account
import mns.mns_exception
import mns.queue
import pytest
from celery.contrib.testing.worker import start_worker

import oci

POLL_SECONDS = 20
PAUSE_SECONDS = 0.2  # as in an exact check, so that the consumer is polling again when the test ends
QUEUES = Path(__file__).parents[1] / "queues" / "clouds.yaml"

pytestmark = [pytest.mark.polyqueue(queues=QUEUES)] if "POLYQUEUE_URL" in os.environ else []

type Start = Callable[[Callable[[], object]], threading.Event]


@pytest.fixture
def repetition() -> None:
    """Runs each test once."""


@pytest.fixture
def start_loop() -> Iterator[Start]:
    """Repeats a poll in a thread. The event is set when a poll has returned messages."""
    stopped, handled = threading.Event(), threading.Event()
    threads = []

    def start(poll: Callable[[], object]) -> threading.Event:
        def loop() -> None:
            while not stopped.is_set():
                if poll():
                    handled.set()

        threads.append(threading.Thread(target=loop))
        threads[-1].start()
        return handled

    yield start
    stopped.set()
    for thread in threads:
        thread.join()


def await_consumer(handled: threading.Event) -> None:
    assert handled.wait(60)
    time.sleep(PAUSE_SECONDS)


def test_boto3_thread(start_loop: Start) -> None:
    queue = boto3.resource("sqs").create_queue(QueueName=uuid.uuid4().hex)
    handled = start_loop(lambda: [each.delete() for each in queue.receive_messages(WaitTimeSeconds=POLL_SECONDS)])
    queue.send_message(MessageBody="42")
    await_consumer(handled)


def test_oci_loop(polyqueue: Any, start_loop: Start) -> None:
    client = oci.queue.QueueClient(oci.config.from_file(polyqueue.oci_config_file), service_endpoint=polyqueue.endpoint)
    queue = polyqueue.queue_id("orders")

    def poll() -> list[object]:
        messages = client.get_messages(queue, timeout_in_seconds=POLL_SECONDS).data.messages
        return [client.delete_message(queue, each.receipt) for each in messages]

    handled = start_loop(poll)
    client.put_messages(queue, {"messages": [{"content": "42"}]})
    await_consumer(handled)


def test_mns_loop(polyqueue: Any, start_loop: Start) -> None:
    consumer, producer = (  # a client has one connection
        mns.account.Account(polyqueue.endpoint, polyqueue.access_key_id, polyqueue.secret_access_key).get_queue(
            "orders"
        )
        for _ in range(2)
    )

    def poll() -> bool:
        try:
            consumer.delete_message(consumer.receive_message(POLL_SECONDS).receipt_handle)
        except mns.mns_exception.MNSServerException:  # an empty queue
            return False
        return True

    handled = start_loop(poll)
    producer.send_message(mns.queue.Message("42"))
    await_consumer(handled)


@pytest.fixture
def worker_thread() -> Iterator[tuple[celery.Celery, threading.Event]]:
    app = celery.Celery(broker="sqs://")
    app.conf.task_default_queue = uuid.uuid4().hex
    app.conf.broker_transport_options = {"wait_time_seconds": POLL_SECONDS}
    handled = threading.Event()

    @app.task(name="handle", shared=False)
    def handle() -> None:
        handled.set()

    with start_worker(app, perform_ping_check=False, shutdown_timeout=60):
        yield app, handled


def test_celery(worker_thread: tuple[celery.Celery, threading.Event]) -> None:
    app, handled = worker_thread
    app.send_task("handle")
    await_consumer(handled)
