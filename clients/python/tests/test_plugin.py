import os
import signal
import subprocess
import sys
import time
import urllib.error
import urllib.request

import pytest

ONE_TEST = "def test(polyqueue): pass"


def assert_deleted(queue_url):
    with pytest.raises(urllib.error.HTTPError) as error:
        urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"{queue_url}?Action=GetQueueAttributes")
    assert b"NonExistentQueue" in error.value.read()


def await_stop(server_log):
    deadline = time.monotonic() + 60
    while "stopped" not in server_log.read_text():
        assert time.monotonic() < deadline
        time.sleep(0.02)


def test_an_account_is_gone_before_the_next_test_begins(project):
    project.makepyfile("""
        import pytest

        earlier = []

        @pytest.fixture(autouse=True)
        def nothing_is_left():
            for account in earlier:
                with pytest.raises(ValueError, match="no SQS queue named orders"):
                    account.queue_url("orders")

        @pytest.mark.polyqueue(queues="queues.yaml")
        @pytest.mark.parametrize("time", [1, 2, 3])
        def test_own(polyqueue, time):
            earlier.append(polyqueue)

        def test_without_an_account():
            assert len(earlier) == 3
        """)

    project.runpytest_subprocess().assert_outcomes(passed=4)


def test_an_account_is_gone_before_a_wider_fixture_runs(project):
    project.makepyfile("""
        import pytest

        earlier = []

        def assert_gone():
            with pytest.raises(ValueError, match="no SQS queue named orders"):
                earlier[-1].queue_url("orders")

        @pytest.fixture(scope="module")
        def application():
            assert_gone()
            yield
            assert_gone()

        @pytest.mark.polyqueue(queues="queues.yaml")
        def test_first(polyqueue):
            earlier.append(polyqueue)

        @pytest.mark.polyqueue(queues="queues.yaml")
        def test_second(polyqueue, application):
            earlier.append(polyqueue)
        """)

    project.runpytest_subprocess().assert_outcomes(passed=2)


def test_a_failed_deletion_is_an_error_of_the_accounts_own_test(project):
    project.makepyfile("""
        def test_first(polyqueue):
            polyqueue._server._path += "/missing"

        def test_second(polyqueue):
            pass
        """)

    result = project.runpytest_subprocess()

    result.assert_outcomes(passed=2, errors=1)
    result.stdout.fnmatch_lines(["*ERROR at teardown of test_first*"])


def test_a_forked_test_takes_no_response_from_its_parent(project):
    project.makeconftest("""
        import os, pytest
        from _pytest.runner import runtestprotocol

        @pytest.hookimpl(tryfirst=True)
        def pytest_runtest_protocol(item):  # as pytest-forked does
            if item.name == "test_forked":
                if (child := os.fork()) == 0:
                    os._exit(any(report.failed for report in runtestprotocol(item, log=False)))
                assert os.waitpid(child, 0)[1] == 0
                return True
        """)
    project.makepyfile("""
        def test_before(polyqueue): pass
        def test_forked(): pass
        def test_after(polyqueue): pass
        """)

    project.runpytest_subprocess().assert_outcomes(passed=2)


def test_an_application_that_connects_when_it_is_imported_shares_an_account_that_is_reset(project, monkeypatch):
    monkeypatch.setenv("AWS_PROFILE", "production")
    monkeypatch.setenv("AWS_ENDPOINT_URL_SQS", "http://127.0.0.1:1")
    monkeypatch.setenv("AWS_IGNORE_CONFIGURED_ENDPOINT_URLS", "true")
    monkeypatch.setenv("http_proxy", "http://127.0.0.1:1")
    monkeypatch.delenv("no_proxy", raising=False)
    monkeypatch.delenv("NO_PROXY", raising=False)
    project.makeini("[pytest]\npolyqueue_queues = queues.yaml")
    project.makeconftest("import application")
    project.makepyfile(
        application="import boto3; orders = boto3.resource('sqs').get_queue_by_name(QueueName='orders')",
        test_it="""
        import boto3, pathlib, pytest
        from application import orders

        @pytest.mark.parametrize("time", [1, 2])
        def test_shared(polyqueue, time):
            orders.send_message(MessageBody="one")
            polyqueue.expect("orders", exactly=1)
            pathlib.Path("url").write_text(orders.url)

        @pytest.mark.polyqueue
        def test_own(polyqueue):
            assert boto3.client("sqs").get_queue_url(QueueName="orders")["QueueUrl"] != orders.url

        def test_shared_again(polyqueue):
            assert boto3.client("sqs").get_queue_url(QueueName="orders")["QueueUrl"] == orders.url
        """,
    )

    project.runpytest_subprocess().assert_outcomes(passed=4)
    assert_deleted((project.path / "url").read_text())


