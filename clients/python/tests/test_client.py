import configparser
import datetime
import inspect
import os
from pathlib import Path

import boto3
import pytest
import requests
from botocore.exceptions import ClientError
from cryptography.hazmat.primitives.serialization import load_pem_private_key

from pytest_polyqueue import CheckFailed, Fault, Polyqueue

SQS = boto3.Session()  # keeps the description of the API, which is slow to load


@pytest.fixture
def account(queues_file):
    with Polyqueue(os.environ["POLYQUEUE_URL"], queues=queues_file, reset_timeout=0.1) as account:
        yield account


@pytest.fixture
def orders(account):
    return SQS.resource("sqs", **account.aws).Queue(account.queue_url("orders"))


def test_every_criterion_selects_events(account):
    payments = SQS.resource("sqs", **account.aws).Queue(account.queue_url("payments.fifo"))
    body = '{"id":42,"customer":{"vip":true,"name":null},"type":"a&b"}'
    color = {"color": {"DataType": "String", "StringValue": "red"}}
    payments.send_message(MessageBody="other", MessageGroupId="us")
    id = payments.send_message(MessageBody=body, MessageAttributes=color, MessageGroupId="eu")["MessageId"]
    first, second = account.expect("payments.fifo", exactly=2)

    for criteria in (
        {"fields": {"id": 42, "customer.vip": True, "customer.name": None, "type": "a&b"}},
        {"attributes": {"color": "red"}},
        {"body": body},
        {"body_contains": "vip"},
        {"message_id": id},
        {"message_group": "eu"},
        {"after": first["number"]},
    ):
        assert account.events("payments.fifo", "sent", **criteria) == [second], criteria
    with pytest.raises(TypeError, match="body must be a string"):
        account.expect_none("orders", body={"id": 42})


def test_a_list_of_several_megabytes_is_read(account, orders):
    bodies = [letter + "é" * 400_000 for letter in "abcde"]
    for body in bodies:
        orders.send_message(MessageBody=body)

    assert [event["body"] for event in account.events("orders", "sent")] == bodies


def test_a_check_for_none_fails_beside_a_near_miss_unless_that_is_allowed(account, orders):
    orders.send_message(MessageBody='{"order_id": 7}')

    with pytest.raises(CheckFailed, match=r"(?s)but it has body\.order_id.*allow_near_miss"):
        account.expect_none("orders", fields={"orderId": 7}, allow_pending=True)
    account.expect_none("orders", fields={"orderId": 7}, allow_pending=True, allow_near_miss=True)

    assert account.warnings() == []


CHECKS = ["expect", "expect_none", "events", "expect_request", "requests"]


@pytest.mark.parametrize("check", CHECKS)
def test_a_check_declares_typed_keyword_only_parameters(account, check):
    parameters = inspect.signature(getattr(account, check)).parameters.values()

    assert {each.name for each in parameters if each.kind != each.KEYWORD_ONLY} <= {"queue", "type", "action"}
    assert all(each.annotation is not each.empty for each in parameters)
    with pytest.raises(TypeError, match=rf"\b{check}\(\) got an unexpected keyword argument 'topik'"):
        getattr(account, check)(topik="news")


@pytest.mark.parametrize("check", CHECKS)
def test_every_parameter_of_a_check_changes_its_query(account, check, monkeypatch):
    queries = []
    monkeypatch.setattr(account, "_list", lambda path, query: queries.append(query))
    method = getattr(account, check)
    names = list(inspect.signature(method).parameters)[1:]
    values = {"fields": {"id": None}, "attributes": {"n": 0}, "fault": Fault(account, "7"), "after": 0, "exactly": 0}

    method("orders", **dict.fromkeys(names))
    for name in names:
        method("orders", **{name: values.get(name, "5s")})
    method("orders")

    with_none, *with_one, without = queries
    assert with_none == without
    assert [name for name, query in zip(names, with_one, strict=True) if query == without] == []


def test_a_check_does_not_guess_the_type_if_its_topic_is_none(account):
    with pytest.raises(TypeError, match="Pass a queue, topic or endpoint"):
        account.expect_none(topic=None, allow_pending=True)
    account.expect_none(type="published", allow_pending=True)


def test_an_exact_check_fails_on_unfinished_work_unless_that_is_allowed(account, orders):
    account.expect_none("orders", allow_pending=True)  # although no client has used the account
    orders.send_message(MessageBody="one")
    orders.receive_messages()

    for check, name in ((account.expect, "orders"), (account.expect_request, "SendMessage")):
        with pytest.raises(CheckFailed, match="1 message is still unfinished"):
            check(name, exactly=1, settle=0)
        check(name, exactly=1, settle=0, allow_pending=True)


