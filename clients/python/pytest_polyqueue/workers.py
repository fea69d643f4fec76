"""Gives the workers of multiprocessing and ProcessPoolExecutor the environment of the test that uses them.

Two things outlive a test with the variables that they started with. One is the fork server, so each set of variables
gets its own, which also preloads its modules anew. The other is a pool, so each task brings its test's environment.
"""

import contextlib
import dataclasses
import functools
import multiprocessing
import operator
import os
import types
from collections.abc import Callable, Sequence
from concurrent.futures import Future, ProcessPoolExecutor
from multiprocessing import forkserver
from multiprocessing.pool import Pool
from multiprocessing.process import BaseProcess
from typing import Any

from . import hosts, variables
from .environment import replace_default_session

# The attribute of a process that holds the variables that it last got from its parent
INHERITED = "_polyqueue_variables"
POOL_METHODS = ("apply_async", "map", "map_async", "starmap", "starmap_async", "imap", "imap_unordered")

type Variables = frozenset[tuple[str, str]]

_fork_servers: dict[Variables, Any] = {}
_ending_servers: set[int] = set()  # their process IDs
_isolation = types.SimpleNamespace(is_used=False)  # whether any worker or task has had it


@functools.cache
def install() -> None:
    """Lasts until the process exits, as the application's pools may."""
    _wrap(BaseProcess, "start", _start)
    _wrap(ProcessPoolExecutor, "submit", _submit)
    for name in POOL_METHODS:
        _wrap(Pool, name, _give_to_pool)
    forkserver.connect_to_new_process = _connect_to_new_process
    if hasattr(os, "register_at_fork"):  # only their parent can wait for the servers
        os.register_at_fork(after_in_child=_fork_servers.clear)
        os.register_at_fork(after_in_child=_ending_servers.clear)


def _wrap(owner: type, name: str, wrapper: Callable[..., object]) -> None:
    original = getattr(owner, name)

    @functools.wraps(original)
    def method(*arguments: object, **options: object) -> object:
        return wrapper(original, *arguments, **options)

    setattr(owner, name, method)


def _current_variables() -> Variables:
    # pytest changes this one for each test, which is no reason for another fork server
    return frozenset(each for each in os.environ.copy().items() if each[0] != "PYTEST_CURRENT_TEST")


def _start(start: Callable[[BaseProcess], None], process: BaseProcess) -> None:
    with variables.lock:  # a pool's thread may replace a worker just as a test ends
        _isolation.is_used |= hosts.is_refusing()
        setattr(process, INHERITED, _current_variables())
        start(process)


def _connect_to_new_process(fds: Sequence[int]) -> Any:
    current = _current_variables()
    # A server must stay for its workers, because it reports their exit codes
    in_use = {current, *(getattr(child, INHERITED, None) for child in multiprocessing.active_children())}
    for unused in _fork_servers.keys() - in_use:
        _end(_fork_servers.pop(unused))
    for pid in _ending_servers.copy():
        with contextlib.suppress(ChildProcessError):
            if not os.waitpid(pid, os.WNOHANG)[0]:
                continue
        _ending_servers.remove(pid)
    server = _fork_servers.setdefault(current, forkserver.ForkServer())
    settings = vars(vars(forkserver)["_forkserver"])  # set_forkserver_preload writes to Python's own instance
    vars(server).update({name: value for name, value in settings.items() if name.startswith("_preload_")})
    return server.connect_to_new_process(fds)


def _end(server: Any) -> None:
    """Unlike the server's own method, does not wait for it, because any descendant can keep it running."""
    if server._forkserver_pid is not None:
        os.close(server._forkserver_alive_fd)
        _ending_servers.add(server._forkserver_pid)


def _submit(submit: Callable[..., Future[object]], executor: object, fn: Any, /, *args: Any, **kwargs: Any) -> object:
    return submit(executor, _with_environment(fn), *args, **kwargs)


def _give_to_pool(method: Callable[..., object], pool: Pool, func: Any, *args: Any, **kwargs: Any) -> object:
    return method(pool, _with_environment(func), *args, **kwargs)


def _with_environment(function: Callable[..., object]) -> Callable[..., object]:
    _isolation.is_used |= hosts.is_refusing()
    if not _isolation.is_used:  # spares the workers the import of this package
        return function
    with variables.lock:
        return _Task(_Environment(_current_variables(), hosts.is_refusing()), function)


@dataclasses.dataclass
class _Environment:
    """Takes effect in the process that unpickles it."""

    variables: Variables
    is_isolated: bool

    def __reduce__(self) -> tuple[Any, ...]:
        return _adopt, (self.variables, self.is_isolated)


@dataclasses.dataclass
class _Task:
    """Unpickles as the bare function. The environment comes first, because the function's module may read it."""

    environment: _Environment
    function: Callable[..., object]

    def __reduce__(self) -> tuple[Any, ...]:
        return operator.getitem, ((self.environment, self.function), 1)

    def __call__(self, /, *args: object, **kwargs: object) -> object:
        """For a ThreadPool, which is a Pool that pickles nothing."""
        return self.function(*args, **kwargs)


def _adopt(wanted: Variables, is_isolated: bool) -> None:
    """Repeats the parent's changes in a worker, which so keeps the other variables that its initializer has set."""
    install()  # for its own workers
    worker = multiprocessing.current_process()
    earlier = getattr(worker, INHERITED, None) or _current_variables()  # it may be older than the plugin
    setattr(worker, INHERITED, wanted)
    changes = dict.fromkeys(name for name, _ in earlier - wanted) | dict(wanted - earlier)
    if is_isolated and not hosts.is_refusing():
        own = filter(variables.OVERRIDING.fullmatch, os.environ)
        changes = {name: dict(wanted).get(name) for name in own} | changes
    hosts.set_refusing(is_isolated)
    variables.assign(changes)
    if any(name.startswith("AWS_") for name in changes):
        replace_default_session(None)
