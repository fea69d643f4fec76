"""Consumers that poll for 20 seconds stop at once after a test, and other polls wait."""

import pytest

SUPPORT = """
import threading, time
import boto3

def poll(account, queue, seconds):
    sqs = boto3.client("sqs", **account.aws)
    return sqs.receive_message(QueueUrl=account.queue_url(queue), WaitTimeSeconds=seconds).get("Messages", [])

def have_an_order_handled(account):
    boto3.client("sqs", **account.aws).send_message(QueueUrl=account.queue_url("orders"), MessageBody="42")
    account.expect("orders", "deleted", exactly=1, wait=60)

def assert_poll_waits_in_full(account, queue="orders"):
    start = time.monotonic()
    assert poll(account, queue, 1) == []
    assert time.monotonic() - start > 0.99

def start_consumer(account):
    queue = boto3.resource("sqs", **account.aws).Queue(account.queue_url("orders"))
    return start_loop(lambda: [message.delete() for message in queue.receive_messages(WaitTimeSeconds=20)])

def start_loop(poll):
    stopped = threading.Event()

    def consume():
        while not stopped.is_set():
            poll()

    def stop():
        stopped.set()
        thread.join(4.9)
        assert not thread.is_alive()

    thread = threading.Thread(target=consume, daemon=True)
    thread.start()
    return stop
"""

# A queue behind each SDK. A poll deletes what it receives
APIS = """
import boto3, mns.account, mns.mns_exception, mns.queue, oci

class Sqs:
    def __init__(self, account):
        self.queue = boto3.resource("sqs", **account.aws).Queue(account.queue_url("sqs"))

    def send(self, delay):
        self.queue.send_message(MessageBody="42", DelaySeconds=delay)

    def poll(self, seconds):
        return [message.delete() for message in self.queue.receive_messages(WaitTimeSeconds=seconds)]

class Oci:
    def __init__(self, account):
        config = oci.config.from_file(account.oci_config_file)
        self.client = oci.queue.QueueClient(config, service_endpoint=account.endpoint)
        self.id = account.queue_id("oci")

    def send(self, delay):
        self.client.put_messages(self.id, {"messages": [{"content": "42"}]})
        if delay:  # OCI Queue has no delays
            self.client.get_messages(self.id, visibility_in_seconds=delay)

    def poll(self, seconds):
        messages = self.client.get_messages(self.id, timeout_in_seconds=seconds).data.messages
        return [self.client.delete_message(self.id, message.receipt) for message in messages]

class Mns:
    def __init__(self, account):
        client = mns.account.Account(account.endpoint, account.access_key_id, account.secret_access_key)
        self.queue = client.get_queue("mns")

    def send(self, delay):
        self.queue.send_message(mns.queue.Message("42", delay))

    def poll(self, seconds):
        try:
            return [self.queue.delete_message(self.queue.receive_message(seconds).receipt_handle)]
        except mns.mns_exception.MNSServerException as error:
            assert error.type == "MessageNotExist"
            return []
"""


@pytest.fixture
def project(project):
    project.makepyfile(support=SUPPORT)
    project.makeini("[pytest]\npolyqueue_queues = queues.yaml")
    return project


@pytest.mark.parametrize("mode", ["per-test", "shared"])
def test_a_consumer_stops_at_once_in_each_kind_of_teardown(project, mode):
    project.makepyfile("""
        import unittest, pytest
        from support import *

        @pytest.fixture
        def consumer(polyqueue):
            stop = start_consumer(polyqueue)
            yield
            stop()

        @pytest.fixture
        def start(polyqueue, request):
            return lambda: request.addfinalizer(start_consumer(polyqueue))

        def test_fixture(polyqueue, consumer):
            have_an_order_handled(polyqueue)

        @pytest.mark.xfail(strict=True, raises=ZeroDivisionError)
        def test_failing(polyqueue, consumer):
            have_an_order_handled(polyqueue)
            1 / 0

        def test_factory(polyqueue, start):
            start()
            have_an_order_handled(polyqueue)

        def test_finalizer(polyqueue, request):
            request.addfinalizer(start_consumer(polyqueue))
            have_an_order_handled(polyqueue)

        class WithAccount:
            @pytest.fixture(autouse=True)
            def keep(self, polyqueue):
                self.polyqueue = polyqueue

            def test(self):
                self.stop = start_consumer(self.polyqueue)
                have_an_order_handled(self.polyqueue)

        class TestMethods(WithAccount):
            def teardown_method(self):
                self.stop()

        class TestCase(WithAccount, unittest.TestCase):
            def tearDown(self):
                self.stop()
        """)

    project.runpytest_subprocess(f"-opolyqueue_account={mode}").assert_outcomes(passed=5, xfailed=1)


