"""An account's test tools. The server does the work and writes the messages, so that all clients behave alike."""

import base64
import datetime
import decimal
import http.client
import json
import os
import sys
import tempfile
import urllib.parse
import warnings
from collections.abc import Callable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, Literal

from . import connections
from .trigger import Handler, Trigger
from .variables import RESERVED, TURNS

__tracebackhide__ = True  # pytest shows the line of the test, not those of this module

Duration = float | str | datetime.timedelta
"""Seconds, a timedelta, or a string such as "300ms", "15m", "14d" or "PT15M"."""

EventType = Literal[
    "sent",
    "deduplicated",
    "dropped",
    "received",
    "extended",
    "released",
    "deadLettered",
    "redriven",
    "deleted",
    "expired",
    "purged",
    "lateDelete",
    "lateExtension",
    "invokeFailed",
    "published",
    "skipped",
    "pushed",
    "pushFailed",
    "pushAbandoned",
    "confirmationFailed",
]
Outcome = Literal["succeeded", "failed", "dropped"]
Json = dict[str, Any]

RESPONSE_SECONDS = 120
LONGEST_WAIT_SECONDS = 600  # the server's limit
ENDPOINT_VARIABLES = ("AWS_ENDPOINT_URL_SQS", "AWS_ENDPOINT_URL_SNS", "AWS_ENDPOINT_URL_STS")
# Repeats the value that this package has given AWS_ENDPOINT_URL_LAMBDA, to tell it from a value of the user
LAMBDA_MARK = "_POLYQUEUE_LAMBDA_URL"


def endpoint_variables(endpoint: str) -> dict[str, str]:
    """The variables that point SQS, SNS and STS at an endpoint, and Lambda unless the user has an endpoint for it."""
    variables = dict.fromkeys(ENDPOINT_VARIABLES, endpoint)
    if os.environ.get("AWS_ENDPOINT_URL_LAMBDA") in (None, "", os.environ.get(LAMBDA_MARK)):
        variables["AWS_ENDPOINT_URL_LAMBDA"] = variables[LAMBDA_MARK] = os.environ.get("AWS_ENDPOINT_URL") or endpoint
    return variables


class CheckFailed(AssertionError):
    """A failed check. The message explains what happened instead, and links to the console."""


class PolyqueueWarning(UserWarning):
    """A warning about a test's account or its handlers."""


_printed: set[str] = set()


def _read_queue_files(root: Path, path: Path) -> list[dict[str, str]]:
    """Reads a file, or the manifest and the stacks of a ``cdk.out`` directory. The server decodes the text."""

    def read(name: Path) -> dict[str, str]:
        return {"name": str(name), "bytes": base64.b64encode((root / name).read_bytes()).decode()}

    if not (root / path).is_dir():
        return [read(path)]
    manifest = path / "manifest.json"
    artifacts = json.loads((root / manifest).read_bytes()).get("artifacts", {}).values()
    stacks = [each for each in artifacts if each["type"] == "aws:cloudformation:stack"]
    return [read(manifest), *(read(path / stack["properties"]["templateFile"]) for stack in stacks)]


def _print_once(notes: list[str], template_warnings: list[str]) -> None:
    """Reports on a template that was loaded without the fixtures."""
    for note in notes:
        if note not in _printed:
            print(f"Polyqueue: {note}", file=sys.stderr)
    for warning in template_warnings:
        if warning not in _printed:
            warnings.warn(PolyqueueWarning(warning), stacklevel=3)
    _printed.update(notes, template_warnings)


