"""Gives each handler its function's environment variables. A process has only one set, so functions take turns."""

import contextlib
import dataclasses
import os
import re
import sys
import threading
from collections.abc import Callable, Iterator, Mapping
from types import ModuleType

# The variables that would select other credentials, or make SDKs ignore our endpoints
OVERRIDING = re.compile(
    r"AWS_(IGNORE_CONFIGURED_ENDPOINT_URLS|USE_(FIPS|DUALSTACK)_ENDPOINT|(DEFAULT_)?PROFILE"
    r"|(SESSION|SECURITY)_TOKEN|CREDENTIAL_EXPIRATION|ACCOUNT_ID|ROLE_.*|WEB_IDENTITY_TOKEN_FILE|CONTAINER_.*)"
    r"|(ALIBABA_?CLOUD|ALICLOUD)_(ACCESS_KEY.*|SECRET_KEY|SECURITY_TOKEN|PROFILE"
    r"|ROLE_.*|OIDC_.*|CREDENTIALS_.*|ECS_METADATA)"
)
# Besides the account's own variables, a template must not set these: they would undo the redirection or its guards
RESERVED = re.compile(OVERRIDING.pattern + r"|AWS_ENDPOINT_URL(_LAMBDA)?|PYTHONPATH|(?i:(http|no)_proxy)")
TURN_SECONDS = 30


def assign(values: Mapping[str, str | None]) -> None:
    """Sets variables, or unsets those that are None."""
    for name, value in values.items():
        if value is None:
            os.environ.pop(name, None)
        else:
            os.environ[name] = value


@dataclasses.dataclass(eq=False)
class _Turn:
    owner: object
    function: str
    variables: Mapping[str, str | None]
    module: ModuleType | None

    def can_run_with(self, other: "_Turn") -> bool:
        are_copies = self.module and other.module and self.module.__name__ == other.module.__name__
        return self.variables == other.variables and (self.module is other.module or not are_copies)


class Turns:
    """First come, first served. Neighbors in the line that have the same variables run together."""

    def __init__(self) -> None:
        self._changed = threading.Condition()
        self._line: list[_Turn] = []
        self._applied: Mapping[str, str | None] = {}
        self._earlier: Mapping[str, str | None] = {}
        self._replaced_modules: dict[str, ModuleType | None] = {}

    @contextlib.contextmanager
    def take(
        self, owner: object, function: str, variables: Mapping[str, str | None], module: ModuleType | None = None
    ) -> Iterator[Callable[[], bool]]:
        """Waits until the process has these variables and this copy of a module, and keeps them for the block.

        Yields a function that tells whether the turn still lasts.
        """
        turn = _Turn(owner, function, variables, module)
        try:
            with self._changed:
                self._update([*self._line, turn])
                if not self._changed.wait_for(lambda: turn not in self._line or self._is_due(turn), TURN_SECONDS):
                    raise TimeoutError(
                        f"The function {function} waited {TURN_SECONDS} s for {self._line[0].function} to return."
                        " Functions with different variables take turns, so one cannot wait for another"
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
        wanted = line[0].variables if line else {}
        if wanted != self._applied:
            assign(self._earlier)
            self._applied, self._earlier = wanted, {name: os.environ.get(name) for name in wanted}
            assign(wanted)
        self._register({turn.module.__name__: turn.module for turn in line if turn.module and self._is_due(turn)})
        self._changed.notify_all()

    def _register(self, modules: dict[str, ModuleType]) -> None:
        """Type hints, pickle and circular imports look for a handler's module in sys.modules."""
        for name in self._replaced_modules.keys() - modules.keys():
            if earlier := self._replaced_modules.pop(name):
                sys.modules[name] = earlier
            else:
                sys.modules.pop(name, None)
        for name, module in modules.items():
            self._replaced_modules.setdefault(name, sys.modules.get(name))
            sys.modules[name] = module


TURNS = Turns()
