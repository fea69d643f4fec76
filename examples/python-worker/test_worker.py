import json
import subprocess
import sys

import pytest

import worker


@pytest.fixture(scope="module", autouse=True)
def running_worker():
    with subprocess.Popen([sys.executable, worker.__file__]) as process:
        yield
        process.terminate()


def send_order(id, amount):
    worker.queue("orders").send_message(MessageBody=json.dumps({"id": id, "amount": amount}))


def test_an_order_is_invoiced(polyqueue):
    send_order("42", 10)

    polyqueue.expect("invoices", "sent", fields={"orderId": "42", "amount": 10}, exactly=1)
    polyqueue.await_idle("orders")


def test_an_invalid_order_is_retried_and_dead_lettered(polyqueue):
    send_order("43", -1)

    assert polyqueue.advance_until_dead_lettered("orders")["deliveries"] == 3
    polyqueue.expect("orders-dead", "sent", fields={"id": "43"})
    polyqueue.expect_none("invoices")


def test_an_order_that_is_delivered_twice_is_invoiced_once(polyqueue):
    polyqueue.inject(queue="orders", duplicate=True)
    send_order("44", 10)

    polyqueue.expect_request("DeleteMessage", queue="orders", at_least=2)
    polyqueue.expect("invoices", "sent", exactly=1)


def test_an_order_whose_deletion_fails_is_invoiced_once(polyqueue):
    fault = polyqueue.inject("DeleteMessage", queue="orders", error=True)
    send_order("45", 10)

    fault.await_hit()
    polyqueue.advance("30s")  # the visibility timeout

    polyqueue.expect("orders", "deleted")
    polyqueue.expect("invoices", "sent", exactly=1)