def test_boto3_reads_its_models_once_but_gets_the_keys_of_each_test(project):
    project.makepyfile(
        """
        import boto3, botocore.loaders, pytest

        @pytest.mark.parametrize("time", [1, 2, 3])
        def test(polyqueue, time, monkeypatch):
            if time > 1:
                monkeypatch.delattr(botocore.loaders.JSONFileLoader, "load_file")

            assert f"/{polyqueue.account}/" in boto3.resource("sqs").create_queue(QueueName="orders").url
            assert len(boto3.DEFAULT_SESSION._loader.search_paths) <= 4
        """
    )

    project.runpytest_subprocess().assert_outcomes(passed=3)


def test_a_new_session_has_the_builtin_handlers_but_none_of_an_earlier_test(project):
    project.makepyfile("""
        import boto3, botocore.handlers, pytest

        calls = []

        @pytest.mark.parametrize("expected", [["session"], ["builtin", "session"], ["builtin", "session"]])
        def test(polyqueue, expected):
            calls.clear()
            boto3.setup_default_session()
            boto3.DEFAULT_SESSION.events.register("before-call.sqs", lambda **_: calls.append("session"))

            boto3.client("sqs").list_queues()

            assert sorted(calls) == expected
            if "builtin" not in calls:
                botocore.handlers.BUILTIN_HANDLERS.append(("before-call.sqs", lambda **_: calls.append("builtin")))
        """)

    project.runpytest_subprocess().assert_outcomes(passed=3)


def test_a_botocore_initializer_runs_once_for_a_session_until_it_is_unregistered(project):
    project.makepyfile("""
        import boto3, botocore

        calls = []

        def initialize(session):
            calls.append("initializer")
            session.register("before-call.sqs", lambda **_: calls.append("handler"))

        def test_registered(polyqueue):
            botocore.register_initializer(initialize)
            boto3.client("sqs").list_queues()
            assert calls == ["initializer", "handler"]

        def test_unregistered(polyqueue):
            botocore.unregister_initializer(initialize)
            calls.clear()
            boto3.client("sqs").list_queues()
            assert calls == []
        """)

    project.runpytest_subprocess().assert_outcomes(passed=2)


def test_without_settings_each_test_has_an_account_unless_a_fixture_shares_one(project, monkeypatch):
    monkeypatch.setenv("AWS_SESSION_TOKEN", "mine")
    project.makepyfile(
        """
        import boto3, os, pathlib, pytest

        @pytest.fixture
        def sqs():
            return boto3.client("sqs")

        @pytest.mark.parametrize("timeout", ["1", "2"])
        def test_own(sqs, polyqueue, timeout):
            url = sqs.create_queue(QueueName="jobs", Attributes={"VisibilityTimeout": timeout})["QueueUrl"]
            assert polyqueue.queue_url("jobs") == url and "AWS_SESSION_TOKEN" not in os.environ
            pathlib.Path("url").write_text(url)

        @pytest.mark.polyqueue(queues="queues.yaml")
        def test_marked(sqs):
            sqs.get_queue_url(QueueName="orders")

        def test_restored():
            assert os.environ["AWS_SESSION_TOKEN"] == "mine" and "AWS_ENDPOINT_URL_SQS" not in os.environ

        @pytest.fixture(scope="module")
        def application(polyqueue_session):
            return boto3.resource("sqs").create_queue(QueueName="jobs")

        def test_without_checks(application):
            application.send_message(MessageBody="one")

        def test_after_a_reset(application, polyqueue):
            polyqueue.expect_none("jobs")
        """
    )

    project.runpytest_subprocess().assert_outcomes(passed=6)
    assert_deleted((project.path / "url").read_text())


def test_a_client_from_an_import_fails_the_tests_that_call_it(project):
    project.makepyfile(
        """
        import boto3, contextlib
        sqs = boto3.client("sqs", region_name="eu-west-1")

        def test_swallowing_the_error(polyqueue):
            with contextlib.suppress(Exception):
                sqs.list_queues()

        def test_with_its_own_client(polyqueue):
            boto3.client("sqs").list_queues()
        """
    )

    result = project.runpytest_subprocess()

    result.assert_outcomes(failed=1, passed=1)
    result.stdout.fnmatch_lines(["ListQueues was blocked*could call AWS*polyqueue_account = shared*"])