def test_a_consumer_that_outlives_tests_waits_in_full_and_stops_at_once(project):
    project.makeconftest("""
        import pytest
        from support import *

        @pytest.fixture(scope="session", autouse=True)
        def worker(polyqueue_session):
            stop = start_consumer(polyqueue_session)
            yield
            stop()

        @pytest.fixture(scope="module", params=[1, 2])
        def second_worker(polyqueue_session):
            assert_poll_waits_in_full(polyqueue_session)
            stop = start_consumer(polyqueue_session)
            yield
            stop()
        """)
    project.makepyfile(
        test_a="""
        import pytest
        from support import *

        @pytest.fixture
        def with_teardown():
            yield

        def test(polyqueue, second_worker, with_teardown):
            assert_poll_waits_in_full(polyqueue)
            have_an_order_handled(polyqueue)
        """,
        test_b="""
        from support import *

        def test_after_a_modules_teardown(polyqueue):
            assert_poll_waits_in_full(polyqueue)

        def test_without_the_fixture(): pass
        """,
    )

    project.runpytest_subprocess().assert_outcomes(passed=4)


def test_a_consumer_stops_at_once_in_a_hook_at_the_end_of_the_run(project):
    project.makeconftest("""
        import support

        def pytest_sessionfinish():
            support.stop()
        """)
    project.makepyfile("""
        import support

        def test(polyqueue):
            support.stop = support.start_consumer(polyqueue)
            support.have_an_order_handled(polyqueue)
        """)

    assert project.runpytest_subprocess().ret == 0


def test_each_apis_consumer_stops_at_once_and_other_polls_wait(project):
    project.makefile(
        ".yaml",
        queues="""
        sqs: {queues: [{name: sqs}]}
        oci: {compartmentId: shop, queues: [{displayName: oci}]}
        mns: {queues: [{name: mns}]}
        """,
    )
    project.makepyfile(apis=APIS)
    project.makepyfile("""
        import time, pytest
        from pytest_polyqueue import Polyqueue
        from apis import Mns, Oci, Sqs
        from support import start_loop

        def seconds_of_empty_poll(queue, seconds):
            start = time.monotonic()
            assert not queue.poll(seconds)
            return time.monotonic() - start

        @pytest.fixture(params=[Sqs, Oci, Mns])
        def api(polyqueue, request):
            api = request.param
            consumer, queue = api(polyqueue), api(polyqueue)
            stop = start_loop(lambda: consumer.poll(20))
            yield api
            events = polyqueue.events()
            stop()

            requests = polyqueue.requests()
            assert 0.19 < seconds_of_empty_poll(queue, 20) < 4.9  # a consumer that polls again does not spin
            assert (polyqueue.events(), polyqueue.requests()) == (events, requests)

            queue.send(delay=1)
            assert queue.poll(20)

            with Polyqueue(polyqueue.endpoint, queues="queues.yaml") as other:
                assert seconds_of_empty_poll(api(other), 1) > 0.99

        def test(polyqueue, api):
            queue = api(polyqueue)
            assert seconds_of_empty_poll(queue, 1) > 0.99
            queue.send(delay=0)
            polyqueue.expect(api.__name__.lower(), "deleted", exactly=1, wait=60)
        """)

    project.runpytest_subprocess().assert_outcomes(passed=3)


def test_a_teardown_gets_a_message_that_the_server_cannot_foresee(project):
    project.makepyfile("""
        import threading, boto3, pytest
        from support import *

        @pytest.fixture
        def consumer(polyqueue):
            stop = start_consumer(polyqueue)
            yield
            stop()
            queue = boto3.resource("sqs").Queue(polyqueue.queue_url("orders-dead"))
            threading.Timer(1, lambda: queue.send_message(MessageBody="42")).start()
            assert poll(polyqueue, "orders-dead", 20)

        def test(polyqueue, consumer):
            have_an_order_handled(polyqueue)
        """)

    project.runpytest_subprocess().assert_outcomes(passed=1)


@pytest.mark.parametrize("mode", ["per-test", "shared"])
def test_the_end_of_a_test_without_a_teardown_is_one_request(project, mode):
    project.makepyfile("""
        import pytest

        paths = []

        @pytest.fixture
        def without_teardown():
            return 42

        def test_counted(polyqueue, without_teardown, monkeypatch, tmp_path):
            polyqueue.trigger("orders", print)
            call = polyqueue._server.call
            polyqueue._server.call = lambda method, path, *rest: paths.append(path) or call(method, path, *rest)

        def test_count():
            assert paths == ["finish"]
        """)

    project.runpytest_subprocess(f"-opolyqueue_account={mode}").assert_outcomes(passed=2)
