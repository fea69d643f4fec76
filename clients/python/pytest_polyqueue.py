"""Gives each test an account of its own on a running Polyqueue server, and tools to move its time, inject faults and check
what happened to its messages. See README.md."""

import base64
import datetime
import json
import os
import random
import urllib.error
import urllib.parse
import urllib.request

import pytest

MAX_SHOWN = 50


class Polyqueue:
    """The account of one test. No check receives or changes a message. One that fails raises an AssertionError that says what
    happened instead. A mistake in an argument raises a ValueError.

    Times to wait are in seconds, or text such as "200ms".
    """

    def __init__(self, url, account=None):
        parts = urllib.parse.urlsplit(url)
        login, _, host = parts.netloc.rpartition("@")
        self.url = parts._replace(netloc=host).geturl().rstrip("/")
        self._login = {"Authorization": "Basic " + base64.b64encode(urllib.parse.unquote_to_bytes(login)).decode()} if login else {}
        self.account = account or _new_account()
        self._faults = {}
        self._shared = account is not None
        self._start = 0
        if self._shared:
            self.snapshot("before-test")
            self._start = self._request("GET", "events", messageId="none")["cursor"]

    @property
    def aws(self):
        """What boto3 needs: boto3.client("sqs", **polyqueue.aws)"""
        return {
            "endpoint_url": self.url,
            "region_name": "us-east-1",
            "aws_access_key_id": self.account,
            "aws_secret_access_key": "secret",
        }

    def advance(self, **duration):
        """Moves the time of the account, such as advance(days=14). Returns when everything that is due by then has happened."""
        seconds = datetime.timedelta(**duration).total_seconds()
        return self._request("POST", "clock/advance", {"by": f"{round(seconds * 1000)}ms"})

    def freeze(self):
        """Stops the time of the account. It can still be advanced."""
        return self._request("POST", "clock/freeze", {})

    def resume(self):
        """Lets the time of the account go on from where it is."""
        return self._request("POST", "clock/resume", {})

    def fault(self, action=None, **settings):
        """Lets requests fail, such as fault("SendMessage", queue="orders", error="RequestThrottled", times=2).

        Takes one of error, drop="before", drop="after-commit", duplicate=True and reorder=True, a delay, or both; queue; times,
        or probability and seed. If no request is hit until the end of the test, the test fails.
        """
        fault = {"action": action, **settings}
        added = self._request("POST", "faults", {name: value for name, value in fault.items() if value is not None})
        self._faults[added["id"]] = fault

    def expect(self, queue, type, wait=5, count=1, where=None, **fields):
        """Waits until something has happened in a queue, such as expect("orders", "deleted", id="42"), and returns the events.

        type is one of sent, deduplicated, dropped, received, extended, released, deadLettered, redriven, deleted, expired and
        purged. Other names are those of fields in a body of JSON. With where, messages are selected by anything else, such as
        where={"bodyContains": "x", "attribute.color": "red", "body.customer.id": 7}.
        """
        return self._events(queue, type, where, fields, wait=wait, count=count)

    def expect_none(self, queue, type="sent", wait="200ms", where=None, **fields):
        """Checks that something has not happened in a queue, nor does while it waits."""
        self._events(queue, type, where, fields, wait=wait, none="true")

    def events(self, queue=None, type=None, where=None, **fields):
        """Returns what has happened so far, as dictionaries with type, body, messageId and more."""
        return self._events(queue, type, where, fields)

    def idle(self, queue, wait=5):
        """Waits until no message of a queue is visible, delayed or in flight."""
        self._request("GET", f"queues/{urllib.parse.quote(queue, safe='')}/idle", wait=wait)

    def snapshot(self, name):
        """Saves all queues and messages of the account."""
        return self._request("POST", f"snapshots/{urllib.parse.quote(name, safe='')}")

    def restore(self, name):
        """Brings back the queues and messages of a snapshot. Clients stay connected."""
        return self._request("POST", f"snapshots/{urllib.parse.quote(name, safe='')}/restore")

    def reset(self):
        """Makes the account as it was before the test, which also happens after it: empty, unless tests share it."""
        if self._shared:
            self._request("DELETE", "faults")
            self._request("DELETE", "clock")  # first, because restored messages have as much time left as they had
            self.restore("before-test")
        else:
            self._request("POST", "reset")

    def _events(self, queue, type, where, fields, **options):
        selected = {"queue": queue, "type": type, **(where or {})}
        selected.update({f"body.{name}": value for name, value in fields.items()})
        return self._request("GET", "events", after=self._start, **selected, **options)["events"]

    def _check_faults(self):
        if self._faults:
            for fault in self._request("GET", "faults")["faults"]:
                if fault["hits"] == 0 and "remaining" in fault and fault["id"] in self._faults:
                    raise AssertionError(
                        f"No request was hit by the fault {self._faults[fault['id']]}."
                        " Perhaps the client uses another action, such as DeleteMessageBatch"
                    )

    def _history(self):
        events = self.events()[-MAX_SHOWN:]
        return "\n".join(
            " ".join(str(event.get(part, "")) for part in ("time", "queue", "type", "messageId")) + " " + event.get("body", "")[:200]
            for event in events
        )

    def _request(self, method, path, content=None, /, **parameters):
        __tracebackhide__ = True
        parameters = {name: _text(value) for name, value in parameters.items() if value is not None}
        query = urllib.parse.urlencode({"account": self.account, **parameters})
        request = urllib.request.Request(
            f"{self.url}/_polyqueue/{path}?{query}",
            method=method,
            data=None if content is None else json.dumps(content).encode(),
            headers={"Content-Type": "application/json", **self._login},
        )
        try:
            with urllib.request.urlopen(request) as response:
                return json.loads(response.read() or "{}")
        except urllib.error.HTTPError as error:
            status, answer = error.code, error.read().decode()
        except urllib.error.URLError as error:
            raise ConnectionError(f"There is no Polyqueue at {self.url}. Start it, or set POLYQUEUE_URL to its address") from error
        try:
            message = json.loads(answer)["message"]
        except (ValueError, KeyError):
            message = answer
        kind = {400: ValueError, 408: AssertionError, 409: AssertionError}.get(status, RuntimeError)
        raise kind(message)