class Polyqueue:
    """An account on a Polyqueue server. Use the ``polyqueue`` fixture, or create one: ``with Polyqueue(url) as p``.

    A check is an assertion such as :meth:`expect`. Checks see everything since the last reset, and never receive or
    change a message. They wait for up to ``wait``, which defaults to ``POLYQUEUE_TIMEOUT``, or 10 seconds. Events and
    requests are dictionaries with the same keys as in the HTTP API, such as ``messageId``.

    Args:
        url: the server's URL. If the server requires a login, include an operator's ``name:password@``.
        queues: the path to a queue file, a CloudFormation or SAM template or a ``cdk.out`` directory, or a list of
            such paths.
        parameters: values for the template's parameters and imports, such as ``{"Stage": "test"}``.
        account: pass "default" to reset and use the default accounts instead of creating a new one.
        reset_timeout: how long a reset waits for in-flight messages. Defaults to ``POLYQUEUE_RESET_TIMEOUT``, or 3
            seconds.

    Raises:
        CheckFailed: from a check that fails.
        ValueError: from any method, if the server rejects an argument.
        ConnectionError: from any method, if the server cannot be reached.
    """

    account: str
    """The twelve-digit account ID, or "default"."""
    endpoint: str
    """The endpoint URL for SQS, SNS, OCI Queue and MNS clients."""
    region: str
    access_key_id: str
    """The access key for SQS, SNS and MNS."""
    secret_access_key: str
    tenancy_id: str
    """The tenancy OCID for OCI Queue."""

    def __init__(
        self,
        url: str,
        *,
        queues: str | Path | Sequence[str | Path] | None = None,
        parameters: Mapping[str, str] | None = None,
        account: Literal["default"] | None = None,
        reset_timeout: Duration | None = None,
        _root: Path = Path(),
        _report: Callable[[list[str], list[str]], None] = _print_once,
    ) -> None:
        if parameters and not queues:
            raise ValueError("parameters has no effect without a template in queues")
        if account not in (None, "default"):
            raise ValueError(f'account must be "default" or None, not {account!r}')
        self._server = _Connection(url)
        self._root, self._report = _root, _report
        self._triggers: list[Trigger] = []
        self._handler_warnings: dict[str, None] = {}  # in order, and each only once
        self._needs_verifying = False  # whether the test has done anything that verify_faults could object to
        self._is_tearing_down = False
        self._is_deleted = False
        self._oci_directory: tempfile.TemporaryDirectory[str] | None = None
        self._timeout = os.environ.get("POLYQUEUE_TIMEOUT") or "10s"
        self._reset_timeout = _first(reset_timeout, os.environ.get("POLYQUEUE_RESET_TIMEOUT") or "3s")
        paths = [queues] if queues and isinstance(queues, (str, os.PathLike)) else queues or []
        body = {
            "files": [file for path in paths for file in _read_queue_files(_root, Path(path))],
            "parameters": dict(parameters) if parameters else None,
        }
        if account:
            created = self._server.call("PUT", "accounts/default", body)
        else:
            created = self._server.call("POST", "accounts", body, {"brief": True})
        self.endpoint = self._server.url
        self.account = created["account"]
        self.region = created["region"]
        self.access_key_id = created["accessKeyId"]
        self.secret_access_key = created["secretAccessKey"]
        self.tenancy_id = created["tenancyId"]
        if account:
            self._call("POST", "reset", wait="0s")
        _report(created["notes"], created["warnings"])

    def __enter__(self) -> Polyqueue:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    def __repr__(self) -> str:
        return f"<Polyqueue account {self.account} at {self.endpoint}>"

    # Clients

    @property
    def sdk_environment(self) -> dict[str, str]:
        """Environment variables that point SQS, SNS, STS and Lambda clients here, and set Alibaba SDK credentials."""
        return {
            **endpoint_variables(self.endpoint),
            "AWS_ACCESS_KEY_ID": self.access_key_id,
            "AWS_SECRET_ACCESS_KEY": self.secret_access_key,
            "AWS_REGION": self.region,
            "AWS_DEFAULT_REGION": self.region,
            "AWS_CONFIG_FILE": os.devnull,
            "AWS_SHARED_CREDENTIALS_FILE": os.devnull,
            "AWS_EC2_METADATA_DISABLED": "true",
            "ALIBABA_CLOUD_ACCESS_KEY_ID": self.access_key_id,
            "ALIBABA_CLOUD_ACCESS_KEY_SECRET": self.secret_access_key,
        }

    @property
    def aws(self) -> dict[str, str]:
        """The endpoint, region and credentials as keyword arguments: ``boto3.client("sqs", **polyqueue.aws)``."""
        return {
            "endpoint_url": self.endpoint,
            "region_name": self.region,
            "aws_access_key_id": self.access_key_id,
            "aws_secret_access_key": self.secret_access_key,
        }

    @property
    def oci_config_file(self) -> str:
        """The path of an OCI SDK configuration file: ``oci.config.from_file(polyqueue.oci_config_file)``.

        Its DEFAULT profile contains the tenancy and a generated key. You must also set each client's endpoint. The file
        is deleted along with the account.
        """
        if not self._oci_directory:
            self._oci_directory = _write_oci_config(self._server.call("GET", f"accounts/{self.account}/oci-config"))
        return os.path.join(self._oci_directory.name, "config")

    def queue_url(self, name: str) -> str:
        """Returns the URL of an existing SQS queue, by its name or its logical ID in a template."""
        return self._address(sqsQueue=name)

    def topic_arn(self, name: str) -> str:
        """Returns the ARN of an existing SNS or MNS topic, by its name or its logical ID in a template."""
        return self._address(topic=name)

    def queue_id(self, name: str) -> str:
        """Returns the OCID of an existing OCI queue."""
        return self._address(ociQueue=name)

    def consumer_group_id(self, queue: str, name: str) -> str:
        """Returns the OCID of an OCI queue's consumer group. ``name`` is its display name, or "primary"."""
        return self._address(ociQueue=queue, consumerGroup=name)

    def _address(self, **names: str) -> str:
        # As text, because a None would be left out, and then select the queue instead of its group
        return str(self._call("GET", "address", **{kind: str(name) for kind, name in names.items()})["address"])

    # Checks

    def expect(
        self,
        queue: str | None = None,
        type: EventType | str | None = None,
        *,
        topic: str | None = None,
        subscription: str | None = None,
        endpoint: str | None = None,
        consumer_group: str | None = None,
        fields: Mapping[str, object] | None = None,
        attributes: Mapping[str, object] | None = None,
        body: str | None = None,
        body_contains: str | None = None,
        raw: bool = False,
        message_id: str | None = None,
        message_group: str | None = None,
        after: int | None = None,
        at_least: int | None = None,
        exactly: int | None = None,
        wait: Duration | None = None,
        settle: Duration | None = None,
        allow_pending: bool = False,
        allow_near_miss: bool = False,
    ) -> list[Json]:
        """Waits for matching events and returns them, oldest first.

        ``expect("invoices", "sent", fields={"orderId": "42"}, exactly=1)``

        An event must match all the criteria that you pass. Passing None is the same as leaving an argument out.
        Durations are seconds, a timedelta, or a string such as "300ms".

        Args:
            queue: the queue's name.
            type: the event type, or a comma-separated list of types. Defaults to "sent" for a queue, "published" for a
                topic, and "pushed" for an endpoint. Queues have the types sent, deduplicated, dropped, received,
                extended, released, deadLettered, redriven, deleted, expired, purged, lateDelete, lateExtension and
                invokeFailed. Topics have published, deduplicated, skipped, pushed, pushFailed, pushAbandoned and
                confirmationFailed.
            topic: the name of an SNS or MNS topic. Use it instead of ``queue``.
            subscription: the subscription's name, ARN or endpoint, or the name of its queue or function.
            endpoint: the phone number, email address or URL that the message was pushed to.
            consumer_group: the display name or OCID of an OCI consumer group.
            fields: values in a JSON body, by dotted path, such as ``{"customer.id": 7}``. Types must match, so ``10``
                does not match ``"10"``. None matches JSON's null. JSON that was serialized twice does not match.
            attributes: message attributes by name, such as ``{"color": "red"}``. A number matches an attribute of type
                Number, and a string matches any other type. OCI attributes are untyped and match both.
            body: the entire body, as a string.
            body_contains: a substring of the body.
            raw: compares ``fields``, ``body`` and ``body_contains`` only with the body as it was sent. By default, they
                also match inside Base64 and inside envelopes such as the one SNS adds.
            message_id: the message ID.
            message_group: the message group or OCI channel.
            after: matches only events that came after the event or request with this ``number``.
            at_least: the minimum number of events. Defaults to 1.
            exactly: the exact number of events. Use it instead of ``at_least``. To catch extra events, the check counts
                again after the application has finished processing its messages.
            wait: how long to wait for the events, up to 10 minutes. Defaults to ``POLYQUEUE_TIMEOUT``, or 10 seconds.
            settle: how long ``exactly`` waits for unfinished messages. Defaults to 3 seconds. A message is unfinished
                if it was received but not deleted, is waiting to be pushed, or is visible or delayed in a queue that
                has been polled or has a trigger.
            allow_pending: lets ``exactly`` pass even if messages are still unfinished after ``settle``.
            allow_near_miss: for ``exactly=0``, as in :meth:`expect_none`.

        Returns:
            A dictionary for each event, with keys such as ``number``, ``type``, ``time``, ``messageId`` and ``body``.

        Raises:
            CheckFailed: if the count is wrong, the queue or topic does not exist, or ``exactly`` finds unfinished
                messages.
            TypeError: if ``queue``, ``topic``, ``endpoint`` and ``type`` are all None, or a body is not a string.
            ValueError: if the server rejects an argument, such as an unknown event type.
        """
        criteria = _event_query(
            queue,
            type or _default_type(queue, topic, endpoint),
            topic=topic,
            subscription=subscription,
            endpoint=endpoint,
            consumer_group=consumer_group,
            fields=fields,
            attributes=attributes,
            body=body,
            body_contains=body_contains,
            raw=raw,
            message_id=message_id,
            message_group=message_group,
            after=after,
        )
        count = self._count(at_least, exactly, wait, settle, allow_pending)
        return self._list("events", criteria | count | {"allowNearMiss": allow_near_miss or None})

    def expect_none(
        self,
        queue: str | None = None,
        type: EventType | str | None = None,
        *,
        topic: str | None = None,
        subscription: str | None = None,
        endpoint: str | None = None,
        consumer_group: str | None = None,
        fields: Mapping[str, object] | None = None,
        attributes: Mapping[str, object] | None = None,
        body: str | None = None,
        body_contains: str | None = None,
        raw: bool = False,
        message_id: str | None = None,
        message_group: str | None = None,
        after: int | None = None,
        wait: Duration | None = None,
        settle: Duration | None = None,
        allow_pending: bool = False,
        allow_near_miss: bool = False,
    ) -> None:
        """Waits for the application to finish processing its messages, then checks that no event matches.

        ``expect_none("invoices", fields={"orderId": "43"})``

        The criteria, the default type and the durations are the same as for :meth:`expect`.

        Args:
            wait: how long to wait for a consumer to start polling. Defaults to ``POLYQUEUE_TIMEOUT``, or 10 seconds.
            settle: how long to wait for unfinished messages. Defaults to 3 seconds.
            allow_pending: lets the check pass even if messages are unfinished, nothing polls, as in a producer test,
                or a function has not run.
            allow_near_miss: lets the check pass even if a message only just misses the criteria: it has a similar name,
                such as order_id for orderId, a value of another type, or one that differs only in case or separators.

        Raises:
            CheckFailed: if an event matches or nearly matches, messages are still unfinished after ``settle``, no
                consumer polls the account in time, or a function that could cause the event has not run.
            TypeError: if ``queue``, ``topic``, ``endpoint`` and ``type`` are all None, or a body is not a string.
            ValueError: if the server rejects an argument, such as an unknown event type.
        """
        self.expect(
            queue,
            type,
            topic=topic,
            subscription=subscription,
            endpoint=endpoint,
            consumer_group=consumer_group,
            fields=fields,
            attributes=attributes,
            body=body,
            body_contains=body_contains,
            raw=raw,
            message_id=message_id,
            message_group=message_group,
            after=after,
            exactly=0,
            wait=wait,
            settle=settle,
            allow_pending=allow_pending,
            allow_near_miss=allow_near_miss,
        )

    def events(
        self,
        queue: str | None = None,
        type: EventType | str | None = None,
        *,
        topic: str | None = None,
        subscription: str | None = None,
        endpoint: str | None = None,
        consumer_group: str | None = None,
        fields: Mapping[str, object] | None = None,
        attributes: Mapping[str, object] | None = None,
        body: str | None = None,
        body_contains: str | None = None,
        raw: bool = False,
        message_id: str | None = None,
        message_group: str | None = None,
        after: int | None = None,
    ) -> list[Json]:
        """Returns the matching events so far, oldest first, without waiting.

        The criteria and the result are the same as for :meth:`expect`, except that all event types match by default.

        Raises:
            TypeError: if a body is not a string.
            ValueError: if the server rejects an argument, such as an unknown event type.
        """
        criteria = _event_query(
            queue,
            type,
            topic=topic,
            subscription=subscription,
            endpoint=endpoint,
            consumer_group=consumer_group,
            fields=fields,
            attributes=attributes,
            body=body,
            body_contains=body_contains,
            raw=raw,
            message_id=message_id,
            message_group=message_group,
            after=after,
        )
        return self._list("events", criteria)

    def expect_request(
        self,
        action: str | None = None,
        *,
        queue: str | None = None,
        consumer_group: str | None = None,
        topic: str | None = None,
        outcome: Outcome | None = None,
        error: str | None = None,
        fault: Fault | None = None,
        after: int | None = None,
        at_least: int | None = None,
        exactly: int | None = None,
        wait: Duration | None = None,
        settle: Duration | None = None,
        allow_pending: bool = False,
    ) -> list[Json]:
        """Waits until the server has responded to matching requests, and returns them, oldest first.

        ``expect_request("DeleteMessage", queue="orders", outcome="failed")``

        A request must match all the criteria that you pass. Passing None is the same as leaving an argument out.
        Durations are seconds, a timedelta, or a string such as "300ms".

        Args:
            action: the action's name in its API, such as "DeleteMessage". Also matches the batch version.
            queue: the queue's name.
            consumer_group: the display name or OCID of an OCI consumer group.
            topic: the name of an SNS or MNS topic. Use it instead of ``queue``.
            outcome: "succeeded", "failed" (even if only some batch entries failed) or "dropped" (no response).
            error: the API's error code, such as "AccessDenied".
            fault: matches only requests that this fault hit. Pass the result of :meth:`inject`.
            after: matches only requests that came after the event or request with this ``number``.
            at_least: the minimum number of requests. Defaults to 1.
            exactly: the exact number of requests. Use it instead of ``at_least``. To catch extra requests, the check
                counts again after the application has finished processing its messages.
            wait: how long to wait for the requests, up to 10 minutes. Defaults to ``POLYQUEUE_TIMEOUT``, or 10 seconds.
            settle: how long ``exactly`` waits for unfinished messages (see :meth:`expect`). Defaults to 3 seconds.
            allow_pending: lets ``exactly`` pass even if messages are still unfinished after ``settle``.

        Returns:
            A dictionary for each request, with keys such as ``number``, ``action``, ``outcome`` and ``error``.

        Raises:
            CheckFailed: if the count is wrong, or ``exactly`` finds unfinished messages.
            ValueError: if the server rejects an argument, such as an unknown action or error code.
        """
        criteria = _request_query(
            action,
            queue=queue,
            consumer_group=consumer_group,
            topic=topic,
            outcome=outcome,
            error=error,
            fault=fault,
            after=after,
        )
        return self._list("requests", criteria | self._count(at_least, exactly, wait, settle, allow_pending))

    def requests(
        self,
        action: str | None = None,
        *,
        queue: str | None = None,
        consumer_group: str | None = None,
        topic: str | None = None,
        outcome: Outcome | None = None,
        error: str | None = None,
        fault: Fault | None = None,
        after: int | None = None,
    ) -> list[Json]:
        """Returns the matching requests so far, oldest first, without waiting. Includes rejected requests.

        The criteria and the result are the same as for :meth:`expect_request`.

        Raises:
            ValueError: if the server rejects an argument, such as an unknown action or error code.
        """
        criteria = _request_query(
            action,
            queue=queue,
            consumer_group=consumer_group,
            topic=topic,
            outcome=outcome,
            error=error,
            fault=fault,
            after=after,
        )
        return self._list("requests", criteria)

    def await_idle(self, queue: str, *, consumer_group: str | None = None, wait: Duration | None = None) -> None:
        """Waits until the queue, or one OCI consumer group, has no visible, delayed or in-flight messages.

        Once any of an OCI queue's consumer groups has been polled, groups that were never polled are ignored. The test
        reports a warning if no message ever reaches the queue, or if the queue has dead letters that it never checks.

        Args:
            queue: the queue's name.
            consumer_group: the display name or OCID of an OCI consumer group.
            wait: seconds, a timedelta, or a string such as "300ms". Defaults to ``POLYQUEUE_TIMEOUT``, or 10 seconds.

        Raises:
            CheckFailed: if messages remain after ``wait``, or the queue does not exist.
        """
        self._call("GET", f"queues/{_quote(queue)}/idle", consumerGroup=consumer_group, wait=self._wait(wait))

    # Functions

    def environment(self, function: str) -> Mapping[str, str]:
        """Returns the environment variables that a template gives a function, with references resolved.

        The mapping is read-only. If a variable has no value, such as an import that no parameter supplies, reading it
        raises ValueError, and a copy leaves it out. :meth:`trigger` gives a handler these variables by itself.

        Args:
            function: the function's logical ID or name.

        Raises:
            CheckFailed: if no template has this function.
        """
        return _FunctionEnvironment(*self._find_environment(function))

    def _find_environment(self, function: str) -> tuple[dict[str, str], dict[str, str]]:
        found = self._call("GET", f"functions/{_quote(function)}/environment")
        if note := found.get("note"):
            self._report([note], [])
        return found["variables"], found["unresolved"]

    def _handler_variables(self, function: str) -> dict[str, str | None]:
        """None stands for a variable without a value, which must not come from the shell instead."""
        variables, unresolved = self._find_environment(function)
        ours = self.sdk_environment
        wanted = {**variables, **dict.fromkeys(unresolved)}
        return {name: value for name, value in wanted.items() if name not in ours and not RESERVED.fullmatch(name)}

    def trigger(
        self,
        queue: str,
        handler: Handler | str,
        *,
        batch_size: int | None = None,
        batching_window_seconds: int | None = None,
        report_batch_item_failures: bool = False,
        filters: Sequence[Mapping[str, object] | str] | None = None,
        concurrency: int = 1,
    ) -> Trigger:
        """Invokes a Lambda handler with messages from an SQS queue, like an event source mapping.

        ``trigger("orders", handler, batch_size=5)``

        Instead of a queue, you can name a template's function: ``trigger("Billing", "billing.handler")``. The handler
        then gets that function's SQS and SNS events with the template's settings, so only ``concurrency`` can be set.
        ``os.environ`` has the function's variables while the handler is loaded and while it runs, so different
        functions take turns. A handler that outlasts the function's ``Timeout`` is not cut off, but causes a warning.

        The trigger stops when the test ends or you call :meth:`reset`. If a class, module or session fixture attaches
        it, it lasts as long as that fixture.

        The handler runs on threads in this process. Any exception it raises, even from a failed ``assert``, fails the
        batch rather than the test, and appears as the ``reason`` in "invokeFailed" events.

        Args:
            queue: the name or logical ID of a queue or function.
            handler: a function that takes Lambda's event and context, or its name, such as "billing/app.handler". With
                a name, the handler gets its own copy of the project's modules, which :meth:`Trigger.module` returns,
                except for those in ``polyqueue_shared_modules``. A function shares the test's modules.
            batch_size: the maximum number of messages per event. Defaults to 10. A larger batch requires a batching
                window.
            batching_window_seconds: how long to collect a batch, on the account's clock. Defaults to 0.
            report_batch_item_failures: lets the handler return ``batchItemFailures``. Only those messages are retried.
            filters: patterns such as ``{"body": {"kind": ["order"]}}``. A message that matches none is deleted.
            concurrency: the maximum number of concurrent invocations. Defaults to 1, because concurrent invocations on
                Lambda never share module variables.

        Raises:
            CheckFailed: if the server cannot reach this process, for example from a container or another machine.
        """
        if not callable(handler) and not isinstance(handler, str):
            raise TypeError(f"handler must be a function or its name, not {handler.__class__.__name__}")
        if isinstance(filters, str | Mapping):
            raise TypeError("filters must be a list of patterns")
        members = {
            "BatchSize": batch_size,
            "MaximumBatchingWindowInSeconds": batching_window_seconds,
            "FunctionResponseTypes": ["ReportBatchItemFailures"] if report_batch_item_failures else None,
            "FilterCriteria": {"Filters": [{"Pattern": pattern} for pattern in filters]} if filters else None,
            "concurrency": concurrency,
        }
        trigger = Trigger(
            self._call,
            f"queues/{_quote(queue)}/triggers",
            members,
            handler,
            owner=self,
            project=self._root,
            find_variables=lambda: self._handler_variables(queue),
            warn=self._handler_warnings.setdefault,
        )
        self._triggers.append(trigger)
        return trigger

    # Faults

    def inject(
        self,
        action: str | None = None,
        *,
        queue: str | None = None,
        consumer_group: str | None = None,
        topic: str | None = None,
        error: bool | str | None = None,
        entries: int | None = None,
        delay: Duration | None = None,
        drop: Literal["before", "after-commit"] | None = None,
        duplicate: bool | None = None,
        reorder: bool | None = None,
        times: int | None = None,
        probability: float | None = None,
        seed: int | None = None,
        expires_in: Duration | None = None,
    ) -> Fault:
        """Applies a fault to the next matching request. The test fails if the fault never hits a request.

        ``inject("DeleteMessage", queue="orders", error=True)``, ``inject(queue="orders", duplicate=True)``

        Args:
            action: limits the fault to this API action and its batch version.
            queue: limits the fault to this queue.
            consumer_group: limits the fault to the OCI consumer group with this display name or OCID.
            topic: limits the fault to requests for this topic, such as Publish. Use it instead of ``queue``.
            error: an API error code, or True for an error that the SDKs do not retry.
            entries: with an error, fails only this many entries in a batch.
            delay: how long to delay the request, in real time: seconds, a timedelta, or a string such as "300ms".
            drop: closes the connection, before or after the request is executed.
            duplicate: delivers a received message again, even if it has been deleted.
            reorder: delivers the next message after the one that follows it.
            times: the number of requests to hit. Defaults to 1.
            probability: the chance of hitting each request, from 0 to 1. Use it instead of ``times``.
            seed: the random seed for ``probability``; the same seed selects the same requests.
            expires_in: how long the fault lasts, in real time. Defaults to 10 minutes. A reset also removes it.
        """
        fault = {
            "action": action,
            "queue": queue,
            "consumerGroup": consumer_group,
            "topic": topic,
            "error": error,
            "entries": entries,
            "delay": _duration(delay),
            "drop": drop,
            "duplicate": duplicate,
            "reorder": reorder,
            "times": times,
            "probability": probability,
            "seed": seed,
            "expiresIn": _duration(expires_in),
        }
        self._needs_verifying = True
        return Fault(self, self._call("POST", "faults", fault)["id"])

    def verify_faults(self) -> None:
        """Raises CheckFailed if a fault has not hit any request. The fixture checks this after a passing test.

        Also fails if a consumer has deleted the message of :meth:`advance_until_dead_lettered` too late.
        """
        self._call("POST", "faults/verify")

    # The clock

    def now(self) -> datetime.datetime:
        """Returns the current time on the account's clock, in UTC."""
        return datetime.datetime.fromisoformat(self._call("GET", "clock")["now"])

    def advance(self, by: Duration) -> Json:
        """Moves the account's clock forward. The application's own timers are not affected.

        Returns after everything that was due by the new time has happened.

        Args:
            by: seconds, a timedelta, or a string such as "15m".

        Returns:
            A dictionary with the new time (``now``) and the number of messages that became ``visible`` or ``expired``.
        """
        return self._call("POST", "clock/advance", {"by": _duration(by)})

    def advance_until_dead_lettered(
        self,
        queue: str,
        *,
        consumer_group: str | None = None,
        wait: Duration | None = None,
        processing_time: Duration | None = None,
    ) -> Json:
        """Moves the clock past the visibility timeout after each delivery, until a message is dead-lettered.

        If the consumer deletes the message too late, the test fails, unless it expects that "lateDelete" event.

        Args:
            queue: the queue's name.
            consumer_group: the display name or OCID of an OCI consumer group.
            wait: how long to wait for each delivery.
            processing_time: how long the consumer has to delete the message, in real time. Defaults to 1.5 seconds.

        Returns:
            A dictionary with the number of ``deliveries`` and the "deadLettered" ``event``.

        Raises:
            CheckFailed: if the message is deleted, no consumer receives it, or the queue has no dead-letter queue.
        """
        body = {
            "queue": queue,
            "consumerGroup": consumer_group,
            "wait": self._wait(wait),
            "processingTime": _duration(processing_time),
        }
        self._needs_verifying = True
        return self._call("POST", "clock/advance-until-dead-lettered", body)

    def freeze(self) -> None:
        """Stops the clock. You can still advance it."""
        self._call("POST", "clock/freeze")

    def resume(self) -> None:
        """Restarts the clock from its current time."""
        self._call("POST", "clock/resume")

    # The state of the account

    def reset(self) -> int:
        """Waits for in-flight messages, removes all messages and faults, and sets the clock to real time.

        Keeps the queues and stops the test's triggers. Returns the number of messages that were still in flight when
        the wait ended.
        """
        for trigger in self._triggers:
            if not trigger._outlives_tests:
                trigger.stop()
        in_flight = int(self._call("POST", "reset", wait=_duration(self._reset_timeout))["inFlight"])
        self._start_afresh()
        return in_flight

    def _start_afresh(self) -> None:
        """Follows a reset, which has removed all triggers from the server."""
        self._is_tearing_down = self._needs_verifying = False
        self._triggers = [trigger for trigger in self._triggers if not trigger._stopped]
        TURNS.end(self)
        self._handler_warnings.clear()
        for trigger in self._triggers:
            trigger._attach()

    def _begin_teardown(self) -> None:
        """Makes the server end long polls, so that consumers can stop."""
        if not self._is_tearing_down:
            self._is_tearing_down = True
            self._call("POST", "teardown")

    def _end_teardown(self) -> None:
        if self._is_tearing_down:
            self._call("DELETE", "teardown")
            self._is_tearing_down = False

    def _finish_test(self, *, verify: bool, delete: bool) -> list[str]:
        """Verifies the faults, resets or deletes the account, and returns the warnings, all with one request."""
        try:
            result = self._call("POST", "finish", verify=verify, delete=delete, wait=_duration(self._reset_timeout))
        finally:
            for trigger in self._triggers:
                if delete or not trigger._outlives_tests:
                    trigger._close()
        self._is_deleted = delete
        found = [*result["warnings"], *self._handler_warnings]
        self._start_afresh()
        if "failure" in result:
            raise CheckFailed(result["failure"])
        return found

    def report(self) -> str:
        """Returns the latest events and requests, and a link to the console. A failed test prints this report."""
        return str(self._call("GET", "report")["message"])

    def warnings(self) -> list[str]:
        """Returns the warnings about the account and its handlers since the last reset. The fixture reports them."""
        return [*self._call("GET", "warnings")["warnings"], *self._handler_warnings]

    def close(self) -> None:
        """Deletes the account, or resets the default accounts. The fixtures call this."""
        for trigger in self._triggers:
            trigger.stop()
        TURNS.end(self)
        if self._oci_directory:
            self._oci_directory.cleanup()
        if self.account == "default":
            self._call("POST", "reset", wait="0s")
        elif not self._is_deleted:
            self._server.call("DELETE", f"accounts/{self.account}")

    def _wait(self, wait: Duration | None) -> str | None:
        return _duration(_first(wait, self._timeout))

    def _count(
        self, at_least: int | None, exactly: int | None, wait: Duration | None, settle: Duration | None, pending: bool
    ) -> Json:
        return {
            "atLeast": 1 if at_least is None and exactly is None else at_least,
            "exactly": exactly,
            "wait": self._wait(wait),
            "settle": _duration(settle),
            "allowPending": pending or None,
        }

    def _list(self, path: str, query: Json) -> list[Json]:
        return list(self._call("GET", path, **query)[path])

    def _call(self, method: str, path: str, body: Json | None = None, /, **query: Any) -> Json:
        return self._server.call(method, path, body, {"account": self.account, **query})


