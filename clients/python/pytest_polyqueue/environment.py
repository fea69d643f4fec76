"""Points SDKs at an account, and keeps them away from the clouds while there is none, in this process and its children."""

import contextlib
import copy
import gc
import os
import re
import sys
import urllib.parse
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

import pytest

from .client import LAMBDA_MARK, Polyqueue, endpoint_variables
from .hosts import refusing_queue_hosts

# The variables that would select other credentials, or make SDKs ignore our endpoints
OVERRIDING = re.compile(
    r"AWS_(IGNORE_CONFIGURED_ENDPOINT_URLS|USE_(FIPS|DUALSTACK)_ENDPOINT|(DEFAULT_)?PROFILE"
    r"|(SESSION|SECURITY)_TOKEN|CREDENTIAL_EXPIRATION|ACCOUNT_ID|ROLE_.*|WEB_IDENTITY_TOKEN_FILE|CONTAINER_.*)"
    r"|(ALIBABA_?CLOUD|ALICLOUD)_(ACCESS_KEY.*|SECRET_KEY|SECURITY_TOKEN|PROFILE"
    r"|ROLE_.*|OIDC_.*|CREDENTIALS_.*|ECS_METADATA)"
)
DUMMY_KEYS = {
    "AWS_ACCESS_KEY_ID": "polyqueue-dummy",
    "AWS_SECRET_ACCESS_KEY": "polyqueue-dummy",
    "AWS_CONFIG_FILE": str(Path(__file__).with_name("aws-config.ini")),
    "AWS_SHARED_CREDENTIALS_FILE": os.devnull,
    "AWS_EC2_METADATA_DISABLED": "true",
    "ALIBABA_CLOUD_ACCESS_KEY_ID": "polyqueue-dummy",
    "ALIBABA_CLOUD_ACCESS_KEY_SECRET": "polyqueue-dummy",
}
CHILD_PATH = str(Path(__file__).with_name("child"))
# Port 1 is closed. The path is a hint for whoever reads the SDK's error, which quotes the URL
DEAD_ENDPOINT = "http://127.0.0.1:1/pytest-polyqueue-has-no-account-yet"
AWS_ENDPOINT = re.compile(r".*\.(amazonaws\.com(\.cn)?|api\.aws)/?")
SIGNED_FOR_LAMBDA = re.compile(r"/(?P<region>[a-z0-9-]+)/lambda/aws4_request")


@contextlib.contextmanager
def pointing_at(account: Polyqueue) -> Iterator[None]:
    """Sets the variables of an account, and restores the earlier ones at the end."""
    with _credentials(account.environment | _proxy_exception(account.endpoint)):
        yield


def dummy_keys() -> contextlib.AbstractContextManager[None]:
    """Replaces the developer's credentials with dummy keys, and refuses the real hosts of OCI Queue and MNS."""
    return _credentials(DUMMY_KEYS)


def dead_endpoints() -> contextlib.AbstractContextManager[None]:
    """Makes SQS, SNS, STS and Lambda calls fail."""
    return _variables(endpoint_variables(DEAD_ENDPOINT) | _proxy_exception(DEAD_ENDPOINT))


@contextlib.contextmanager
def _credentials(variables: Mapping[str, str]) -> Iterator[None]:
    overriding = dict.fromkeys(filter(OVERRIDING.fullmatch, os.environ))
    with _variables({**overriding, **variables, **_child_path()}), refusing_queue_hosts():
        # boto3.client() uses a default session, which keeps the first credentials that it has read
        earlier = _replace_default_session(None)
        try:
            yield
        finally:
            _replace_default_session(earlier)


@contextlib.contextmanager
def _variables(values: Mapping[str, str | None]) -> Iterator[None]:
    """Sets variables, or unsets those that are None. Restores those that nobody else has changed meanwhile."""
    earlier = {name: os.environ.get(name) for name in values}
    _assign(values)
    try:
        yield
    finally:
        _assign({name: value for name, value in earlier.items() if os.environ.get(name) == values[name]})


