"""Handlers of a test that a queue triggers."""

import http.client
import json
import os
import queue
import socket
import threading
import urllib.parse

import boto3
import pytest

from pytest_polyqueue import CheckFailed, Polyqueue

SQS = boto3.Session()  # keeps the description of the API, which is slow to load
PATIENCE_SECONDS = 60


@pytest.fixture
def account(queues_file, monkeypatch):
    monkeypatch.setenv("POLYQUEUE_TIMEOUT", f"{PATIENCE_SECONDS}s")
    with Polyqueue(os.environ["POLYQUEUE_URL"], queues=queues_file, reset_timeout=0.1) as account:
        yield account


@pytest.fixture
def send(account):
    orders = SQS.resource("sqs", **account.aws).Queue(account.queue_url("orders"))
    return lambda *bodies: [orders.send_message(MessageBody=body)["MessageId"] for body in bodies]


@pytest.fixture
def listeners(monkeypatch):
    """The URL of each listener. For the queue orders-dead, the server gets that of a closed port instead."""
    urls, call = [], Polyqueue._call

    def spy(self, method, path, body=None, /, **query):
        if path.endswith("/triggers"):
            urls.append(urllib.parse.urlsplit(body["endpoint"]))
            if path == "queues/orders-dead/triggers":
                body = body | {"endpoint": "http://127.0.0.1:1/invocations"}
        return call(self, method, path, body, **query)

    monkeypatch.setattr(Polyqueue, "_call", spy)
    return urls


def test_the_handler_gets_batches_and_a_context(account, send):
    calls = []
    send("a", "b", "ü")

    account.trigger("orders", lambda event, context: calls.append((event, context)), batch_size=2)

    account.await_idle("orders")
    assert sorted(len(event["Records"]) for event, _ in calls) == [1, 2]
    assert sorted(record["body"] for event, _ in calls for record in event["Records"]) == ["a", "b", "ü"]
    first, second = (context for _, context in calls)
    assert first.aws_request_id != second.aws_request_id
    assert first.invoked_function_arn.endswith(f":{account.account}:function:{first.function_name}")
    assert 0 < first.get_remaining_time_in_millis() <= 900_000


def test_the_window_filters_and_partial_failures_apply(account, send):
    batches = []

    def handler(event, context):
        batches.append(len(event["Records"]))
        return {"batchItemFailures": [{"itemIdentifier": failing}]}

    account.freeze()
    filters = [{"body": {"kind": ["order"]}}, json.dumps({"body": {"kind": ["refund"]}})]
    account.trigger("orders", handler, batching_window_seconds=20, report_batch_item_failures=True, filters=filters)
    failing, succeeding, filtered = send('{"kind": "order"}', '{"kind": "refund"}', '{"kind": "other"}')
    account.expect("orders", "dropped", message_id=filtered)
    account.expect("orders", "received", at_least=3)
    assert batches == []

    account.advance("20s")

    account.expect("orders", "deleted", message_id=succeeding)
    account.expect("orders", "invokeFailed", message_id=failing)
    assert batches == [2]


def test_invocations_take_turns_by_default(account, send):
    two_running = threading.Barrier(2, timeout=0.3)
    send("a", "b")

    account.trigger("orders", lambda event, context: two_running.wait(), batch_size=1)

    assert "BrokenBarrierError" in account.expect("orders", "invokeFailed")[0]["reason"]


def test_concurrency_can_be_raised(account, send):
    all_running = threading.Barrier(6, timeout=PATIENCE_SECONDS)
    send(*"abcdef")

    account.trigger("orders", lambda event, context: all_running.wait(), batch_size=1, concurrency=6)

    account.await_idle("orders")
    assert account.events("orders", "invokeFailed") == []


def fails_an_assertion(event, context):
    assert not event, "telltale"


@pytest.mark.parametrize(
    ("handler", "quoted"),
    [
        (lambda event, context: event["telltale"], "KeyError.*telltale"),
        (fails_an_assertion, "AssertionError.*telltale"),
        (lambda event, context: pytest.fail("telltale"), "Failed.*telltale"),
        (lambda event, context: context, "TypeError.*not JSON serializable"),
    ],
)
def test_a_failed_check_quotes_the_exception(account, send, handler, quoted):
    account.trigger("orders", handler)
    send("a")
    account.expect("orders", "invokeFailed")

    with pytest.raises(CheckFailed, match=quoted):
        account.expect("orders", "deleted", wait=0)


def test_a_stopped_trigger_finishes_its_invocation_and_gets_no_other(account, send, listeners):
    started, may_end = queue.Queue(), threading.Event()
    with account.trigger("orders", lambda event, context: started.put(event) or may_end.wait(PATIENCE_SECONDS)):
        send("a")
        started.get(timeout=PATIENCE_SECONDS)

    may_end.set()
    send("b")

    account.expect("orders", "deleted", body="a")
    account.expect_none("orders", "received", body="b", allow_pending=True)
    with pytest.raises(ConnectionRefusedError):
        socket.create_connection((listeners[0].hostname, listeners[0].port))


def test_only_the_secret_path_is_served(account, listeners):
    account.trigger("orders", print)
    connection = http.client.HTTPConnection(listeners[0].netloc)

    connection.request("POST", "/2015-03-31/functions/function/invocations")

    assert connection.getresponse().status == 404


def test_mistakes_fail_at_once(account, listeners):
    with pytest.raises(CheckFailed, match="container"):
        account.trigger("orders-dead", print)
    with pytest.raises(ValueError, match="Maximum batch window in seconds must be greater than 0"):
        account.trigger("orders", print, batch_size=11)
    with pytest.raises(TypeError, match="list of patterns"):
        account.trigger("orders", print, filters={"body": ["a"]})
    for url in listeners:
        with pytest.raises(ConnectionRefusedError):
            socket.create_connection((url.hostname, url.port))


def test_a_trigger_ends_with_its_test_or_fixture(project, monkeypatch):
    monkeypatch.setenv("POLYQUEUE_TIMEOUT", f"{PATIENCE_SECONDS}s")
    project.makeini("[pytest]\npolyqueue_queues = queues.yaml")
    project.makepyfile(
        """
        import boto3
        import pytest, threading

        def send(polyqueue):
            boto3.client("sqs").send_message(QueueUrl=polyqueue.queue_url("orders"), MessageBody="a")

        @pytest.fixture(scope="class")
        def for_the_class(polyqueue_session):
            polyqueue_session.trigger("orders", lambda event, context: None)

        # The guide to testing quotes this
        def test_an_order_is_billed(polyqueue):
            billed = []

            def handler(event, context):
                billed.extend(record["body"] for record in event["Records"])

            polyqueue.trigger("orders", handler)

            boto3.client("sqs").send_message(QueueUrl=polyqueue.queue_url("orders"), MessageBody="42")

            polyqueue.expect("orders", "deleted")
            assert billed == ["42"]

        @pytest.mark.usefixtures("for_the_class")
        class TestShared:
            @pytest.mark.parametrize("time", [1, 2])
            def test_is_triggered(self, polyqueue, time):
                send(polyqueue)
                polyqueue.await_idle("orders")

        def test_afterwards(polyqueue):
            send(polyqueue)
            polyqueue.expect_none("orders", "received", allow_pending=True)
            assert "polyqueue" not in [thread.name for thread in threading.enumerate()]
        """
    )

    project.runpytest_subprocess().assert_outcomes(passed=4)
