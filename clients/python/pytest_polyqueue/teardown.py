"""Tells whether code that could stop a consumer will run after a test. If none will, the test saves a request."""

import contextlib
import inspect
from collections.abc import Iterator

import pytest
from _pytest.nodes import Node

from .client import Polyqueue

# The modules of pytest whose fixtures call the user's code, such as teardown_method and tearDownClass
CALLING_BACK = ("_pytest.python", "_pytest.unittest")

EXPECTED = pytest.StashKey[bool]()


def expect(node: Node) -> None:
    """Notes that a test, class, module or session has a teardown, until that has run."""
    if not is_expected(node):
        node.stash[EXPECTED] = True
        node.addfinalizer(lambda: node.stash.__delitem__(EXPECTED))


def is_expected(node: Node) -> bool:
    return EXPECTED in node.stash


def may_stop_consumer(fixture: pytest.FixtureDef[object]) -> bool:
    """Whether a fixture yields or can add finalizers, and is neither ours nor built in, like ``monkeypatch``."""
    function = inspect.unwrap(fixture.func)
    module = getattr(function, "__module__", None) or ""
    if module.partition(".")[0] in ("_pytest", __package__) and module not in CALLING_BACK:
        return False
    yields = any(
        inspect.isgeneratorfunction(each) or inspect.isasyncgenfunction(each) for each in (fixture.func, function)
    )
    return yields or "request" in fixture.argnames


def can_add_finalizers(test: pytest.Item) -> bool:
    return isinstance(test, pytest.Function) and "request" in inspect.signature(test.obj).parameters


@contextlib.contextmanager
def announced_in_unittest(test: pytest.Item, account: Polyqueue | None) -> Iterator[None]:
    """A ``TestCase`` runs ``tearDown``, ``asyncTearDown`` and its cleanups as part of the test's body."""
    case = getattr(test, "instance", None)
    tear_down = getattr(case, "_callTearDown", None)
    if not account or not tear_down:
        yield
        return

    def announce() -> None:
        try:
            account._begin_teardown()
        finally:
            tear_down()

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(case, "_callTearDown", announce)
        yield
