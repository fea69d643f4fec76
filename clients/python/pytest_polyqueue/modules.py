"""Gives a named handler its own copy of the project's modules, which replaces the test's only during its turns."""

import ast
import contextlib
import importlib.machinery
import importlib.util
import inspect
import os
import sys
import threading
import time
import traceback
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from types import ModuleType
from typing import Any

from .libraries import is_library
from .patches import Patches, is_test_code
from .sharing import ALIAS, SETTING, file_of, finders, globals_of, is_listed, real_path, remember

__tracebackhide__ = True  # pytest shows the line of the test, not those of this module

IMPORT_SECONDS = 5
IMPORT_POLL_SECONDS = 0.005

_loaded_files: set[str] = set()  # those of which the test or a handler has had a copy


class Modules:
    """One handler's modules and import path. While they are active, this is also an import hook that only watches."""

    def __init__(self, handler: str, project: Path) -> None:
        self._handler, self._project = handler, project.resolve()
        roots, self._main = _locate(handler, project)
        # These win over a library with the same name, such as moto's responses. The handler may be installed itself
        self._own_names = {self._main.partition(".")[0], *(name for root in roots for name in _names_in(root))}
        self._own_names -= sys.stdlib_module_names
        # Whichever are not in use: the test's during a turn, and the handler's otherwise
        self._idle_modules: dict[str, ModuleType] = {}
        self._idle_path = [*map(str, roots), *sys.path]
        self._imported: dict[str, str] = {}  # names by file, because the test may know a module by another name
        self._patches = Patches()
        self._refusal: str | None = None
        self._aliases: dict[str, ModuleType] = {}
        self._aliasing = threading.Lock()  # an invocation can end while its trigger stops
        self._closed = False

    def load(self) -> Any:
        """Imports the handler. The modules must be active."""
        try:
            module = importlib.import_module(self._main)
        except ModuleNotFoundError as error:
            if f"{self._main}.".startswith(f"{error.name}."):
                raise ModuleNotFoundError(_not_found(self._handler)) from None
            raise
        function = getattr(module, self._handler.rpartition(".")[2])
        if not callable(function):
            raise TypeError(f"{self._handler} must be a function, not {function.__class__.__name__}")
        return function

    def module(self, name: str) -> ModuleType:
        """Finds a module by its file, because the test's billing.pay may be the handler's pay. They must be active."""
        self._patches = Patches()
        if name not in sys.modules and (spec := importlib.util.find_spec(name)) and spec.has_location:
            file = real_path(spec.origin)
            for module in self._project_modules().values():
                if file_of(module) == file:
                    return module
            parts = name.split(".")
            if parts[0] not in self._own_names:  # on AWS, a name does not begin with the CodeUri or a layer's directory
                tails = (".".join(parts[start:]) for start in range(len(parts) - 1, 0, -1))
                name = next(
                    (tail for tail in tails if next(iter(_find(_entries(), "", tail)), None) == Path(file)), name
                )
        with self.explaining_copies():
            return importlib.import_module(name)

    def activate(self) -> None:
        self._swap()
        sys.meta_path = [self, *finders()]  # a new list, because another thread may be iterating over it

    def deactivate(self) -> None:
        sys.meta_path = [finder for finder in sys.meta_path if finder is not self]
        self._swap()

    def close(self) -> None:
        """Removes the aliases for good. A running invocation can still finish."""
        self._closed = True
        self._alias({})

    def _alias(self, idle: dict[str, ModuleType]) -> None:
        """Keeps the idle modules in ``sys.modules``, where tools such as freezegun look for what to patch."""
        with self._aliasing:
            for alias in self._aliases:
                sys.modules.pop(alias, None)
            self._aliases = {
                f"{name}{ALIAS}{id(self)}": each for name, each in idle.items() if file_of(each) and not self._closed
            }
            sys.modules.update(self._aliases)

    def _swap(self) -> None:
        leaving = self._await_imports()
        self._alias(leaving)
        for name, module in leaving.items():
            _loaded_files.add(file_of(module))
            remember(module)
            sys.modules.pop(name, None)
        # A namespace package that also holds a library stays, and "from package import module" reads its attributes
        for name in leaving:
            parent, _, child = name.rpartition(".")
            globals_of(sys.modules.get(parent)).pop(child, None)
        for name, module in self._idle_modules.items():
            parent, _, child = name.rpartition(".")
            globals_of(sys.modules.get(parent)).setdefault(child, sys.modules.setdefault(name, module))
        # inspect.getmodule caches each file's module name, and may have taken an idle copy's from its alias
        for name, module in (*leaving.items(), *self._idle_modules.items()):
            getattr(inspect, "_filesbymodname", {}).pop(name, None)
            for file in (file_of(module), globals_of(module).get("__file__")):
                inspect.modulesbyfile.pop(file, None)
        self._idle_modules = leaving
        sys.path, self._idle_path = self._idle_path, sys.path

    def _await_imports(self) -> dict[str, ModuleType]:
        """Returns the project's modules once no thread is importing one, because that import would fail without it."""
        deadline = time.monotonic() + IMPORT_SECONDS
        while True:
            modules = self._project_modules()
            specs = (globals_of(module).get("__spec__") for module in modules.values())
            if not any(getattr(spec, "_initializing", False) for spec in specs) or time.monotonic() > deadline:
                return modules
            time.sleep(IMPORT_POLL_SECONDS)

    def _project_modules(self) -> dict[str, ModuleType]:
        """Leaves out libraries and tests, and whatever has no source to load again, such as a test's stub."""
        own, namespace_packages, libraries = {}, {}, []
        for name, module in sys.modules.copy().items():
            if ALIAS in name:
                continue
            members = globals_of(module)
            file = members.get("__file__")
            if not isinstance(file, str):
                if not isinstance(members.get("__path__", []), list):
                    namespace_packages[name] = module
            elif name.partition(".")[0] not in self._own_names and is_library(name, file):
                libraries.append(name)
            elif file.endswith(".py") and (name == self._main or not is_test_code(members)):
                own[name] = module
        for name, module in namespace_packages.items():
            if not any(library.startswith(f"{name}.") for library in libraries):
                own[name] = module
        return own

    @contextlib.contextmanager
    def refusing_patches(self, warn: Callable[[str], object] | None = None) -> Iterator[None]:
        """Fails if the test has patched its copy of a module that the handler has imported, or imports in the block."""
        self._patches, self._refusal = Patches(), None
        try:
            self._refuse_patches(self._imported)
            yield
            if self in sys.meta_path:  # otherwise, the turn has ended with its test
                self._refuse_patches(self._imported)  # some patches show only beside the handler's copy
            if self._refusal:  # the handler has swallowed the error
                raise RuntimeError(self._refusal)
        finally:
            if self._refusal and warn:
                warn(self._refusal)

    @contextlib.contextmanager
    def explaining_copies(self, warn: Callable[[str], object] | None = None) -> Iterator[None]:
        """Adds advice to the error of a module that fails to load, although another copy of it has loaded."""
        try:
            yield
        except Exception as error:
            codes = (frame.f_code for frame, _ in traceback.walk_tb(error.__traceback__))
            loading = [real_path(code.co_filename) for code in codes if code.co_name == "<module>"]
            file = next(filter(os.path.isfile, reversed(loading)), None)
            if file in _loaded_files and not self._refusal:
                advice = (
                    f'"{self._handler}" has its own copy of {self._entry(file)}. If that module can be loaded only'
                    f" once, list it in {SETTING}. Don't share it to hide a missing environment variable"
                )
                error.add_note(advice)
                if warn:
                    warn(advice)
            raise

    def _entry(self, file: str) -> str:
        """How the setting would list a file."""
        return file.removeprefix(f"{self._project}{os.sep}").removesuffix(f"{os.sep}__init__.py")

    def find_spec(
        self, name: str, path: Sequence[str] | None = None, target: ModuleType | None = None
    ) -> importlib.machinery.ModuleSpec | None:
        """Notes each import, and leaves the work to Python's own finders."""
        spec = importlib.machinery.PathFinder.find_spec(name, path)
        # An editable install may have its own finder, which gives the handler the same file as the test
        if file := spec.origin if spec else globals_of(self._idle_modules.get(name)).get("__file__"):
            self._imported[real_path(file)] = name
            self._refuse_patches({real_path(file): name})
        return None

    def _refuse_patches(self, imported: dict[str, str]) -> None:
        for module in self._idle_modules.values():
            file = file_of(module)
            name = not is_listed(file) and imported.get(file)
            if name and (replaced := next(self._patches.replaced_in(module, sys.modules.get(name)), None)):
                self._refusal = (  # the advice comes early, because a failed check shortens the reason
                    f'The test has replaced {module.__name__}{replaced}, but must patch trigger.module("{name}")'
                    f'{replaced}, because "{self._handler}" has its own copy of that module. Call'
                    f" trigger = polyqueue.trigger(...) before you patch, or list {self._entry(file)} in {SETTING}"
                )
                raise RuntimeError(self._refusal)


