"""Lets the server invoke a function of the test as Lambda would, through a listener that speaks the Invoke API."""

import contextlib
import decimal
import http.server
import importlib
import json
import secrets
import socketserver
import threading
import time
import traceback
import uuid
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from types import ModuleType
from typing import Any

from .modules import Modules
from .variables import TURNS

__tracebackhide__ = True  # pytest shows the line of the test, not those of this module

Handler = Callable[[Any, Any], object]
"""A Lambda handler, which takes the event and a :class:`LambdaContext`."""

TIMEOUT_SECONDS = 900  # without a template. After this time, the server counts an invocation as failed
STOP_POLL_SECONDS = 0.02


class LambdaContext:
    """The context object passed to a handler, with the same attributes as in Lambda's Python runtime."""

    function_version = "$LATEST"
    memory_limit_in_mb = "128"
    identity = None
    client_context = None
    tenant_id = None

    def __init__(self, function_name: str, invoked_function_arn: str, timeout_seconds: int = TIMEOUT_SECONDS) -> None:
        self.function_name = function_name
        self.invoked_function_arn = invoked_function_arn
        self.aws_request_id = str(uuid.uuid4())
        self.log_group_name = f"/aws/lambda/{function_name}"
        self.log_stream_name = f"[{self.function_version}]{self.aws_request_id}"
        self._deadline = time.monotonic() + timeout_seconds

    def get_remaining_time_in_millis(self) -> int:
        """Returns the milliseconds left of the template's ``Timeout``, or else of 15 minutes, in real time."""
        return max(0, round((self._deadline - time.monotonic()) * 1000))


class Trigger:
    """A handler attached to a queue by :meth:`Polyqueue.trigger`. In a ``with`` block, it stops on exit."""

    def __init__(
        self,
        call: Callable[..., Any],
        path: str,
        members: dict[str, Any],
        handler: Handler | str,
        *,
        owner: object,
        project: Path,
        find_variables: Callable[[], Mapping[str, str | None]],
        warn: Callable[[str], None],
    ) -> None:
        self._call, self._path, self._members, self._owner, self._warn = call, path, members, owner, warn
        self._attaching = threading.RLock()  # the first event can arrive before the function's name and handler do
        self._handler: Handler | None = None
        self._modules = Modules(handler, project) if isinstance(handler, str) else None
        self._stopped = False
        self._outlives_tests = False
        self._listener = _Listener(self._invoke)
        with self._attaching, contextlib.ExitStack() as undo:
            undo.callback(self._listener.close)
            self._attach()
            undo.callback(call, "DELETE", f"triggers/{self._attached['id']}")
            # Only a template's function has a timeout
            self._variables = find_variables() if self._attached.get("timeoutSeconds") else {}
            if self._modules:
                undo.callback(self._modules.close)
                with self._take_turn(), self._watching_modules():
                    self._handler = self._modules.load()
            elif callable(handler):
                self._handler = handler
            undo.pop_all()

    def __enter__(self) -> Trigger:
        return self

    def __exit__(self, *exception: object) -> None:
        self.stop()

    def module(self, name: str) -> ModuleType:
        """Returns the handler's copy of a module, to patch or inspect. Imports it if the handler has not yet done so.

        ``monkeypatch.setattr(trigger.module("pay"), "charge", fake)``
        """
        with self._take_turn():
            return self._modules.module(name) if self._modules else importlib.import_module(name)

    def stop(self) -> None:
        """Stops the trigger before the test ends. Running invocations finish, and their results still apply."""
        if not self._stopped:
            try:
                self._call("DELETE", f"triggers/{self._attached['id']}")
            finally:
                self._close()

    def _close(self) -> None:
        """Stops a trigger that the server has removed."""
        if not self._stopped:
            self._stopped = True
            if self._modules:
                self._modules.close()
            self._listener.close()

    def _attach(self) -> None:
        with self._attaching:
            self._attached = self._call("POST", self._path, {"endpoint": self._listener.url, **self._members})

    def _take_turn(self) -> contextlib.AbstractContextManager[Callable[[], bool]]:
        return TURNS.take(self._owner, self._attached["functionName"], self._variables, self._modules)

    @contextlib.contextmanager
    def _watching_modules(self, warn: Callable[[str], None] | None = None) -> Iterator[None]:
        if self._modules:
            with self._modules.refusing_patches(warn), self._modules.explaining_copies(warn):
                yield
        else:
            yield

    def _invoke(self, event: bytes) -> str:
        with self._attaching:
            name, arn = self._attached["functionName"], self._attached["functionArn"]
            timeout = self._attached.get("timeoutSeconds") or TIMEOUT_SECONDS
        if self._handler is None:
            raise RuntimeError(f"The handler of {name} could not be loaded")
        warning = (
            f"The function {name} ran longer than its Timeout of {timeout} s. AWS would stop it and retry the event"
        )
        with self._take_turn() as lasts, self._watching_modules(self._warn):
            # A timer, because the handler may never return. Once its test has ended, it must not blame the next one
            overdue = threading.Timer(timeout, lambda: self._warn(warning) if lasts() else None)
            overdue.daemon = True
            overdue.start()
            try:
                result = self._handler(json.loads(event), LambdaContext(name, arn, timeout))
            finally:
                overdue.cancel()
        return json.dumps(result, default=_decimal_as_number)


def _decimal_as_number(value: object) -> float:
    """Lambda accepts the same results: JSON's types, and Decimal."""
    if isinstance(value, decimal.Decimal):
        return float(value)
    raise TypeError(f"The handler returned a {type(value).__name__}, which is not JSON serializable")


class _Listener(socketserver.ThreadingTCPServer):
    """Avoids HTTPServer, which looks up the machine's name and can take seconds for that."""

    daemon_threads = True
    request_queue_size = 128

    def __init__(self, invoke: Callable[[bytes], str]) -> None:
        super().__init__(("127.0.0.1", 0), _Invocation)
        self.invoke = invoke
        self.path = f"/{secrets.token_hex(16)}/invocations"  # secret, because any web page can post to this port
        self.url = f"http://127.0.0.1:{self.server_address[1]}{self.path}"
        threading.Thread(target=self.serve_forever, args=[STOP_POLL_SECONDS], name="polyqueue", daemon=True).start()

    def close(self) -> None:
        self.shutdown()
        self.server_close()


class _Invocation(http.server.BaseHTTPRequestHandler):
    server: _Listener

    def do_POST(self) -> None:
        if self.path != self.server.path:
            return self._answer(404)
        event = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if self.headers["X-Amz-Invocation-Type"] == "DryRun":
            return self._answer(204)
        try:
            result = self.server.invoke(event)
        except BaseException as error:  # pytest.fail raises no Exception
            traceback.print_exc()
            failure = {
                "errorType": type(error).__name__,
                "errorMessage": str(error),
                "stackTrace": traceback.format_tb(error.__traceback__),
            }
            return self._answer(200, json.dumps(failure), failed=True)
        return self._answer(200, result)

    def _answer(self, status: int, body: str = "", *, failed: bool = False) -> None:
        with contextlib.suppress(ConnectionError):  # the server hangs up when the account is reset
            self.send_response(status)
            self.send_header("Connection", "close")
            if failed:
                self.send_header("X-Amz-Function-Error", "Unhandled")
            if body:
                self.send_header("Content-Type", "application/json")
                self.send_header("Content-Length", str(len(body)))  # json.dumps writes ASCII
            self.end_headers()
            self.wfile.write(body.encode())

    def log_message(self, format: str, *args: object) -> None:
        """Keeps a line for each request out of the test's output."""