def _text(value):
    """As the server compares it: booleans as in JSON."""
    return json.dumps(value) if isinstance(value, (bool, dict, list)) else str(value)


def _new_account():
    # not random.randrange, which plugins seed with the same number for each run
    return str(random.SystemRandom().randrange(10**11, 10**12))


@pytest.fixture(scope="session")
def polyqueue_url():
    """The address of the server. Override it in conftest.py, or set POLYQUEUE_URL."""
    return os.environ.get("POLYQUEUE_URL") or "http://localhost:9324"


@pytest.fixture
def polyqueue_account():
    """None for an account for each test. Override it for code that has credentials of its own: "000000000000" is the account of
    all access keys that are no account number. Each test leaves it as it was."""
    return None


@pytest.fixture
def polyqueue(polyqueue_url, polyqueue_account):
    """The account of this test on a Polyqueue server. See the class Polyqueue."""
    account = Polyqueue(polyqueue_url, polyqueue_account)
    yield account
    account.reset()


@pytest.hookimpl(wrapper=True)
def pytest_pyfunc_call(pyfuncitem):
    """Fails a test whose faults hit no request, because it proves nothing."""
    result = yield
    account = pyfuncitem.funcargs.get("polyqueue")
    if account:
        account._check_faults()
    return result


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item, call):
    """Shows what happened to the messages of a test that failed."""
    report = yield
    account = getattr(item, "funcargs", {}).get("polyqueue")
    if account and report.when == "call" and report.failed:
        try:
            history = account._history()
        except (OSError, RuntimeError) as error:
            history = str(error)
        report.sections.append((f"Latest events of account {account.account}", history))
    return report