class Fault:
    """A fault added by :meth:`Polyqueue.inject`."""

    def __init__(self, account: Polyqueue, id: str) -> None:
        self._account = account
        self.id = id

    def await_hit(self, hits: int = 1, *, wait: Duration | None = None) -> None:
        """Waits until the fault has hit ``hits`` requests and the server has finished handling them.

        Raises:
            CheckFailed: if that takes longer than ``wait``, which defaults to ``POLYQUEUE_TIMEOUT``, or 10 seconds.
        """
        self._account._call("GET", f"faults/{self.id}", hits=hits, wait=self._account._wait(wait))

    def remove(self) -> None:
        """Removes the fault."""
        self._account._call("DELETE", f"faults/{self.id}")


class _FunctionEnvironment(Mapping[str, str]):
    def __init__(self, variables: dict[str, str], unresolved: dict[str, str]) -> None:
        self._variables, self._unresolved = variables, unresolved

    def __getitem__(self, name: str) -> str:
        if name in self._unresolved:  # not a KeyError, which get() would hide
            raise ValueError(f"Cannot read {name}: {self._unresolved[name]}")
        return self._variables[name]

    def __contains__(self, name: object) -> bool:
        return name in self._variables

    def __iter__(self) -> Iterator[str]:
        return iter(self._variables)

    def __len__(self) -> int:
        return len(self._variables)

    def __repr__(self) -> str:
        return f"<environment {self._variables}, unresolved: {list(self._unresolved)}>"