def test_a_client_from_a_module_fixture_fails_the_tests_that_call_it(project):
    project.makepyfile(
        """
        import boto3, pytest

        @pytest.fixture(scope="module")
        def sns():
            return boto3.client("sns", region_name="eu-west-1")

        @pytest.mark.parametrize("time", [1, 2])
        def test_it(polyqueue, sns, time):
            sns.list_topics()
        """
    )

    result = project.runpytest_subprocess()

    result.assert_outcomes(failed=2)
    result.stdout.fnmatch_lines(["*RuntimeError*could call AWS*"])


def test_failures_are_explained_once(project):
    project.makeini("[pytest]\npolyqueue_queues = queues.yaml")
    project.makepyfile(
        """
        import urllib.request

        def test_assertion(polyqueue):
            urllib.request.urlopen(polyqueue.queue_url("orders") + "?Action=SendMessage&MessageBody=telltale")
            polyqueue.inject("PurgeQueue", error=True)
            assert False

        def test_check(polyqueue):
            polyqueue.expect("orders", wait=0)

        def test_fault(polyqueue):
            polyqueue.inject("DeleteMessage", error=True)
        """
    )

    result = project.runpytest_subprocess()

    result.assert_outcomes(failed=3)
    result.stdout.fnmatch_lines(
        ["*_ test_assertion _*", "*- Polyqueue -*", "*telltale*", "*_ test_fault _*", "E*CheckFailed*DeleteMessage*"]
    )
    assert result.stdout.str().count("- Polyqueue -") == 1


@pytest.mark.parametrize("mode", ["shared", "per-test"])
def test_a_warning_of_the_server_is_shown_for_the_test_that_caused_it(project, mode):
    project.makeini(f"[pytest]\npolyqueue_queues = queues.yaml\npolyqueue_account = {mode}")
    project.makepyfile(
        """
        import boto3

        def test_without_policy(polyqueue):
            topic = boto3.resource("sns").create_topic(Name="unwelcome")
            topic.subscribe(Protocol="sqs", Endpoint=f"arn:aws:sqs:{polyqueue.region}:{polyqueue.account}:orders")
            topic.publish(Message="one")

        def test_next(polyqueue):
            assert polyqueue.warnings() == []
        """
    )

    result = project.runpytest_subprocess()

    result.assert_outcomes(passed=2)
    result.stdout.fnmatch_lines(
        ["*::test_without_policy", "*PolyqueueWarning: AWS would not deliver messages from topic unwelcome*"]
    )


def test_a_mistake_in_the_queue_file_ends_the_run_with_the_servers_text(project):
    project.makeini("[pytest]\npolyqueue_queues = queues.yaml")
    project.makefile(".yaml", queues="sqs: {queues: [{name: orders, VisibilityTimeot: 1}]}")

    result = project.runpytest_subprocess()

    assert result.ret == pytest.ExitCode.USAGE_ERROR
    result.stderr.fnmatch_lines(["*VisibilityTimeot*"])


def test_the_installed_server_is_started_once_and_stopped(project, server_log, monkeypatch):
    monkeypatch.setenv("POLYQUEUE_QUEUES", "all.yaml")
    project.makepyfile(test_a=ONE_TEST, test_b=ONE_TEST)

    result = project.runpytest_subprocess()

    result.assert_outcomes(passed=2)
    assert result.errlines == ["Please wait"]
    started, stopped = server_log.read_text().splitlines()
    assert started.endswith("polyqueue/polyqueue.jar lease all.yaml")
    assert stopped == "stopped"


def test_an_image_is_reached_at_its_published_port(project, server_log, monkeypatch):
    monkeypatch.setenv("POLYQUEUE_IMAGE", "polyqueue:1")
    project.makepyfile(ONE_TEST)

    result = project.runpytest_subprocess()

    result.assert_outcomes(passed=1)
    assert "Polyqueue is starting a container from polyqueue:1" in result.errlines
    assert "polyqueue:1 -XX:TieredStopAtLevel=1 --polyqueue.ephemeral=true" in server_log.read_text()


def test_an_image_gets_the_chosen_settings_and_is_not_lenient(project, server_log, monkeypatch):
    monkeypatch.setenv("POLYQUEUE_IMAGE", "polyqueue:1")
    monkeypatch.setenv("POLYQUEUE_AWS_KEYS_0_ID", "mine")
    project.makeini("[pytest]\npolyqueue_settings = POLYQUEUE_SQS_STRICT=true")
    project.makepyfile(ONE_TEST)

    project.runpytest_subprocess().assert_outcomes(passed=1)

    assert "DIR --env=POLYQUEUE_AWS_LENIENT=false --env=POLYQUEUE_SQS_STRICT=true polyqueue:1" in server_log.read_text()