def _entries() -> list[Path]:
    return [Path(entry).resolve() for entry in sys.path]


def _locate(handler: str, project: Path) -> tuple[list[Path], str]:
    """For "directory/module.function", returns the directories that come first on the path, and the module's name."""
    directory, _, rest = handler.rpartition("/")
    name = rest.rpartition(".")[0]
    entries = _entries()
    found = _find(entries, directory, name) or _find([project.resolve()], directory, name)
    if len(found) > 1:  # as in SAM's default layout, where each function has an app.py
        files = " or ".join(sorted(map(str, found)))
        raise ImportError(f'The handler "{handler}" could be in {files}. Write it as "directory/{handler}"')
    dotted = ".".join([*Path(directory).parts, name])
    if not found:  # it may be installed
        if "" in dotted.split("."):
            raise ModuleNotFoundError(_not_found(handler))
        return [], dotted
    [(file, base)] = found.items()
    root = (base / directory).resolve()
    if file.parent == root and _has_relative_import(file):  # Lambda also accepts slashes between packages
        root, name = base, dotted
    # "billing.app.handler" must get billing/utils.py, even if another function's directory is earlier on the path
    inner = [entry for entry in file.parents if entry in entries and root in entry.parents]
    return [root, *inner], name


def _not_found(handler: str) -> str:
    return (
        f'Cannot find the module of the handler "{handler}". Write it as "directory/module.function", starting from'
        " pytest's root directory or its pythonpath"
    )


def _find(bases: list[Path], directory: str, name: str) -> dict[Path, Path]:
    return {file: base for base in bases if name and (file := _source((base / directory).resolve(), name))}


def _source(root: Path, name: str) -> Path | None:
    """The file of a module in this directory, unless it is a library."""
    path = root.joinpath(*name.split("."))
    files = (path / "__init__.py", Path(f"{path}.py"))
    return next((file for file in files if os.path.isfile(file) and not is_library(name, str(file))), None)


def _names_in(root: Path) -> set[str]:
    return {path.stem for path in root.iterdir() if _source(root, path.stem)}


def _has_relative_import(file: Path) -> bool:
    return any(isinstance(node, ast.ImportFrom) and node.level for node in ast.walk(ast.parse(file.read_bytes(), file)))
