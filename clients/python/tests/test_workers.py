"""The workers of multiprocessing and ProcessPoolExecutor have the environment of the test that uses them."""

import multiprocessing
import socket

import pytest

# PROXY is a listener of this test, so the real host is only a word in a request to it
APPLICATION = """
import concurrent.futures, functools, http.client, multiprocessing, os

KEY_AT_IMPORT = os.environ["AWS_ACCESS_KEY_ID"]
NAMES = ("AWS_ACCESS_KEY_ID", "AWS_SESSION_TOKEN", "AWS_ENDPOINT_URL_SQS", "ALIBABA_CLOUD_ACCESS_KEY_ID", "QUEUE")
context = multiprocessing.get_context(os.environ.get("METHOD"))

def is_blocked():
    proxy = http.client.HTTPConnection(os.environ["PROXY"])
    try:
        proxy.request("GET", "http://sqs.us-east-1.amazonaws.com/")
    except RuntimeError:
        return True
    proxy.close()
    return False

def environment(*_):
    return [os.environ.get(name) for name in NAMES], is_blocked()

def report(connection):
    connection.send((environment(), KEY_AT_IMPORT))

def in_process():
    ours, theirs = context.Pipe()
    process = context.Process(target=report, args=[theirs])
    process.start()
    process.join()
    assert process.exitcode == 0
    return ours.recv()

def new_executor(**options):
    return concurrent.futures.ProcessPoolExecutor(1, context, **options)

executor = functools.cache(new_executor)
pool = functools.cache(lambda: context.Pool(1))

def in_executor():
    return executor().submit(environment).result()

def key_of_boto3():
    import boto3
    return boto3._get_default_session().get_credentials().access_key

def send(url):
    import boto3
    boto3.client("sqs").send_message(QueueUrl=url, MessageBody="from a worker")
"""
# Each test checks its own environment, and then calls the project's check()
TESTS = """
import application, os, pytest
from application import environment
from checks import check

def plain():
    assert environment() == (["AKIADEVELOPER", "token", None, "developer", None], False)
    check()

@pytest.fixture
def account(polyqueue, monkeypatch):
    monkeypatch.setenv("QUEUE", polyqueue.account)
    key = polyqueue.access_key_id
    assert environment() == ([key, None, polyqueue.endpoint, key, polyqueue.account], True)

def test_before(): plain()
def test_first(account): check()
def test_second(account): check()
def test_after(): plain()
"""
METHODS = multiprocessing.get_all_start_methods()


@pytest.fixture(autouse=True)
def developer(project, monkeypatch):
    monkeypatch.setenv("AWS_ACCESS_KEY_ID", "AKIADEVELOPER")
    monkeypatch.setenv("AWS_SECRET_ACCESS_KEY", "secret")
    monkeypatch.setenv("AWS_SESSION_TOKEN", "token")
    monkeypatch.setenv("AWS_DEFAULT_REGION", "us-east-1")
    monkeypatch.setenv("ALIBABA_CLOUD_ACCESS_KEY_ID", "developer")
    project.makepyfile(application=APPLICATION)
    with socket.create_server(("127.0.0.1", 0)) as proxy:
        monkeypatch.setenv("PROXY", f"127.0.0.1:{proxy.getsockname()[1]}")
        yield


def run(project, *options):
    return project.runpytest_subprocess(*options, timeout=300)


@pytest.mark.parametrize("method", [None, *METHODS])
def test_a_new_worker_has_the_running_tests_environment(project, monkeypatch, method):
    if method:
        monkeypatch.setenv("METHOD", method)
    project.makepyfile(
        test_it=TESTS,
        checks="""
        from application import *

        def check():
            assert in_process()[0] == environment()
            with new_executor() as executor:
                assert executor.submit(environment).result() == environment()
        """,
    )

    run(project).assert_outcomes(passed=4)


def test_preloaded_modules_are_loaded_with_the_running_tests_keys(project, monkeypatch):
    monkeypatch.setenv("METHOD", "forkserver")
    project.makepyfile(
        test_it=TESTS,
        preloaded="import application, os; os.environ['QUEUE'] = 'preloaded'",
        checks="""
        from application import *
        import multiprocessing.forkserver

        context.set_forkserver_preload(["preloaded"])
        multiprocessing.forkserver.ensure_running()

        def check():
            variables, blocked = environment()
            assert in_process() == (([*variables[:-1], "preloaded"], blocked), variables[0])
        """,
    )

    run(project).assert_outcomes(passed=4)


def test_a_fork_server_is_reused_and_lasts_as_long_as_its_workers(project, monkeypatch):
    monkeypatch.setenv("METHOD", "forkserver")
    project.makepyfile(
        """
        import contextlib, os, pytest, sys
        from application import context, new_executor

        servers = []
        release = context.Event()

        def exit_when_released(release):
            release.wait()
            sys.exit(7)

        survivor = context.Process(target=exit_when_released, args=[release], daemon=True)

        def server():
            with new_executor() as executor:
                return executor.submit(os.getppid).result()

        def test_before():
            survivor.start()
            servers.append(server())

        def test_with_account(polyqueue):
            servers.append(server())
            assert server() == servers[1] != servers[0]

        def test_after():
            assert server() == servers[0]
            release.set()
            survivor.join()
            assert survivor.exitcode == 7

        def test_the_unused_server_has_ended():
            with contextlib.suppress(ChildProcessError):  # the plugin may have collected it already
                os.waitid(os.P_PID, servers[1], os.WEXITED | os.WNOWAIT)
            server()
            with pytest.raises(ChildProcessError):
                os.waitpid(servers[1], os.WNOHANG)
        """
    )

    run(project, "--exitfirst").assert_outcomes(passed=4)


