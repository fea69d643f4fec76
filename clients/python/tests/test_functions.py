"""The variables and the timeout that a template gives a handler."""

import os
import queue
import sys
import threading
from pathlib import Path

import boto3
import pytest

from pytest_polyqueue import Polyqueue, client

TEMPLATE = Path(__file__).with_name("functions.yaml")
SQS = boto3.Session()  # keeps the description of the API, which is slow to load
PATIENCE_SECONDS = 60


@pytest.fixture
def account(monkeypatch):
    monkeypatch.setenv("POLYQUEUE_TIMEOUT", f"{PATIENCE_SECONDS}s")
    monkeypatch.setattr(client, "_printed", set())
    with Polyqueue(os.environ["POLYQUEUE_URL"], queues=TEMPLATE, reset_timeout=0) as account:
        yield account


@pytest.fixture
def write_module(tmp_path, monkeypatch):
    monkeypatch.syspath_prepend(tmp_path)
    return (tmp_path / "function.py").write_text


@pytest.fixture
def hold(account):
    """Makes the function First run until the test sets the event that this returns."""
    started, may_end = threading.Event(), threading.Event()

    def start():
        account.trigger("First", lambda event, context: started.set() or may_end.wait(PATIENCE_SECONDS))
        send(account, "A")
        assert started.wait(PATIENCE_SECONDS)
        return may_end

    yield start
    may_end.set()


def send(account, name):
    SQS.client("sqs", **account.aws).send_message(QueueUrl=account.queue_url(name), MessageBody="a")


def test_a_module_is_loaded_for_each_account_and_function(account, write_module):
    write_module(
        "import os\nURL = os.environ['QUEUE_URL']\n"
        "def handler(event, context): raise ValueError(URL, os.environ.get('ONLY_FIRST'))"
    )
    with Polyqueue(account.endpoint, queues=TEMPLATE) as other:
        for each in (account, other):
            each.trigger("First", "function.handler")
            each.trigger("Second", "function.handler")
            for source, target, only_first in (("A", "OutA", "first"), ("B", "OutB", None)):
                send(each, source)
                assert str((each.queue_url(target), only_first)) in each.expect(source, "invokeFailed")[0]["reason"]

    assert "QUEUE_URL" not in os.environ
    assert "function" not in sys.modules


@pytest.mark.parametrize("name", ["orders", "Ordering"])
def test_a_function_with_its_queues_name_gets_its_variables(tmp_path, write_module, name):
    template = tmp_path / "template.yaml"
    template.write_text(
        """
        Transform: AWS::Serverless-2016-10-31
        Resources:
          Queue: {Type: AWS::SQS::Queue, Properties: {QueueName: orders}}
          Ordering:
            Type: AWS::Serverless::Function
            Properties:
              FunctionName: orders
              Environment: {Variables: {STAGE: staging}}
              Events: {Job: {Type: SQS, Properties: {Queue: !GetAtt Queue.Arn}}}
        """
    )
    write_module("import os\nSTAGE = os.environ['STAGE']\ndef handler(event, context): raise ValueError(STAGE)")
    with Polyqueue(os.environ["POLYQUEUE_URL"], queues=template) as account:
        account.trigger(name, "function.handler")
        send(account, "orders")

        assert "staging" in account.expect("orders", "invokeFailed", wait=PATIENCE_SECONDS)[0]["reason"]


def test_modules_with_the_same_name_must_be_told_apart(account, tmp_path, monkeypatch):
    for directory in ("ordering", "send-invoice"):
        (tmp_path / directory).mkdir()
        (tmp_path / directory / "app.py").write_text(f"def handler(event, context): raise ValueError('{directory}')")
        monkeypatch.syspath_prepend(tmp_path / directory)
    monkeypatch.syspath_prepend(tmp_path)

    with pytest.raises(ImportError, match=r"ordering.app.py or .*send-invoice.app.py"):
        account.trigger("First", "app.handler")

    for function, source, directory in (("First", "A", "ordering"), ("Second", "B", "send-invoice")):
        account.trigger(function, f"{directory}/app.handler")
        send(account, source)
        assert directory in account.expect(source, "invokeFailed")[0]["reason"]


def test_a_running_handler_finds_its_own_module(account, write_module):
    write_module("import pickle\nclass Order: pass\ndef handler(event, context): pickle.dumps(Order())")
    account.trigger("First", "function.handler")
    send(account, "A")

    account.expect("A", "deleted")
    assert "function" not in sys.modules


