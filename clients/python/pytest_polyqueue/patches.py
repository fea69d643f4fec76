"""Finds what a test has replaced in its own copy of a module, where a named handler would not see it."""

import ast
import functools
import gc
import sys
from collections.abc import Iterator
from pathlib import Path
from types import FunctionType, ModuleType
from typing import Any
from unittest import mock

import pytest

DEPTH = 3  # how many objects may lie between a module and a patch. app.service.gateway.charge has two


def is_test_code(namespace: dict[str, Any]) -> bool:
    """Whether these are the globals of a test file or a conftest.py, which pytest loads itself."""
    return type(namespace.get("__loader__")).__module__.startswith("_pytest.")


class Patches:
    """The patches in effect at one moment. Comparing two copies would not do: their variables can make them differ."""

    def replaced_in(self, module: ModuleType, copy: ModuleType | None) -> Iterator[str]:
        """What is replaced in the test's module but not in the handler's copy, if any, such as ".card.block"."""
        if self._active:
            yield from self._replaced(module, copy, module.__name__, DEPTH)
        for name, member in _members(module).items():  # a plain assignment leaves no record
            if _is_fake(member) and not _is_fake(_members(copy).get(name)) and name in _undecorated_functions(module):
                yield f".{name}"

    def _replaced(self, target: object, copy: object, module: str, depth: int) -> Iterator[str]:
        step = "[{!r}]" if type(target) is dict else ".{}"
        yield from map(step.format, self._active.get(id(target), set()) - self._active.get(id(copy), set()))
        if depth == 0:
            return
        copied = _members(copy)
        for name, member in _members(target).items():
            kind = member if issubclass(type(member), type) else type(member)
            # Until the handler has its copy, an object of another module's class may turn out to be shared
            is_separate = copied[name] is not member if name in copied else getattr(kind, "__module__", None) == module
            if is_separate and not issubclass(kind, ModuleType):
                for rest in self._replaced(member, copied.get(name), module, depth - 1):
                    yield step.format(name) + rest

    @functools.cached_property
    def _active(self) -> dict[int, set[object]]:
        """The patched names, by their object's ID. Neither pytest nor mock has a public list of its patches."""
        active: dict[int, set[object]] = {}
        for patcher in gc.get_referrers(pytest.MonkeyPatch, mock._patch, mock._patch_dict):
            for target, name, original in _changes(patcher):
                current = _members(target).get(name)
                if current is not original and (_has_behavior(original) or _has_behavior(current)):
                    active.setdefault(id(target), set()).add(name)
        return active


def _changes(patcher: object) -> list[tuple[object, object, object]]:
    """Each object that a patcher has changed, with the name and the original value."""
    state = _members(patcher)
    if type(patcher) is pytest.MonkeyPatch:
        return [*state.get("_setattr", ()), *state.get("_setitem", ())]
    if type(patcher) is mock._patch and {"target", "temp_original"} <= state.keys():
        return [(state["target"], state["attribute"], state["temp_original"])]
    if type(patcher) is mock._patch_dict and (originals := state.get("_original")) is not None:
        target = state["in_dict"]  # this patcher keeps its state after it has stopped
        return [
            (target, key, originals.get(key))
            for key, new in state["values"].items()
            if _members(target).get(key) is new
        ]
    return []


def _members(value: object) -> dict[Any, Any]:
    """A snapshot of a dictionary's items or an object's attributes."""
    try:
        return dict(value if type(value) is dict else object.__getattribute__(value, "__dict__"))
    except Exception:  # it has none, or is a proxy that is not bound
        return {}


def _has_behavior(value: object) -> bool:
    """A function or a client, as opposed to a setting, which a test may well change only for its own code."""
    package = type(value).__module__.partition(".")[0]  # pytest has a marker for a name that was not there
    return callable(value) or (package not in sys.stdlib_module_names and package != "_pytest")


def _is_fake(value: Any) -> bool:
    return issubclass(type(value), mock.Mock) or (type(value) is FunctionType and is_test_code(value.__globals__))


def _undecorated_functions(module: ModuleType) -> set[str]:
    body = ast.parse(Path(vars(module)["__file__"]).read_bytes()).body
    return {n.name for n in body if isinstance(n, ast.FunctionDef | ast.AsyncFunctionDef) and not n.decorator_list}