class _Connection:
    """Uses http.client, which ignores proxy settings."""

    def __init__(self, url: str) -> None:
        parts = urllib.parse.urlsplit(url)
        login, _, host = parts.netloc.rpartition("@")
        # An @ after the host means that the password contains a character such as /, and would leak into errors
        if parts.scheme not in ("http", "https") or not host or url.count("@") != parts.netloc.count("@"):
            raise ValueError("The Polyqueue URL must look like http://localhost:9324")
        is_secure = parts.scheme == "https"
        self._origin = connections.Origin(
            http.client.HTTPSConnection if is_secure else http.client.HTTPConnection, host
        )
        self._path = parts.path.rstrip("/")
        self.url = f"{parts.scheme}://{host}{self._path}"
        self._headers = {"Content-Type": "application/json", "Accept": "application/json"}
        if login:
            self._headers["Authorization"] = "Basic " + base64.b64encode(urllib.parse.unquote_to_bytes(login)).decode()

    def call(self, method: str, path: str, body: Json | None = None, query: Json | None = None) -> Json:
        body, query = _present(body or {}), _present(query or {})
        parameters = urllib.parse.urlencode({name: _text(value) for name, value in query.items()})
        waits = "wait" in body or "wait" in query
        content = json.dumps(body).encode() if method in ("POST", "PUT") else None
        connection = connections.take(self._origin, RESPONSE_SECONDS + (LONGEST_WAIT_SECONDS if waits else 0))
        try:
            connection.request(method, f"{self._path}/_polyqueue/{path}?{parameters}", content, self._headers)
            response = connection.getresponse()
            status, text = response.status, response.read().decode(errors="replace")
        except BaseException as error:  # also pytest-timeout's, or Ctrl-C
            connection.close()
            if isinstance(error, OSError | http.client.HTTPException):
                raise ConnectionError(
                    f"Cannot reach Polyqueue at {self.url} ({error}). Start the server, or unset POLYQUEUE_URL"
                ) from None
            raise
        connections.keep(self._origin, connection)
        if status < 300:
            return dict(json.loads(text or "{}"))
        try:
            message = json.loads(text)["detail"]
        except ValueError, KeyError, TypeError:
            message = text
        if status in (408, 409):
            raise CheckFailed(message)
        raise ValueError(message) if status == 400 else RuntimeError(f"Polyqueue responded with {status}: {message}")


