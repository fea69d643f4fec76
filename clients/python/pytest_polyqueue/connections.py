"""Keeps HTTP connections for later requests, because the server checks who owns each new one."""

import atexit
import collections
import contextlib
import http.client
import os
import selectors
import time
from typing import NamedTuple

# Far below any server's or proxy's limit, so that none closes a connection just as a request is sent on it
MAX_IDLE_SECONDS = 2
MAX_IDLE_CONNECTIONS = 8


class Origin(NamedTuple):
    type: type[http.client.HTTPConnection]
    host: str


# Each operation on a deque is atomic, so threads need no lock, which a fork could leave held
_idle: collections.deque[tuple[Origin, http.client.HTTPConnection, float]] = collections.deque()


def take(origin: Origin, timeout: float) -> http.client.HTTPConnection:
    """Returns a connection that nobody else is using. Pass it to :func:`keep`, or close it."""
    with contextlib.suppress(IndexError):
        while True:
            its_origin, connection, since = _idle.pop()
            if its_origin == origin and time.monotonic() - since < MAX_IDLE_SECONDS and _is_open(connection):
                connection.sock.settimeout(timeout)
                return connection
            connection.close()
    return origin.type(origin.host, timeout=timeout)


def keep(origin: Origin, connection: http.client.HTTPConnection) -> None:
    """Takes a connection whose response has been read."""
    if connection.sock and len(_idle) < MAX_IDLE_CONNECTIONS:
        _idle.append((origin, connection, time.monotonic()))
    else:
        connection.close()


def _is_open(connection: http.client.HTTPConnection) -> bool:
    """An idle connection is readable only if the server has closed it."""
    with contextlib.suppress(OSError, ValueError), selectors.DefaultSelector() as selector:
        selector.register(connection.sock, selectors.EVENT_READ)
        return not selector.select(0)
    return False


@atexit.register
def _close_all() -> None:
    with contextlib.suppress(IndexError):
        while True:
            _idle.pop()[1].close()


if hasattr(os, "register_at_fork"):  # or a child could read its parent's responses
    os.register_at_fork(after_in_child=_close_all)