def test_a_running_server_cannot_take_settings(project, monkeypatch):
    monkeypatch.setenv("POLYQUEUE_SQS_STRICT", "true")
    project.makepyfile(test_a=ONE_TEST, test_b=ONE_TEST)

    assert project.runpytest_subprocess().stderr.str().count("cannot apply POLYQUEUE_SQS_STRICT") == 1


def test_a_start_that_fails_is_quoted_and_not_repeated(project, server_log):
    (server_log.parent / "bin" / "java").write_text(f"#!/bin/sh\necho started >> {server_log}; echo Too old >&2")
    project.makepyfile(test_a=ONE_TEST, test_b=ONE_TEST)

    result = project.runpytest_subprocess()

    result.assert_outcomes(errors=2)
    result.stdout.fnmatch_lines(["*exited before it was ready*", "*Too old"])
    assert server_log.read_text() == "started\n"


@pytest.mark.parametrize("mode", ["shared", "per-test"])
def test_ctrl_c_during_the_start_interrupts_the_run_and_gives_up_the_start(project, server_log, mode):
    # The output overflows the pipe, so the signal comes only once the plugin is waiting
    java = f"#!/bin/sh\nseq 100000; kill -INT $PPID; cat > /dev/null; echo stopped > {server_log}"
    (server_log.parent / "bin" / "java").write_text(java)
    project.makeini(f"[pytest]\npolyqueue_account = {mode}")
    project.makepyfile(ONE_TEST)

    run = subprocess.run(
        [sys.executable, "-m", "pytest"],
        capture_output=True,
        text=True,
        check=False,
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),  # a background job ignores it
    )

    assert run.returncode == pytest.ExitCode.INTERRUPTED
    assert "! KeyboardInterrupt !" in run.stdout
    assert "Traceback" not in run.stderr
    assert server_log.read_text() == "stopped\n"


def test_the_server_stops_when_the_whole_run_is_killed(project, server_log):
    project.makepyfile("import os, signal\ndef test(polyqueue): os.killpg(0, signal.SIGKILL)")

    run = subprocess.run([sys.executable, "-m", "pytest"], start_new_session=True, check=False)

    assert run.returncode == -signal.SIGKILL
    await_stop(server_log)


def test_a_forked_worker_does_not_hold_the_lease_of_a_killed_run(project, server_log):
    project.makepyfile(
        """
        import os, signal

        def test(polyqueue):
            if os.fork() == 0:
                signal.pause()
            os.kill(os.getpid(), signal.SIGKILL)
        """
    )

    run = subprocess.Popen([sys.executable, "-m", "pytest"], start_new_session=True)

    try:
        assert run.wait() == -signal.SIGKILL
        await_stop(server_log)
    finally:
        os.killpg(run.pid, signal.SIGKILL)


def test_a_slow_consumer_that_accepts_a_dead_letter_fails_the_test_unless_that_is_expected(project):
    queues = "[{name: orders, deadLetterQueue: {name: dead, maxReceiveCount: 1}}, {name: dead}]"
    project.makefile(".yaml", queues=f"sqs: {{queues: {queues}}}")
    project.makeini("[pytest]\npolyqueue_queues = queues.yaml")
    project.makepyfile("""
        import boto3, concurrent.futures, pytest

        @pytest.fixture
        def finish(polyqueue):
            sqs, url = boto3.client("sqs"), polyqueue.queue_url("orders")
            sqs.send_message(QueueUrl=url, MessageBody="42")
            handle = sqs.receive_message(QueueUrl=url)["Messages"][0]["ReceiptHandle"]
            with concurrent.futures.ThreadPoolExecutor() as pool:
                dead = pool.submit(polyqueue.advance_until_dead_lettered, "orders", processing_time=0, wait=60)
                while not dead.done():
                    sqs.receive_message(QueueUrl=url)
            dead.result()
            return lambda: sqs.delete_message(QueueUrl=url, ReceiptHandle=handle)

        def test_in_the_test(polyqueue, finish): finish()
        def test_in_a_teardown(polyqueue, finish, request): request.addfinalizer(finish)
        def test_never(polyqueue, finish): assert len(polyqueue.events("orders", "sent")) == 1

        def test_expected(polyqueue, finish):
            finish()
            polyqueue.expect("orders", "lateDelete")
        """)

    result = project.runpytest_subprocess()

    result.assert_outcomes(passed=3, failed=1, errors=1)
    result.stdout.fnmatch_lines(["*ERROR at teardown of test_in_a_teardown*", "*too late*", "*_ test_in_the_test _*"])
