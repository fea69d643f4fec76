"""Gives each handler its function's variables and modules. A process has only one set, so functions take turns."""

import contextlib
import dataclasses
import os
import re
import sys
import threading
from collections.abc import Callable, Iterator, Mapping

from .modules import Modules

# API keys, such as Bedrock's, which SDKs prefer to an access key
BEARER_TOKEN = re.compile(r"AWS_BEARER_TOKEN_.*")
# The variables that would select other credentials, or make SDKs ignore our endpoints
OVERRIDING = re.compile(
    r"AWS_(IGNORE_CONFIGURED_ENDPOINT_URLS|USE_(FIPS|DUALSTACK)_ENDPOINT|(DEFAULT_)?PROFILE"
    r"|(SESSION|SECURITY)_TOKEN|CREDENTIAL_EXPIRATION|ACCOUNT_ID|ROLE_.*|WEB_IDENTITY_TOKEN_FILE|CONTAINER_.*)"
    rf"|{BEARER_TOKEN.pattern}"
    r"|(ALIBABA_?CLOUD|ALICLOUD)_(ACCESS_KEY.*|SECRET_KEY|SECURITY_TOKEN|PROFILE"
    r"|ROLE_.*|OIDC_.*|CREDENTIALS_.*|ECS_METADATA)"
)
# Besides the account's own variables, a template must not set these: they would undo the redirection or its guards
RESERVED = re.compile(OVERRIDING.pattern + r"|AWS_ENDPOINT_URL(_LAMBDA)?|PYTHONPATH|(?i:(http|no)_proxy)")
TURN_SECONDS = 30

lock = threading.RLock()  # keeps the variables as they are, while a worker or a task copies them


def _renew_lock() -> None:
    global lock  # noqa: PLW0603 - a lock has no public reset
    lock = threading.RLock()


if hasattr(os, "register_at_fork"):  # a worker is forked while the lock is held
    os.register_at_fork(after_in_child=_renew_lock)


def assign(values: Mapping[str, str | None]) -> None:
    """Sets variables, or unsets those that are None."""
    with lock:
        for name, value in values.items():
            if value is None:
                os.environ.pop(name, None)
            else:
                os.environ[name] = value
    # Alibaba's SDKs read their variables only when this module is loaded. A test's stub for it has no spec
    module = sys.modules.get("alibabacloud_credentials.utils.auth_util")
    if getattr(module, "__spec__", None) and any(name.startswith("ALIBABA_CLOUD_") for name in values):
        module.__spec__.loader.exec_module(module)


@dataclasses.dataclass(eq=False)
class _Turn:
    owner: object
    function: str
    variables: Mapping[str, str | None]
    modules: Modules | None  # None for those of the test

    def can_run_with(self, other: _Turn) -> bool:
        return self.variables == other.variables and self.modules is other.modules


class Turns:
    """First come, first served. Neighbors in the line that have the same variables and modules run together."""

    def __init__(self) -> None:
        self._changed = threading.Condition()
        self._line: list[_Turn] = []
        self._applied: Mapping[str, str | None] = {}
        self._earlier: Mapping[str, str | None] = {}
        self._modules: Modules | None = None

    @contextlib.contextmanager
    def take(
        self, owner: object, function: str, variables: Mapping[str, str | None], modules: Modules | None
    ) -> Iterator[Callable[[], bool]]:
        """Waits until the process has these variables and modules, and keeps them for the block.

        Yields a function that tells whether the turn still lasts.
        """
        turn = _Turn(owner, function, variables, modules)
        try:
            with self._changed:
                self._update([*self._line, turn])
                if not self._changed.wait_for(lambda: turn not in self._line or self._is_due(turn), TURN_SECONDS):
                    raise TimeoutError(
                        f"The function {function} waited {TURN_SECONDS} s for {self._line[0].function} to return."
                        " Functions with their own variables or modules take turns, so one cannot wait for another"
                    )
                if turn not in self._line:
                    raise RuntimeError(f"The test ended before the function {function} had its turn")
            yield lambda: turn in self._line
        finally:
            with self._changed:
                self._update([each for each in self._line if each is not turn])

    def end(self, owner: object) -> None:
        """Ends an owner's turns, so that a handler that hangs does not affect the next test."""
        with self._changed:
            self._update([each for each in self._line if each.owner is not owner])

    def _is_due(self, turn: _Turn) -> bool:
        return all(turn.can_run_with(each) for each in self._line[: self._line.index(turn)])

    def _update(self, line: list[_Turn]) -> None:
        self._line = line
        modules = line[0].modules if line else None
        if modules is not self._modules:  # first, because it waits for imports, which may read the variables
            if self._modules:
                self._modules.deactivate()
            self._modules = modules
            if modules:
                modules.activate()
        wanted = line[0].variables if line else {}
        if wanted != self._applied:
            assign(self._earlier)
            self._applied, self._earlier = wanted, {name: os.environ.get(name) for name in wanted}
            assign(wanted)
        self._changed.notify_all()


TURNS = Turns()
