"""Points SDKs in this process and its children at an account, or away from the clouds while there is none."""

import atexit
import configparser
import contextlib
import copy
import functools
import gc
import os
import sys
import tempfile
import urllib.parse
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import pytest

from .client import Polyqueue, endpoint_variables
from .hosts import AWS_HOSTS, refusing_queue_hosts
from .variables import BEARER_TOKEN, OVERRIDING, assign

DUMMY_KEYS = {
    "AWS_ACCESS_KEY_ID": "polyqueue-dummy",
    "AWS_SECRET_ACCESS_KEY": "polyqueue-dummy",
    "AWS_SHARED_CREDENTIALS_FILE": os.devnull,
    "AWS_EC2_METADATA_DISABLED": "true",
    "ALIBABA_CLOUD_ACCESS_KEY_ID": "polyqueue-dummy",
    "ALIBABA_CLOUD_ACCESS_KEY_SECRET": "polyqueue-dummy",
}
CHILD_PATH = str(Path(__file__).with_name("child"))
# Port 1 is closed. The path is a hint for whoever reads the SDK's error, which quotes the URL
DEAD_ENDPOINT = "http://127.0.0.1:1/pytest-polyqueue-has-no-account-yet"


@contextlib.contextmanager
def pointing_at(account: Polyqueue) -> Iterator[None]:
    """Sets the variables of an account, and restores the earlier ones at the end."""
    with _credentials(account.sdk_environment | _proxy_exception(account.endpoint)):
        yield


def using_keys(account: Polyqueue) -> contextlib.AbstractContextManager[None]:
    """Sets an account's keys again, because an earlier test or fixture may have left its own."""
    session = getattr(getattr(sys.modules.get("boto3"), "DEFAULT_SESSION", None), "_session", None)
    if getattr(getattr(session, "_credentials", None), "method", None) == "env":
        session._credentials = None  # boto3 reads them again. A new session would lose the test's other settings
    keys = {name: value for name, value in account.sdk_environment.items() if "ACCESS_KEY" in name}
    return _variables(keys | dict.fromkeys(filter(BEARER_TOKEN.fullmatch, os.environ)))


def dummy_keys() -> contextlib.AbstractContextManager[None]:
    """Replaces the developer's credentials with dummy keys, and refuses the real queue services' hosts."""
    return _credentials(DUMMY_KEYS | {"AWS_CONFIG_FILE": _config_file(_configured_region())})


def _configured_region() -> str:
    """The region in the developer's ~/.aws/config. moto keeps regions apart, so all clients must use the same one."""
    profile = os.environ.get("AWS_DEFAULT_PROFILE") or os.environ.get("AWS_PROFILE") or "default"
    config = configparser.RawConfigParser()
    with contextlib.suppress(configparser.Error, UnicodeError):
        config.read(os.path.expanduser(os.environ.get("AWS_CONFIG_FILE", "~/.aws/config")))
    regions = (config.get(section, "region", fallback="") for section in (f"profile {profile}", profile))
    return next(filter(None, regions), "us-east-1")  # a client cannot be created without one


@functools.cache
def _config_file(region: str) -> str:
    """Replaces ~/.aws/config. Variables would displace what a conftest.py sets with setdefault."""
    with tempfile.NamedTemporaryFile("w", prefix="polyqueue-aws-config-", delete=False) as file:
        # Retries would wait up to 15 seconds for an endpoint that nobody answers
        file.write(f"[default]\nregion = {region}\nmax_attempts = 1\n")
    atexit.register(Path(file.name).unlink, missing_ok=True)
    return file.name


def dead_endpoints() -> contextlib.AbstractContextManager[None]:
    """Makes SQS, SNS, STS and Lambda calls fail."""
    return _variables(endpoint_variables(DEAD_ENDPOINT) | _proxy_exception(DEAD_ENDPOINT))


@contextlib.contextmanager
def _credentials(variables: Mapping[str, str]) -> Iterator[None]:
    overriding = dict.fromkeys(filter(OVERRIDING.fullmatch, os.environ))
    with _variables({**overriding, **variables, **_child_path()}), refusing_queue_hosts():
        # boto3.client() uses a default session, which keeps the first credentials that it has read
        earlier = replace_default_session(None)
        try:
            yield
        finally:
            replace_default_session(earlier)


@contextlib.contextmanager
def _variables(values: Mapping[str, str | None]) -> Iterator[None]:
    """Sets variables, or unsets those that are None. Restores those that nobody else has changed meanwhile."""
    earlier = {name: os.environ.get(name) for name in values}
    assign(values)
    try:
        yield
    finally:
        assign({name: value for name, value in earlier.items() if os.environ.get(name) == values[name]})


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


def replace_default_session(session: object) -> object:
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
def sharing_botocore_models() -> Iterator[None]:
    """Lets each new default session use the API descriptions that earlier ones have read. They hold no credentials."""
    with pytest.MonkeyPatch.context() as patch:
        if original := getattr(sys.modules.get("boto3"), "setup_default_session", None):
            patch.setattr(
                sys.modules["boto3"], "setup_default_session", lambda **own: original(**(own or _with_shared_loader()))
            )
        yield


def _with_shared_loader() -> dict[str, Any]:
    session = _new_session()
    loader = _loader(session.get_config_variable("data_path"))
    loader.search_paths[:] = dict.fromkeys(loader.search_paths)  # boto3 appends its own path for each session
    session.register_component("data_loader", loader)
    return {"botocore_session": session}


def _new_session() -> Any:
    # Every session runs the initializers, so their handlers would stay in the cache. If in doubt, assume there are some
    if getattr(sys.modules["botocore"], "_INITIALIZERS", True):
        return sys.modules["botocore.session"].get_session()
    # A copy, as each client makes of its session's, because registering the handlers takes a third of a client's time
    hooks = copy.copy(_builtin_hooks(tuple(sys.modules["botocore.handlers"].BUILTIN_HANDLERS)))
    return sys.modules["botocore.session"].Session(event_hooks=hooks, include_builtin_handlers=False)


@functools.cache
def _builtin_hooks(_handlers: tuple[object, ...]) -> Any:
    """The argument is the cache's key, because libraries such as moto add handlers when they are imported."""
    hooks = sys.modules["botocore.hooks"].HierarchicalEmitter()
    sys.modules["botocore.session"].Session(event_hooks=hooks)
    return hooks


@functools.cache
def _loader(data_path: str | None) -> Any:
    return sys.modules["botocore.loaders"].create_loader(data_path)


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
        and _is_without_account(candidate.meta.endpoint_url)
    }


def _is_without_account(endpoint: str) -> bool:
    return endpoint == DEAD_ENDPOINT or bool(AWS_HOSTS.search(urllib.parse.urlsplit(endpoint).hostname or ""))
