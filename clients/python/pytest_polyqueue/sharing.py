"""Loads each module in ``polyqueue_shared_modules`` only once, whoever imports it and under whichever name.

The names are not shared, because two functions may each have a models.py. Instead, an import that leads to a listed
file gets the module that was first loaded from it.
"""

import contextlib
import functools
import os
import sys
from collections.abc import Iterator, Sequence
from importlib.machinery import ModuleSpec, SourceFileLoader
from pathlib import Path
from types import ModuleType
from typing import Any

import pytest

from .libraries import is_library

SETTING = "polyqueue_shared_modules"
ALIAS = "@polyqueue-"  # marks the names in sys.modules that are only for tools such as freezegun

real_path = functools.cache(os.path.realpath)
_listed: list[str] = []  # real paths, each with a trailing separator
_loaded: dict[str, ModuleType] = {}  # by file


@contextlib.contextmanager
def sharing(root: Path, paths: list[str]) -> Iterator[None]:
    """Shares these files and directories during the block. Raises ``pytest.UsageError`` for a path it can't share."""
    for path in paths:
        if not (root / path).exists():
            raise pytest.UsageError(f"{SETTING} lists {path}, but {root} has no such file or directory")
        if Path(path).name == "__init__.py":
            raise pytest.UsageError(f"{SETTING} cannot share {path} without its package's modules. List its directory")
    earlier, finder = _listed.copy(), _Finder()
    _listed.extend(real_path(root / path) + os.sep for path in paths)
    if paths:
        sys.meta_path.insert(0, finder)
    try:
        yield
    finally:
        sys.meta_path[:] = [each for each in sys.meta_path if each is not finder]
        _listed[:] = earlier


def is_listed(file: str) -> bool:
    return file.endswith(".py") and (file + os.sep).startswith(tuple(_listed))


def remember(module: ModuleType) -> None:
    """Call this before a module leaves ``sys.modules``."""
    if is_listed(file_of(module)) and _loaded.setdefault(file_of(module), module) is module:
        sys.modules[f"{module.__name__}{ALIAS}{id(module)}"] = module


def finders() -> list[Any]:
    """``sys.meta_path`` with our finder first, because a later import hook would load its own copy."""
    return sorted(sys.meta_path, key=lambda each: not isinstance(each, _Finder))


class _Finder:
    def find_spec(self, name: str, path: Sequence[str] | None = None, target: object = None) -> ModuleSpec | None:
        others = (each for each in sys.meta_path[sys.meta_path.index(self) + 1 :] if hasattr(each, "find_spec"))
        spec = next(filter(None, (each.find_spec(name, path, target) for each in others)), None)
        file = real_path(spec.origin) if spec and spec.has_location else ""
        if target is None and is_listed(file) and not is_library(name, file) and _existing(file):  # not for a reload
            spec.loader = _ReusingLoader(name, file)
        return spec


class _ReusingLoader(SourceFileLoader):
    def exec_module(self, module: ModuleType) -> None:
        sys.modules.pop(self.name, None)  # Python's empty placeholder
        shared = _existing(self.path)
        # Type hints, pickle and a package's own imports all look for a module under its original name
        original = shared.__name__
        if original == self.name or (file_of(sys.modules.get(original)) or _file_on_path(original)) in (
            None,
            self.path,
        ):
            _register(original, shared)
        elif self.is_package(self.name):
            raise ImportError(
                f"The shared package {Path(self.path).parent} was first imported as {original}, which is another module"
                f" here. Import {self.name} at the top of conftest.py"
            )
        _register(self.name, shared)
        for other in sorted(_loaded.values(), key=lambda each: each.__name__):  # its own imports do not run again
            parent, _, child = other.__name__.rpartition(".")
            # A parent that is imported later would lack the attribute, unless this side has another name for it
            renamed = original != self.name and parent.partition(".")[0] == original.partition(".")[0]
            may_add = not parent or parent in sys.modules or renamed
            if may_add and other.__name__ not in sys.modules and _file_on_path(other.__name__) == file_of(other):
                _register(other.__name__, other)
                globals_of(sys.modules.get(parent)).setdefault(child, other)


def _register(name: str, module: ModuleType) -> None:
    """Includes a package's modules, because importing one again would overwrite the package's attribute."""
    sys.modules[name] = module
    members = globals_of(module)
    for child, value in members.copy().items() if "__path__" in members else ():
        stem = os.path.join(os.path.dirname(file_of(module)), child)
        found = _loaded.get(os.path.join(stem, "__init__.py")) or _loaded.get(f"{stem}.py")
        if found or globals_of(value).get("__name__") == f"{module.__name__}.{child}":
            _register(f"{name}.{child}", found or value)


def _existing(file: str) -> ModuleType | None:
    return _loaded.get(file) or next((each for each in sys.modules.copy().values() if file_of(each) == file), None)


def _file_on_path(name: str) -> str | None:
    stems = (os.path.join(entry, *name.split(".")) for entry in sys.path)
    files = (file for stem in stems for file in (os.path.join(stem, "__init__.py"), f"{stem}.py"))
    return next(map(os.path.realpath, filter(os.path.isfile, files)), None)


def globals_of(module: object) -> dict[str, Any]:
    """Unlike vars, does not make a lazy module load."""
    return object.__getattribute__(module, "__dict__") if issubclass(type(module), ModuleType) else {}


def file_of(module: object) -> str:
    file = globals_of(module).get("__file__")
    return real_path(file) if isinstance(file, str) else ""
