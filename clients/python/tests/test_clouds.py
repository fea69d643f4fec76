"""No test reaches a real queue, and the vendors' other services are left alone.

The tests of the hosts use what the vendors' SDKs are built on: requests for Oracle's, http.client for the MNS SDK, and
requests and asyncio for Alibaba's generated ones.
"""

import socketserver
import subprocess
import sys
import threading
from pathlib import Path

import pytest

HOSTS = (Path(__file__).parents[3] / "src/test/resources/clients/hosts.txt").read_text().splitlines()
REFUSED = [line.split()[1] for line in HOSTS if line.startswith("refuse")]
ALLOWED = [line.split()[1] for line in HOSTS if line.startswith("allow")]

# The audit hook sees only the lookups that the plugin has let through
APPLICATION = f"""
import asyncio, http.client, os, socket, sys, pytest, requests

def note_lookup(event, arguments):
    if event == "socket.getaddrinfo" and arguments[0] not in ("127.0.0.1", "localhost"):
        with open("lookups.log", "a") as log:
            print(arguments[0], file=log)
        raise OSError("unknown host")

sys.addaudithook(note_lookup)

def get(url, **options):
    with requests.Session() as session:
        session.trust_env = False
        session.get(url, **options)

def poll(hosts, error, match=None):
    proxies = dict.fromkeys(("http", "https"), os.environ["PROXY"])
    for host in hosts:
        for call in (
            lambda: get(f"https://{{host}}"),
            lambda: http.client.HTTPConnection(host).request("GET", "/queues"),
            lambda: asyncio.run(asyncio.open_connection(host, 443)),
            lambda: get(f"https://{{host}}", proxies=proxies),
            lambda: get(f"http://{{host}}/queues", proxies=proxies),
        ):
            with pytest.raises(error, match=match):
                call()

def poll_the_clouds():
    poll({REFUSED}, RuntimeError, "blocked a request to .* Configure the application's .* polyqueue.endpoint")
    with socket.socket() as raw:
        for call, argument in (
            (raw.connect, ({REFUSED[0]!r}, 443)),
            (raw.connect_ex, ({REFUSED[0]!r}, 443)),
            (socket.gethostbyname, {REFUSED[0]!r}),
            (socket.gethostbyname_ex, {REFUSED[0]!r}),
        ):
            with pytest.raises(RuntimeError, match="blocked a request"):
                call(argument)
"""


@pytest.fixture
def proxy(project, monkeypatch):
    """Returns the target of each request to a proxy."""
    requests = []

    class Proxy(socketserver.StreamRequestHandler):
        def handle(self):
            requests.extend(self.rfile.readline().decode().split()[1:2])

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Proxy) as server:
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        monkeypatch.setenv("PROXY", f"http://127.0.0.1:{server.server_address[1]}")
        project.makepyfile(application=APPLICATION)
        (project.path / "lookups.log").touch()
        yield requests
        server.shutdown()


def lookups(project):
    return (project.path / "lookups.log").read_text().split()


def test_the_queue_hosts_are_refused_at_import_in_tests_and_in_child_processes(project, proxy):
    (project.mkdir("site") / "sitecustomize.py").write_text("customized = True")
    project.makepyfile(f"""
        import application, os, subprocess, sys
        application.poll_the_clouds()

        def test(polyqueue):
            application.poll_the_clouds()
            os.environ["PYTHONPATH"] += os.pathsep + {str(project.path / "site")!r}
            child = "import application, sitecustomize; application.poll_the_clouds(); assert sitecustomize.customized"
            subprocess.run([sys.executable, "-c", child], check=True)
        """)

    project.runpytest_subprocess().assert_outcomes(passed=1)

    assert lookups(project) == []
    assert proxy == []


def test_other_services_and_tests_without_polyqueue_are_left_alone(project, proxy):
    project.makepyfile(f"""
        import application

        def test_with(polyqueue): application.poll({ALLOWED}, OSError)
        def test_without(): application.poll({REFUSED[:1]}, OSError)
        """)

    project.runpytest_subprocess().assert_outcomes(passed=2)

    hosts = ALLOWED + REFUSED[:1]
    assert lookups(project) == [host for host in hosts for _ in range(3)]
    assert proxy == [target for host in hosts for target in (f"{host}:443", f"http://{host}/queues")]