def test_checks_can_fail(account, orders):
    orders.load()  # checks for nothing wait for a consumer in an account that no client uses
    account.expect_none("orders")
    account.expect_none(topic="news")
    account.await_idle("orders")
    orders.send_message(MessageBody="one")
    account.expect_none(topic="news", allow_pending=True)

    for check in (
        lambda: account.expect_none(topic="news", wait=0, settle=0),
        lambda: account.expect("orders", at_least=2, wait=0),
        lambda: account.expect(topic="news", wait=0),
        lambda: account.expect_none("orders"),
        lambda: account.expect_request("DeleteMessage", wait=0),
        lambda: account.await_idle("orders", wait=datetime.timedelta(milliseconds=1)),
    ):
        with pytest.raises(CheckFailed):
            check()


def test_a_fault_hits_entries_of_a_batch_and_is_in_the_journal(account, orders):
    fault = account.inject("SendMessage", queue="orders", error=True, entries=1, expires_in="1h")
    with pytest.raises(CheckFailed):
        account.verify_faults()

    sent = orders.send_messages(Entries=[{"Id": id, "MessageBody": id} for id in "ab"])

    fault.await_hit()
    account.verify_faults()
    assert [entry["Id"] for entry in sent["Failed"]] == ["a"]
    assert account.expect_request("SendMessage", outcome="failed", fault=fault)[0]["failedEntries"] == 1
    assert account.requests("SendMessage", outcome="succeeded") == []


def test_a_fault_can_be_removed(account, orders):
    fault = account.inject(error="AccessDenied", times=5)
    with pytest.raises(ClientError, match="AccessDenied"):
        orders.send_message(MessageBody="one")
    fault.remove()
    orders.send_message(MessageBody="one")


def test_the_clock_stands_still_and_is_moved(account, orders):
    account.freeze()
    start = account.now()
    orders.send_message(MessageBody="one", DelaySeconds=900)

    assert account.advance(datetime.timedelta(minutes=15))["visible"] == 1
    assert account.now() - start == datetime.timedelta(minutes=15)
    account.resume()


def test_a_reset_removes_messages_and_events(account, orders):
    orders.send_message(MessageBody="one")

    assert orders.receive_messages()[0].body == "one"
    assert account.reset() == 1
    assert account.events() == []
    account.await_idle("orders", wait=0)


def test_queues_have_addresses(account):
    assert account.queue_id("billing").startswith("ocid1.queue.")
    assert account.account in account.tenancy_id
    with pytest.raises(ValueError, match=r"no SQS queue named billing.*orders-dead"):
        account.queue_url("billing")


def test_the_oci_configuration_file_selects_the_account_and_ends_with_it(queues_file):
    """CI does not install Oracle's SDK, so this uses the libraries that it is built on."""
    with Polyqueue(os.environ["POLYQUEUE_URL"], queues=queues_file) as account:
        file, config = Path(account.oci_config_file), configparser.ConfigParser()
        config.read(file)
        profile = config["DEFAULT"]
        oci = requests.Session()
        oci.trust_env = False
        oci.headers["Authorization"] = 'Signature keyId="{tenancy}/{user}/{fingerprint}"'.format_map(profile)
        messages = f"{account.endpoint}/20210201/queues/{account.queue_id('billing')}/messages"

        oci.post(messages, json={"messages": [{"content": "lunch"}]})
        oci.get(messages, params={"consumerGroupId": account.consumer_group_id("billing", "audit")})

        account.expect("billing", "received", consumer_group="audit", body="lunch")
        assert load_pem_private_key(Path(profile["key_file"]).read_bytes(), None).key_size == 2048
        assert account.consumer_group_id("billing", "primary") == account.queue_id("billing")
        with pytest.raises(ValueError, match=r"Queue billing has no consumer group named adit.*audit"):
            account.consumer_group_id("billing", "adit")
    assert not file.parent.exists()


def test_a_server_that_is_not_there_is_named_without_its_password():
    with pytest.raises(ConnectionError, match=r"Cannot reach Polyqueue at http://127.0.0.1:1 "):
        Polyqueue("http://name:password@127.0.0.1:1")
    with pytest.raises(ValueError, match="must look like"):
        Polyqueue("http://name:pass/word@127.0.0.1:1")


def test_a_text_message_can_be_awaited(account):
    SQS.client("sns", **account.aws).publish(PhoneNumber="+15550100", Message="Code 42")

    assert account.expect(endpoint="+15550100")[0]["body"] == "Code 42"
    account.expect_none(endpoint="+15550199")
