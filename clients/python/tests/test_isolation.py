"""No test reaches the developer's queues, and the other services of AWS are left alone."""

import http.server
import json
import os
import re
import threading

import pytest

QUEUE_FILE = "[pytest]\npolyqueue_queues = queues.yaml"

APPLICATION = """
import boto3, botocore.config, contextlib, os

QUICK = botocore.config.Config(retries={"total_max_attempts": 1})

def poll(**options):
    with contextlib.suppress(Exception):
        boto3.client("sqs", "us-east-1", config=QUICK, **options).list_queues()

def poll_ignoring_the_endpoint():
    poll(endpoint_url=os.environ["LISTENER"])
"""
KEYS = "aws_access_key_id = AKIADEVELOPER\naws_secret_access_key = secret"
# The variables and the ~/.aws/config of developers. {aws} is the listener
DEVELOPERS = {
    "variables": ({"AWS_ACCESS_KEY_ID": "AKIADEVELOPER", "AWS_SECRET_ACCESS_KEY": "secret"}, ""),
    "profile": (
        {"AWS_PROFILE": "work", "AWS_IGNORE_CONFIGURED_ENDPOINT_URLS": "true"},
        f"[profile work]\n{KEYS}\nignore_configured_endpoint_urls = true",
    ),
    "default profile": ({}, f"[default]\n{KEYS}\nendpoint_url = {{aws}}\nignore_configured_endpoint_urls = true"),
    "sso": (
        {},
        "[default]\nsso_start_url = {aws}\nsso_region = us-east-1\nsso_account_id = 111122223333\nsso_role_name = a",
    ),
    "container": ({"AWS_CONTAINER_CREDENTIALS_FULL_URI": "{aws}/credentials"}, ""),
    "web identity": (
        {"AWS_ROLE_ARN": "arn:aws:iam::111122223333:role/work", "AWS_WEB_IDENTITY_TOKEN_FILE": __file__},
        "",
    ),
}


@pytest.fixture
def aws(project, monkeypatch):
    """Puts a listener in the place of AWS, and returns the access key or else the first line of each request."""
    requests = []

    class Listener(http.server.BaseHTTPRequestHandler):
        def refuse(self):
            self.rfile.read(int(self.headers.get("Content-Length", 0)))
            key = re.search("Credential=([^/]+)", self.headers.get("Authorization", ""))
            requests.append(key[1] if key else self.requestline)
            self.send_error(403)

        do_GET = do_POST = do_CONNECT = refuse

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Listener) as listener:
        threading.Thread(target=listener.serve_forever, args=[0.01]).start()
        for name in ("LISTENER", "https_proxy"):
            monkeypatch.setenv(name, f"http://127.0.0.1:{listener.server_port}")
        for name in ("no_proxy", "NO_PROXY"):
            monkeypatch.setenv(name, "127.0.0.1,localhost")
        project.makepyfile(application=APPLICATION)
        yield requests
        listener.shutdown()


@pytest.fixture(autouse=True)
def developer(request, project, aws, monkeypatch):
    variables, config = DEVELOPERS[getattr(request, "param", "variables")]
    for name, value in variables.items():
        monkeypatch.setenv(name, value.format(aws=os.environ["LISTENER"]))
    (project.mkdir(".aws") / "config").write_text(config.format(aws=os.environ["LISTENER"]))  # pytester's home


@pytest.mark.parametrize("developer", DEVELOPERS, indirect=True)
def test_imports_call_nobody_or_have_dummy_keys(project, aws):
    project.makeconftest("import application; application.poll(); application.poll_ignoring_the_endpoint()")
    project.makepyfile("import application, gc; application.poll(); gc.collect()\ndef test(polyqueue): pass")

    project.runpytest_subprocess().assert_outcomes(passed=1)

    assert aws == ["polyqueue-dummy"]


@pytest.mark.parametrize("developer", ["default profile"], indirect=True)
def test_with_a_queue_file_other_plugins_neither_call_aws_nor_change_the_account(project, aws):
    project.makeini(QUEUE_FILE)
    project.makepyfile(
        like_django="def pytest_load_initial_conftests(): import application; application.poll()",
        like_env="""
        import os, pytest

        @pytest.hookimpl(tryfirst=True)
        def pytest_load_initial_conftests(): os.environ.update(AWS_ACCESS_KEY_ID="a", AWS_SECRET_ACCESS_KEY="b")
        """,
        test_it="""
        import application
        application.poll()

        def test(polyqueue): polyqueue.expect_request("ListQueues", exactly=1)
        """,
    )

    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("PYTEST_PLUGINS", "like_env,pytest_polyqueue,like_django")
        project.runpytest_subprocess().assert_outcomes(passed=1)

    assert aws == []


