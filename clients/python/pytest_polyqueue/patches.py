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


def is_test_code(namespace: dict[str, Any]) -> bool:
    """Whether these are the globals of a test file or a conftest.py, which pytest loads itself."""
    return type(namespace.get("__loader__")).__module__.startswith("_pytest.")


class Patches:
    """The patches in effect at one moment. Comparing two copies would not do: their variables can make them differ."""

    def replaced_in(self, module: ModuleType, copy: ModuleType | None) -> Iterator[str]:
        """The names replaced in the test's module, its classes and its objects. ``copy`` is the handler's, if any."""
        members, copied = vars(module).copy(), vars(copy) if copy else {}
        for target, attribute in self._active:
            if target is module:
                yield attribute
            for name, member in members.items():
                if member is target and not isinstance(member, ModuleType):
                    is_defined_here = getattr(member, "__module__", None) == module.__name__
                    if is_defined_here or copied.get(name, member) is not member:
                        yield f"{name}.{attribute}"
        for name, member in members.items():  # a plain assignment leaves no record
            if _is_fake(member) and name in _undecorated_functions(members["__file__"]):
                yield name

    @functools.cached_property
    def _active(self) -> list[tuple[object, str]]:
        """Neither pytest nor mock has a public list of its patches."""
        patches = []
        for patcher in gc.get_referrers(pytest.MonkeyPatch, mock._patch):
            if type(patcher) is pytest.MonkeyPatch:
                patches += getattr(patcher, "_setattr", ())
            elif type(patcher) is mock._patch and {"target", "temp_original"} <= (state := vars(patcher).copy()).keys():
                patches.append((state["target"], state["attribute"], state["temp_original"]))
        return [
            (target, name)
            for target, name, original in patches
            if _has_behavior(original) or _has_behavior(getattr(target, "__dict__", {}).get(name))
        ]


def _has_behavior(value: object) -> bool:
    """A function or a client, as opposed to a setting, which a test may well change only for its own code."""
    return callable(value) or type(value).__module__.partition(".")[0] not in sys.stdlib_module_names


def _is_fake(value: Any) -> bool:
    return issubclass(type(value), mock.Mock) or (type(value) is FunctionType and is_test_code(value.__globals__))


def _undecorated_functions(file: str) -> set[str]:
    body = ast.parse(Path(file).read_bytes()).body
    return {n.name for n in body if isinstance(n, ast.FunctionDef | ast.AsyncFunctionDef) and not n.decorator_list}