def _write_oci_config(contents: Json) -> tempfile.TemporaryDirectory[str]:
    directory = tempfile.TemporaryDirectory(prefix="polyqueue-oci-")
    key_file = Path(directory.name, "key.pem")
    key_file.write_text(contents["privateKey"])
    entries = "".join(f"{name}={value}\n" for name, value in {**contents["profile"], "key_file": key_file}.items())
    Path(directory.name, "config").write_text(f"[DEFAULT]\n{entries}")
    return directory


def _default_type(queue: str | None, topic: str | None, endpoint: str | None) -> EventType:
    if endpoint is not None:
        return "pushed"
    if topic is not None:
        return "published"
    if queue is not None:
        return "sent"
    # With a guess, expect_none(topic=None) would look for the wrong type and pass
    raise TypeError("Pass a queue, topic or endpoint, or an event type to check the whole account")


def _event_query(
    queue: str | None,
    type: str | None,
    *,
    topic: str | None,
    subscription: str | None,
    endpoint: str | None,
    consumer_group: str | None,
    fields: Mapping[str, object] | None,
    attributes: Mapping[str, object] | None,
    body: str | None,
    body_contains: str | None,
    raw: bool,
    message_id: str | None,
    message_group: str | None,
    after: int | None,
) -> Json:
    for name, text in (("body", body), ("body_contains", body_contains)):
        if text is not None and not isinstance(text, str):  # its repr would match nothing, so expect_none would pass
            raise TypeError(
                f"{name} must be a string, not {text.__class__.__name__}. To compare JSON values, use fields"
            )
    return {
        "queue": queue,
        "topic": topic,
        "subscription": subscription,
        "endpoint": endpoint,
        "type": type,
        "consumerGroup": consumer_group,
        "messageId": message_id,
        "messageGroup": message_group,
        "body": body,
        "bodyContains": body_contains,
        "raw": raw or None,
        "after": after,
        **{f"body.{path}": _literal(value) for path, value in (fields or {}).items()},
        **{f"attribute.{name}": _literal(value) for name, value in (attributes or {}).items()},
    }