@pytest.mark.parametrize("method", METHODS)
@pytest.mark.parametrize("options", [[], ["-k", "not before"]], ids=["from a plain test", "from a Polyqueue test"])
def test_a_pool_that_outlives_a_test_runs_each_task_in_its_tests_environment(project, monkeypatch, method, options):
    monkeypatch.setenv("METHOD", method)
    project.makepyfile(
        test_it=TESTS,
        checks="""
        from application import *

        def check():
            assert in_executor() == pool().apply(environment) == environment()
        """,
    )

    run(project, *options).assert_outcomes(passed=3 if options else 4)


def test_every_way_to_give_a_pool_a_task_brings_the_environment(project):
    project.makepyfile(
        """
        import multiprocessing.pool, pytest
        from application import environment, executor, pool

        @pytest.mark.parametrize("call", [
            lambda: pool().apply_async(func=environment).get(),
            lambda: pool().map(environment, [1])[0],
            lambda: pool().map_async(environment, [1]).get()[0],
            lambda: pool().starmap(environment, [[1]])[0],
            lambda: pool().starmap_async(environment, [[1]]).get()[0],
            lambda: next(pool().imap(environment, [1])),
            lambda: next(pool().imap_unordered(environment, [1], chunksize=2)),
            lambda: next(executor().map(environment, [1])),
            lambda: multiprocessing.pool.ThreadPool(1).apply(lambda: environment()),
        ] * 2)
        def test(polyqueue, call):
            assert call() == environment()

        def test_the_arguments_are_the_tasks(polyqueue):
            assert executor().submit(dict, func=1, fn=2, self=3).result() == {"func": 1, "fn": 2, "self": 3}
        """
    )

    run(project).assert_outcomes(passed=19)


def test_boto3_in_a_lasting_pool_uses_each_tests_account(project):
    project.makepyfile(
        """
        import pytest
        from application import executor, key_of_boto3, send

        def test_before():
            assert executor().submit(key_of_boto3).result() == "AKIADEVELOPER"

        @pytest.mark.polyqueue(queues="queues.yaml")
        @pytest.mark.parametrize("run", range(2))
        def test_with_account(polyqueue, run):
            assert executor().submit(key_of_boto3).result() == polyqueue.access_key_id
            executor().submit(send, polyqueue.queue_url("orders")).result()
            polyqueue.expect("orders", exactly=1)

        def test_after():
            test_before()
        """
    )

    run(project).assert_outcomes(passed=4)


def test_a_task_that_runs_after_its_test_has_no_real_keys(project, monkeypatch):
    monkeypatch.setenv("METHOD", "spawn")
    project.makepyfile(
        """
        from application import context, environment

        release = context.Event()
        left = {}

        def wait(release):
            release.wait()

        def test_with_account(polyqueue):
            left["pool"] = context.Pool(1, wait, [release], maxtasksperchild=1)
            left["tasks"] = left["pool"].map_async(environment, range(2), chunksize=1)
            left["environment"] = environment()

        def test_after():
            release.set()
            assert left["tasks"].get() == [left["environment"]] * 2  # the second worker starts in this test
        """
    )

    run(project).assert_outcomes(passed=2)


def test_a_lasting_worker_passes_the_environment_on_to_its_own_workers(project):
    project.makepyfile(
        test_it=TESTS,
        checks="""
        from application import *

        def nested():
            return in_process()[0]

        def check():
            assert executor().submit(nested).result() == environment()
        """,
    )

    run(project).assert_outcomes(passed=4)


def test_a_worker_keeps_what_its_initializer_sets_except_an_earlier_tests_credentials(project):
    project.makepyfile(
        """
        import functools, os
        from application import new_executor

        OWN = {"DEVICE": "1", "AWS_ACCESS_KEY_ID": "own", "AWS_BEARER_TOKEN_BEDROCK": "own"}

        def initialize():
            os.environ.update(OWN)

        def read():
            return {name: os.environ[name] for name in OWN if name in os.environ}

        lasting = functools.cache(lambda: new_executor(initializer=initialize))

        def test_before():
            assert lasting().submit(read).result() == OWN

        def test_with_account(polyqueue):
            with new_executor(initializer=initialize) as executor:
                assert executor.submit(read).result() == OWN
            assert lasting().submit(read).result() == {"DEVICE": "1", "AWS_ACCESS_KEY_ID": polyqueue.access_key_id}
        """
    )

    run(project).assert_outcomes(passed=2)


def test_the_workers_of_a_run_without_polyqueue_do_not_load_the_plugin(project):
    project.makepyfile(
        """
        from application import executor

        def test():
            assert not executor().submit(eval, "'pytest_polyqueue' in __import__('sys').modules").result()
        """
    )

    run(project).assert_outcomes(passed=1)