@pytest.mark.parametrize("options", [[], ["-p", "xdist.plugin", "-n", "1"]], ids=["alone", "xdist"])
def test_other_tests_have_their_own_keys_unless_they_share_a_fixture(project, aws, options):
    project.makeconftest(
        """
        import application, os
        application.poll()
        os.environ.setdefault("AWS_DEFAULT_REGION", "eu-west-1")
        """
    )
    project.makepyfile(
        test_a="""
        import application, os, pytest, subprocess, sys

        @pytest.fixture(scope="module", autouse=True)
        def worker():
            subprocess.run([sys.executable, "-c", "import application; application.poll()"], check=True)

        def test_sharing():
            assert os.environ["AWS_ACCESS_KEY_ID"] == "polyqueue-dummy" and "AWS_ENDPOINT_URL_SQS" not in os.environ

        def test_with_account(polyqueue, tmp_path): pass
        """,
        test_b="""
        import os

        def test_other(tmp_path):
            assert os.environ["AWS_ACCESS_KEY_ID"] == "AKIADEVELOPER" and "AWS_ENDPOINT_URL_SQS" not in os.environ
            assert os.environ["AWS_DEFAULT_REGION"] == "eu-west-1"
        """,
    )

    project.runpytest_subprocess(*options).assert_outcomes(passed=3)

    assert aws == []


@pytest.mark.parametrize("account", ["per-test", "shared"])
def test_an_application_that_outlives_the_tests_has_only_dummy_keys(project, aws, account):
    project.makeini(f"[pytest]\npolyqueue_account = {account}")
    project.makepyfile(
        """
        import application, atexit, gc, threading

        def poll_after_the_tests():
            threading.main_thread().join()
            gc.collect()
            application.poll()

        def test(polyqueue):
            threading.Thread(target=poll_after_the_tests).start()
            atexit.register(application.poll_ignoring_the_endpoint)
        """
    )

    project.runpytest_subprocess().assert_outcomes(passed=1)

    assert aws == ["polyqueue-dummy"]


def test_a_run_without_an_account_gives_the_keys_back(project, aws):
    project.makepyfile("import application as a, atexit\ndef test(): atexit.register(a.poll_ignoring_the_endpoint)")

    project.runpytest_subprocess().assert_outcomes(passed=1)

    assert aws == ["AKIADEVELOPER"]


def test_a_client_that_another_test_has_cached_is_refused(project, aws):
    project.makepyfile(
        """
        import application, boto3, functools

        @functools.cache
        def sqs():
            return boto3.client("sqs", "us-east-1", config=application.QUICK)

        def test_other():
            sqs()

        def test_with_account(polyqueue):
            sqs().list_queues()
        """
    )

    result = project.runpytest_subprocess()

    result.assert_outcomes(passed=1, failed=1)
    result.stdout.fnmatch_lines(["*RuntimeError*could call AWS*"])
    assert aws == []


@pytest.mark.parametrize(("account", "region"), [("per-test", "us-east-1"), ("shared", "eusc-de-east-1")])
def test_a_client_that_is_older_than_the_plugin_reaches_only_moto(project, aws, monkeypatch, account, region):
    monkeypatch.delenv("PYTEST_PLUGINS")
    project.makeini(f"[pytest]\npolyqueue_account = {account}")
    project.makeconftest(
        f"""
        import application, boto3, moto
        sqs = boto3.client("sqs", "{region}", config=application.QUICK)
        pytest_plugins = ["pytest_polyqueue"]
        """
    )
    project.makepyfile(
        """
        import atexit, concurrent.futures, pytest
        from conftest import sqs
        from moto import mock_aws

        worker = concurrent.futures.ThreadPoolExecutor(1)

        def test_with_account(polyqueue):
            worker.submit(print).result()
            atexit.register(sqs.list_queues)

        def test_other():
            with pytest.raises(RuntimeError, match="could call AWS"):
                worker.submit(sqs.list_queues).result()

        @mock_aws
        def test_moto():
            sqs.create_queue(QueueName="mocked")

        @mock_aws(config={"core": {"passthrough": {"services": ["sqs"]}}})
        def test_passed_through():
            with pytest.raises(RuntimeError, match="could call AWS"):
                sqs.list_queues()
        """
    )

    result = project.runpytest_subprocess()

    assert aws == []
    result.assert_outcomes(passed=4)
    result.stderr.fnmatch_lines(["*atexit*", "RuntimeError*could call AWS*"])


