"""Lets moto answer requests that this plugin has redirected. moto knows only Amazon's hosts.

It works on requests and not on variables, because a client may be older than the mock.
"""

import contextlib
import copy
import importlib.machinery
import os
import re
import sys
from collections.abc import Callable, Iterator
from typing import Any

import pytest

from .client import LAMBDA_MARK
from .environment import DEAD_ENDPOINT

STUBBER_MODULE = "moto.core.botocore_stubber"
SIGNATURE_SCOPE = re.compile(r"/(?P<region>[a-z0-9-]+)/(?P<service>sqs|sns|sts|lambda)/aws4_request")


@contextlib.contextmanager
def leaving_requests_to_moto(idle_endpoint: Callable[[], str | None]) -> Iterator[None]:
    """Lets ``mock_aws`` answer calls to the dead endpoint, Lambda calls, and calls to an idle endpoint.

    ``idle_endpoint`` returns the server's endpoint while a test that does not use Polyqueue is running.
    """
    with pytest.MonkeyPatch.context() as patch:

        def wrap(module: Any) -> None:
            original = module.BotocoreStubber.__call__

            def call(stubber: Any, event_name: str, request: Any, **options: object) -> object:
                addressed = _addressed_to_amazon(request, idle_endpoint()) if stubber.enabled else request
                return original(stubber, event_name, addressed, **options)

            patch.setattr(module.BotocoreStubber, "__call__", call)

        if STUBBER_MODULE in sys.modules:
            wrap(sys.modules[STUBBER_MODULE])
        finder = _StubberFinder(wrap)
        sys.meta_path.insert(0, finder)
        try:
            yield
        finally:
            with contextlib.suppress(ValueError):  # a test may have replaced the list
                sys.meta_path.remove(finder)


class _StubberFinder:
    """Reports moto's import, after which a mock can start at once. Importing moto up front would slow every run."""

    def __init__(self, imported: Callable[[Any], None]) -> None:
        self._imported = imported

    def find_spec(self, name: str, path: Any = None, target: Any = None) -> Any:
        spec: Any = name == STUBBER_MODULE and importlib.machinery.PathFinder.find_spec(name, path, target)
        if not spec:
            return None
        execute = spec.loader.exec_module

        def execute_and_report(module: Any) -> None:
            execute(module)
            self._imported(module)

        spec.loader.exec_module = execute_and_report
        return spec


def _addressed_to_amazon(request: Any, idle_endpoint: str | None) -> Any:
    scope = SIGNATURE_SCOPE.search(str(request.headers.get("Authorization")))
    if not scope:
        return request
    endpoints = [DEAD_ENDPOINT]
    if scope["service"] == "lambda":
        if os.environ.get(LAMBDA_MARK) != os.environ.get("AWS_ENDPOINT_URL"):
            endpoints.append(os.environ.get(LAMBDA_MARK, ""))
    # A request that names one of the server's queues comes from an application that is still running there
    elif idle_endpoint and f"{idle_endpoint}/" not in str(request.body):
        endpoints.append(idle_endpoint)
    for endpoint in filter(None, endpoints):
        if f"{request.url}/".startswith(f"{endpoint}/"):
            path = request.url.removeprefix(endpoint) or "/"
            addressed = copy.copy(request)  # botocore sends the original if moto passes it through
            addressed.url = f"https://{scope['service']}.{scope['region']}.amazonaws.com{path}"
            return addressed
    return request
