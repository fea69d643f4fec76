"""Checks that the example's own tests do not use, for the planted bugs that only these can find."""

import pytest

import shop
from test_worker import running_worker  # noqa: F401


@pytest.fixture(scope="module")
def topic():
    return shop.create_topic()


def test_a_valid_order_is_not_dead_lettered(polyqueue, topic):
    shop.place(topic, {"id": "46", "amount": 10})

    polyqueue.expect_none("orders-dead")  # the worker may still be starting


def test_an_announced_order_is_invoiced_in_plain_json(polyqueue, topic):
    shop.place(topic, {"id": "47", "amount": 10})

    polyqueue.expect("invoices", fields={"orderId": "47"}, raw=True)


def test_the_worker_gets_an_order_without_an_envelope(polyqueue, topic):
    shop.place(topic, {"id": "48", "amount": 10})

    polyqueue.expect("orders", body='{"id": "48", "amount": 10}', raw=True)