def test_an_application_with_its_own_aws_keys_is_refused_except_in_a_test_without_polyqueue(project, proxy):
    project.makepyfile("""
        import application, boto3, botocore.config, pytest

        def purge(error):
            config = botocore.config.Config(retries={"total_max_attempts": 1}, proxies={})
            url = "https://sqs.us-east-1.amazonaws.com"
            keys = {"aws_access_key_id": "AKIADEVELOPER", "aws_secret_access_key": "secret"}
            with pytest.raises(Exception, match=error):
                boto3.client("sqs", "us-east-1", endpoint_url=url, config=config, **keys).purge_queue(QueueUrl="orders")

        def test_before(polyqueue): purge("blocked a request to sqs.us-east-1.amazonaws.com")
        def test_without(): purge("Could not connect")
        def test_after(polyqueue): purge("blocked a request to sqs.us-east-1.amazonaws.com")
        """)

    project.runpytest_subprocess().assert_outcomes(passed=3)

    assert lookups(project) == ["sqs.us-east-1.amazonaws.com"]


def test_the_guard_adds_no_audit_hook_which_would_slow_down_every_test():
    code = """if True:
        import runpy, sys
        events = set()
        sys.addaudithook(lambda event, _: events.add(event))
        runpy.run_path(sys.argv[1])
        assert "sys.addaudithook" not in events"""

    subprocess.run([sys.executable, "-c", code, Path(__file__).parents[1] / "pytest_polyqueue/hosts.py"], check=True)


def test_alibabas_variables_hold_only_the_accounts_keys(project, monkeypatch):
    for name in ("ALIBABA_CLOUD_ACCESS_KEY_ID", "ALIBABA_CLOUD_SECURITY_TOKEN", "ALICLOUD_ACCESS_KEY"):
        monkeypatch.setenv(name, "developer")
    project.makepyfile("""
        import os

        def variables(): return {n: v for n, v in os.environ.items() if n.startswith(("ALIBABA", "ALICLOUD"))}
        def keys(id, secret): return {"ALIBABA_CLOUD_ACCESS_KEY_ID": id, "ALIBABA_CLOUD_ACCESS_KEY_SECRET": secret}

        assert variables() == keys("polyqueue-dummy", "polyqueue-dummy")

        def test_with(polyqueue): assert variables() == keys(polyqueue.access_key_id, polyqueue.secret_access_key)
        def test_without(): assert list(variables().values()) == ["developer"] * 3
        """)

    project.runpytest_subprocess().assert_outcomes(passed=2)


@pytest.fixture
def alibaba_developer(monkeypatch):
    for name in ("ACCESS_KEY_ID", "ACCESS_KEY_SECRET", "SECURITY_TOKEN"):
        monkeypatch.setenv(f"ALIBABA_CLOUD_{name}", "developer")


@pytest.mark.usefixtures("alibaba_developer")
def test_the_mns_management_sdk_finds_each_tests_queues(project):
    project.makepyfile("""
        import pytest
        from alibabacloud_credentials.client import Client as Credentials
        from alibabacloud_mns_open20220119.client import Client
        from alibabacloud_mns_open20220119.models import ListTopicRequest
        from alibabacloud_tea_openapi.models import Config

        CREDENTIALS = Credentials()

        @pytest.mark.polyqueue(queues="queues.yaml")
        @pytest.mark.parametrize("run", range(2))
        def test_with(polyqueue, run):
            host = polyqueue.endpoint.removeprefix("http://")
            client = Client(Config(credential=CREDENTIALS, endpoint=host, protocol="http"))
            assert [each.topic_name for each in client.list_topic(ListTopicRequest()).body.data.page_data] == ["news"]
            assert CREDENTIALS.get_credential().access_key_id == polyqueue.access_key_id

        def test_without(): assert CREDENTIALS.get_credential().access_key_id == "developer"
        """)

    project.runpytest_subprocess().assert_outcomes(passed=3)


@pytest.mark.usefixtures("alibaba_developer")
def test_alibabas_credentials_forget_the_key_of_a_test_without_polyqueue(project):
    project.makepyfile("""
        def keys():
            from alibabacloud_credentials.client import Client
            found = Client().get_credential()
            return found.access_key_id, found.access_key_secret, found.security_token

        def test_before(): assert keys() == ("developer",) * 3
        def test_with(polyqueue): assert keys() == (polyqueue.access_key_id, polyqueue.secret_access_key, None)
        def test_after(): assert keys() == ("developer",) * 3
        """)

    project.runpytest_subprocess().assert_outcomes(passed=3)


def test_a_stub_for_alibabas_credentials_is_left_alone(project):
    project.makepyfile("""
        import sys, unittest.mock
        sys.modules["alibabacloud_credentials.utils.auth_util"] = unittest.mock.MagicMock()

        def test(polyqueue): pass
        """)

    project.runpytest_subprocess().assert_outcomes(passed=1)