def test_neither_the_shell_nor_the_template_supplies_what_it_must_not(account, monkeypatch, capsys):
    monkeypatch.setenv("TOKEN", "real")
    monkeypatch.setenv("QUEUE_URL", "real")
    monkeypatch.setenv("AWS_ENDPOINT_URL_SQS", account.endpoint)
    seen = {}
    account.environment("Second")
    account.environment("First")
    account.trigger("First", lambda event, context: seen.update(os.environ))
    send(account, "A")
    account.expect("A", "deleted")

    assert seen["QUEUE_URL"] == account.queue_url("OutA")
    assert seen["AWS_ENDPOINT_URL_SQS"] == account.endpoint
    assert not {"TOKEN", "AWS_PROFILE"} & seen.keys()
    assert os.environ["TOKEN"] == os.environ["QUEUE_URL"] == "real"
    [note] = [line for line in capsys.readouterr().err.splitlines() if "does not get" in line]
    assert all(word in note for word in ("First", "TOKEN", "key secretsmanager:x"))


def test_a_module_that_cannot_be_loaded_fails_at_once_and_leaves_no_trigger(account, write_module):
    write_module("import os\nos.environ['ONLY_FIRST']")

    with pytest.raises(KeyError, match="ONLY_FIRST"):
        account.trigger("Second", "function.handler")
    with pytest.raises(ModuleNotFoundError, match="pythonpath"):
        account.trigger("Second", "missing.handler")

    assert "QUEUE_URL" not in os.environ
    account.trigger("Second", print)
    send(account, "B")
    account.expect("B", "deleted")


def test_functions_take_turns_and_waiting_does_not_count_toward_the_timeout(account, hold):
    seen = queue.Queue()
    account.trigger("Slow", lambda event, context: seen.put(os.environ.get("ONLY_FIRST")))
    may_end = hold()
    send(account, "C")
    account.expect("C", "received")
    with pytest.raises(queue.Empty):
        seen.get(timeout=1.5)  # longer than the function's Timeout

    may_end.set()

    assert seen.get(timeout=PATIENCE_SECONDS) is None
    account.expect("C", "deleted")
    assert account.warnings() == []


def test_a_turn_has_a_deadline_and_ends_with_the_test(account, hold, monkeypatch):
    monkeypatch.setattr("pytest_polyqueue.variables.TURN_SECONDS", 0.1)
    account.trigger("Second", print)
    hold()
    send(account, "B")

    assert "Second waited 0.1 s for First" in account.expect("B", "invokeFailed")[0]["reason"]
    account.reset()
    assert "ONLY_FIRST" not in os.environ


def test_the_context_counts_down_from_the_timeout(account):
    remaining = queue.Queue()
    account.trigger("Second", lambda event, context: remaining.put(context.get_remaining_time_in_millis()))
    send(account, "B")

    assert 500_000 < remaining.get(timeout=PATIENCE_SECONDS) <= 600_000


def test_a_handler_that_outlasts_its_timeout_finishes_with_a_warning(account):
    def handler(event, context):
        for _ in range(100):
            if not account.warnings():
                threading.Event().wait(0.1)

    account.trigger("Slow", handler)
    send(account, "C")

    account.expect("C", "deleted")
    [warning] = account.warnings()
    assert "Slow ran longer than its Timeout of 1 s" in warning
    account.reset()
    assert account.warnings() == []


def test_a_handler_that_outlasts_its_test_does_not_blame_the_next_one(account):
    started, next_test, overdue = threading.Event(), threading.Event(), threading.Event()

    def handler(event, context):
        started.set()
        next_test.wait(PATIENCE_SECONDS)
        threading.Event().wait(1.2)  # longer than the function's Timeout
        overdue.set()

    account.trigger("Slow", handler)
    send(account, "C")
    assert started.wait(PATIENCE_SECONDS)
    account.reset()
    next_test.set()

    assert overdue.wait(PATIENCE_SECONDS)
    assert account.warnings() == []


def test_loading_does_not_count_toward_the_timeout(account, write_module):
    write_module("import time\ntime.sleep(1.2)\ndef handler(event, context): pass")
    send(account, "C")

    account.trigger("Slow", "function.handler")

    account.expect("C", "deleted")
    assert account.warnings() == []