def _assign(values: Mapping[str, str | None]) -> None:
    for name, value in values.items():
        if value is None:
            os.environ.pop(name, None)
        else:
            os.environ[name] = value


def _child_path() -> dict[str, str]:
    path = os.environ.get("PYTHONPATH", "")
    if CHILD_PATH in path.split(os.pathsep):
        return {}
    return {"PYTHONPATH": os.pathsep.join(filter(None, (CHILD_PATH, path)))}


def _proxy_exception(endpoint: str) -> dict[str, str]:
    host = urllib.parse.urlsplit(endpoint).hostname
    exceptions = os.environ.get("no_proxy") or os.environ.get("NO_PROXY")
    has_proxy = any(name.lower() == "http_proxy" for name in os.environ)
    if host not in ("127.0.0.1", "localhost") or not has_proxy or exceptions == "*":
        return {}
    return dict.fromkeys(("no_proxy", "NO_PROXY"), ",".join(filter(None, (exceptions, host))))


def _replace_default_session(session: object) -> object:
    boto3 = sys.modules.get("boto3")
    if not boto3:
        return None
    earlier, vars(boto3)["DEFAULT_SESSION"] = boto3.DEFAULT_SESSION, session
    return earlier


@contextlib.contextmanager
def keeping_keys_under_moto() -> Iterator[None]:
    """Stops ``mock_aws`` from setting its own access key, which would lead to the default account."""
    with pytest.MonkeyPatch.context() as patch:
        if moto := sys.modules.get("moto.core.config"):
            patch.setitem(moto.default_user_config["core"], "mock_credentials", False)
        yield


@contextlib.contextmanager
def leaving_lambda_to_moto() -> Iterator[None]:
    """Lets ``mock_aws`` answer the Lambda calls that this plugin has redirected. moto knows only Amazon's hosts.

    It works on requests and not on variables, because a client may be older than the mock.
    """
    stubber: Any = getattr(sys.modules.get("moto.core.models"), "botocore_stubber", None)
    process_request: Any = getattr(stubber, "process_request", None)

    def process_as_for_amazon(request: Any) -> object:
        signed = SIGNED_FOR_LAMBDA.search(str(request.headers.get("Authorization")))
        for endpoint in (DEAD_ENDPOINT, os.environ.get(LAMBDA_MARK)):
            is_ours = endpoint and endpoint != os.environ.get("AWS_ENDPOINT_URL")
            if signed and is_ours and request.url.startswith(f"{endpoint}/"):
                request = copy.copy(request)  # botocore sends the original if moto passes it through
                request.url = f"https://lambda.{signed['region']}.amazonaws.com{request.url.removeprefix(endpoint)}"
        return process_request(request)

    with pytest.MonkeyPatch.context() as patch:
        if process_request:
            patch.setattr(stubber, "process_request", process_as_for_amazon)
        yield


def clients_without_account() -> set[Any]:
    """The botocore SQS and SNS clients whose requests would go to AWS or to the dead endpoint."""
    botocore = sys.modules.get("botocore.client")
    if botocore is None:
        return set()
    return {
        candidate
        for candidate in gc.get_objects()
        if issubclass(type(candidate), botocore.BaseClient)
        and hasattr(candidate, "meta")  # another thread may still be creating it
        and candidate.meta.service_model.service_name in ("sqs", "sns")
        and (candidate.meta.endpoint_url == DEAD_ENDPOINT or AWS_ENDPOINT.fullmatch(candidate.meta.endpoint_url))
    }


@contextlib.contextmanager
def refusing_calls(clients: Iterable[Any]) -> Iterator[None]:
    """Makes every call of these botocore clients fail before it is sent."""

    def refuse(**_: object) -> None:
        raise RuntimeError(
            "This SQS or SNS client was created outside the tests that use Polyqueue, and could call AWS with your"
            " keys. Create it later, or add polyqueue_account = shared to pytest's settings"
        )

    with contextlib.ExitStack() as stack:
        for client in clients:
            client.meta.events.register_first("before-call.*.*", refuse)
            stack.callback(client.meta.events.unregister, "before-call.*.*", refuse)
        yield