@pytest.mark.parametrize("option", ["--collect-only", "--help", "--fixtures"])
def test_listings_start_no_server(project, aws, server_log, option):
    project.makeini(QUEUE_FILE)
    project.makeconftest(
        """
        import application, json, os, pathlib
        application.poll()
        pathlib.Path("variables").write_text(json.dumps(dict(os.environ)))
        """
    )
    project.makepyfile("def test(polyqueue): pass")

    assert project.runpytest_subprocess(option).ret == pytest.ExitCode.OK

    variables = json.loads((project.path / "variables").read_text())
    assert variables["AWS_ACCESS_KEY_ID"] == "polyqueue-dummy"
    assert variables["AWS_ENDPOINT_URL_SQS"].startswith("http://127.0.0.1:1/")
    assert not server_log.exists()
    assert aws == []


def test_the_plugin_can_be_turned_off(project, monkeypatch):
    project.makepyfile("import os; key = os.environ['AWS_ACCESS_KEY_ID']\ndef test(): assert key == 'AKIADEVELOPER'")

    project.runpytest_subprocess("-p", "no:pytest_polyqueue").assert_outcomes(passed=1)


def test_other_services_keep_their_endpoints_and_get_the_keys_of_the_account(project, aws, monkeypatch):
    for name in ("AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_SNS", "AWS_ENDPOINT_URL_STS"):
        monkeypatch.setenv(name, os.environ["LISTENER"])
    monkeypatch.setenv("AWS_ENDPOINT_URL_S3", os.environ["LISTENER"] + "/s3")
    project.makepyfile(
        """
        import boto3, botocore.exceptions, os, pathlib, pytest

        def test(polyqueue):
            polyqueue.inject("ListQueues", error="RequestThrottled")  # the account's clients retry as usual
            boto3.client("sqs").list_queues()
            boto3.client("sns").list_topics()
            assert boto3.client("sts").get_caller_identity()["Account"] == polyqueue.account
            assert boto3.client("s3").meta.endpoint_url == os.environ["LISTENER"] + "/s3"
            with pytest.raises(botocore.exceptions.ClientError):
                boto3.client("dynamodb").list_tables()
            pathlib.Path("key").write_text(polyqueue.access_key_id)
        """
    )

    project.runpytest_subprocess().assert_outcomes(passed=1)

    assert aws == [(project.path / "key").read_text()]


@pytest.mark.parametrize("account", ["per-test", "shared"])
def test_moto_has_s3_while_sqs_uses_the_account(project, aws, account):
    project.makeini(f"{QUEUE_FILE}\npolyqueue_account = {account}")
    project.makepyfile(
        """
        import boto3, pytest
        from moto import mock_aws

        def upload_and_send():
            boto3.client("s3").create_bucket(Bucket="uploads")
            sqs = boto3.client("sqs")
            sqs.send_message(QueueUrl=sqs.get_queue_url(QueueName="orders")["QueueUrl"], MessageBody="uploaded")

        @pytest.fixture
        def mocked():
            with mock_aws():
                yield

        @mock_aws
        def test_decorator(polyqueue):
            upload_and_send()
            polyqueue.expect("orders", exactly=1)

        def test_fixture(mocked, polyqueue):
            upload_and_send()
            polyqueue.expect("orders", exactly=1)

        @pytest.mark.polyqueue
        @mock_aws(config={"core": {"mock_credentials": True}})
        def test_keys_of_moto(polyqueue):
            boto3.client("sqs").list_queues()
            with pytest.raises(AssertionError, match="credentials"):
                polyqueue.expect_none("orders")
        """
    )

    project.runpytest_subprocess().assert_outcomes(passed=3)

    assert aws == []


MOTO_TESTS = """
from moto import mock_aws
import boto3, pytest

sqs, sns, sts = boto3.client("sqs"), boto3.client("sns"), boto3.client("sts")

def use_moto():
    queue = boto3.resource("sqs").create_queue(QueueName="mocked")
    sqs.send_message(QueueUrl=queue.url, MessageBody="one")
    assert [message.body for message in queue.receive_messages()] == ["one"]
    assert sqs.list_queues()["QueueUrls"] == [f"https://sqs.{sqs.meta.region_name}.amazonaws.com/123456789012/mocked"]
    assert sns.create_topic(Name="news")["TopicArn"] == f"arn:aws:sns:{sns.meta.region_name}:123456789012:news"
    assert sts.get_caller_identity()["Account"] == "123456789012"

@mock_aws
def test_moto():
    use_moto()
"""


def test_moto_answers_clients_from_an_import_and_nothing_else_does(project, aws, server_log):
    (project.path / ".aws" / "config").write_text("[default]\nregion = eu-west-1")
    project.makeconftest(
        """
        import boto3
        older_than_moto = boto3.Session().client("sqs")

        import moto
        with moto.mock_aws():
            boto3.client("sqs").create_queue(QueueName="at-import")
        """
    )
    project.makepyfile(
        MOTO_TESTS
        + """
from botocore.exceptions import EndpointConnectionError
from conftest import older_than_moto

def test_without_a_mock():
    with pytest.raises(EndpointConnectionError):
        sqs.list_queues()

@mock_aws(config={"core": {"passthrough": {"services": ["sqs"]}}})
def test_passed_through():
    with pytest.raises(EndpointConnectionError):
        sqs.list_queues()

@mock_aws
def test_a_client_that_moto_knows_only_once_it_is_patched():
    from moto.core import patch_client
    with pytest.raises(EndpointConnectionError):
        older_than_moto.list_queues()
    patch_client(older_than_moto)
    older_than_moto.list_queues()
"""
    )

    project.runpytest_subprocess().assert_outcomes(passed=4)

    assert not server_log.exists()
    assert aws == []