def _request_query(
    action: str | None,
    *,
    queue: str | None,
    consumer_group: str | None,
    topic: str | None,
    outcome: Outcome | None,
    error: str | None,
    fault: Fault | None,
    after: int | None,
) -> Json:
    return {
        "action": action,
        "queue": queue,
        "consumerGroup": consumer_group,
        "topic": topic,
        "outcome": outcome,
        "error": error,
        "fault": fault.id if fault else None,
        "after": after,
    }


def _duration(value: Duration | None) -> str | None:
    if value is None or isinstance(value, str):
        return value
    seconds = value.total_seconds() if isinstance(value, datetime.timedelta) else value
    return f"{round(seconds * 1000)}ms"


def _literal(value: object) -> str:
    """Formats an expected value as JSON. A value that JSON lacks, such as a UUID, stands for its string."""
    if isinstance(value, decimal.Decimal):
        return str(value)
    return json.dumps(value, separators=(",", ":"), ensure_ascii=False, default=str)


def _text(value: object) -> str:
    return _literal(value) if isinstance(value, bool) else str(value)


def _first(value: Duration | None, default: Duration) -> Duration:
    return default if value is None else value


def _present(values: Json) -> Json:
    return {name: value for name, value in values.items() if value is not None}


def _quote(name: str) -> str:
    return urllib.parse.quote(name, safe="")