@pytest.mark.parametrize(
    ("account", "options"),
    [("per-test", []), ("shared", []), ("per-test", ["-p", "xdist.plugin", "-n", "1"])],
    ids=["per-test", "shared", "xdist"],
)
def test_a_module_can_move_from_moto_one_test_at_a_time(project, aws, account, options):
    (project.path / ".aws" / "config").write_text("[default]\nregion = eu-west-1")
    project.makeini(f"[pytest]\npolyqueue_account = {account}")
    project.makepyfile(
        MOTO_TESTS
        + f"""
running = {{}}

def test_moved(polyqueue):
    client = sqs if {account == "shared"} else boto3.client("sqs")
    running["queue"] = client.create_queue(QueueName="moved")["QueueUrl"]
    client.send_message(QueueUrl=running["queue"], MessageBody="one")
    polyqueue.expect("moved", exactly=1)

@mock_aws
def test_moto_again():
    use_moto()
    if {account == "shared"}:  # as a worker does that is still running
        sqs.receive_message(QueueUrl=running["queue"])
"""
    )

    project.runpytest_subprocess(*options).assert_outcomes(passed=3)

    assert aws == []


@pytest.mark.parametrize("variable", ["AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_LAMBDA"])
def test_lambda_keeps_an_endpoint_of_the_user(project, monkeypatch, variable):
    monkeypatch.setenv(variable, "http://lambda.example")
    project.makepyfile(
        """
        import boto3

        def test(polyqueue):
            assert boto3.client("lambda").meta.endpoint_url == "http://lambda.example"
        """
    )

    project.runpytest_subprocess().assert_outcomes(passed=1)


@pytest.mark.parametrize("account", ["per-test", "shared"])
def test_lambda_uses_the_account_except_under_moto(project, aws, account):
    project.makeini(f"{QUEUE_FILE}\npolyqueue_account = {account}")
    project.makepyfile(
        """
        import boto3, pytest
        from moto import mock_aws

        imported = boto3.client("lambda")

        def test_redirected(polyqueue):
            polyqueue.trigger("orders", print)
            assert len(boto3.client("lambda").list_event_source_mappings()["EventSourceMappings"]) == 1

        @mock_aws
        def test_mocked(polyqueue):
            assert boto3.client("lambda").list_layers()["Layers"] == []  # which Polyqueue would refuse

        @mock_aws
        def test_mocked_without_polyqueue():
            assert imported.list_layers()["Layers"] == []
        """
    )

    project.runpytest_subprocess().assert_outcomes(passed=3)

    assert aws == []


BEDROCK = """
import boto3, pytest

class NotSent(Exception): pass

def intercept(request, **_):
    raise NotSent(request.headers["Authorization"].decode())

def authorization():
    client = boto3.client("bedrock-runtime", "us-east-1")
    client.meta.events.register("before-send", intercept)
    with pytest.raises(NotSent) as raised:
        client.invoke_model(modelId="any", body="{}")
    return str(raised.value)
"""


def test_only_tests_without_polyqueue_have_bedrocks_api_key(project, monkeypatch):
    monkeypatch.setenv("AWS_BEARER_TOKEN_BEDROCK", "developer")
    project.makepyfile(bedrock=BEDROCK)
    project.makepyfile("""
        from bedrock import authorization
        AT_IMPORT = authorization()

        def test_import(): assert "Credential=polyqueue-dummy/" in AT_IMPORT
        def test_with(polyqueue): assert f"Credential={polyqueue.access_key_id}/" in authorization()
        def test_without(): assert authorization() == "Bearer developer"
        """)

    project.runpytest_subprocess().assert_outcomes(passed=3)


def test_bedrocks_api_key_from_a_dotenv_file_is_hidden_on_a_shared_account(project):
    project.makeini(QUEUE_FILE)
    project.makeconftest("import os; os.environ['AWS_BEARER_TOKEN_BEDROCK'] = 'developer'")
    project.makepyfile(bedrock=BEDROCK)
    project.makepyfile("""
        from bedrock import authorization
        def test(polyqueue): assert f"Credential={polyqueue.access_key_id}/" in authorization()
        """)

    project.runpytest_subprocess().assert_outcomes(passed=1)
