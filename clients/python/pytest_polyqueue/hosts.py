"""Refuses requests to the clouds' queue services, which stops the clients that variables cannot redirect.

Child processes run this file by itself, so it imports nothing from this package.
"""

import _socket
import contextlib
import functools
import http.client
import re
import socket

# Each partition has two domains. A storage bucket may be named like a service
AWS_HOSTS = re.compile(
    r"(^|\.)(sqs|sns|queue|lambda)(-fips)?\.((?!s3)[^.]+\.)?(vpce\.)?"
    r"((amazonaws|api\.amazonwebservices)\.(com|com\.cn|eu)"
    r"|api\.aws(\.ic\.gov|\.hci\.ic\.gov|\.scloud)?"
    r"|(c2s|csp\.hci)\.ic\.gov|sc2s\.sgov\.gov|(cloud|api\.cloud-aws)\.adc-e\.uk)\.?$",
    re.IGNORECASE,
)
SERVICES = (
    (AWS_HOSTS, "Configure the application's AWS clients with polyqueue.endpoint and the test's queue URLs"),
    (
        # Each realm has its own domain
        re.compile(r"(^|\.)messaging\.[a-z-]+-\d+\.(ds\.)?oci\.", re.IGNORECASE),
        "Configure the application's OCI Queue clients with polyqueue.endpoint and polyqueue.oci_config_file",
    ),
    (
        # A storage bucket may be named mns too
        re.compile(r"(^|\.)(mns|smqproxy)(-[a-z-]+)?\.((?!oss\b)[^.]+\.)?aliyuncs\.com\.?$", re.IGNORECASE),
        "Configure the application's MNS clients with polyqueue.endpoint",
    ),
)
# A request to a proxy has the real host in its first line
PROXY_REQUEST = re.compile(rb"(?:CONNECT |[A-Z]+ https?://)([^\s:/?]+)\S* HTTP/1")

# Shared with the copy of this file that a child process has run
_refusals = vars(socket).setdefault("_polyqueue_refusals", [])


@contextlib.contextmanager
def refusing_queue_hosts():
    """Makes requests to the real services fail, before their name is looked up or anything is sent to a proxy."""
    _refusals.append(True)
    try:
        yield
    finally:
        _refusals.pop()


def is_refusing() -> bool:
    return bool(_refusals)


def set_refusing(refusing: bool) -> None:
    """For a pool's worker, which follows its parent."""
    _refusals[:] = [True] if refusing else []


def _guard(owner, name, host_of):
    """Wraps a function. An audit hook would slow down all other code, and see connect() only after its lookup."""
    original = getattr(owner, name)

    @functools.wraps(original)
    def guarded(*arguments, **options):
        if _refusals:
            _check(host_of(*arguments, **options))
        return original(*arguments, **options)

    setattr(owner, name, guarded)


def _host_of_lookup(host, *_, **__):
    return host


def _host_of_address(_, address):
    return address[0] if isinstance(address, tuple) and address else None


def _host_of_request(connection, data):
    proxied = isinstance(data, bytes) and PROXY_REQUEST.match(data)
    # A test without Polyqueue may have left a tunnel open
    return proxied[1] if proxied else getattr(connection, "_tunnel_host", None) or connection.host


def _check(host):
    name = host.decode(errors="replace") if isinstance(host, bytes) else str(host)
    for hosts, fix in SERVICES:
        if hosts.search(name):  # not an OSError, which SDKs would retry
            raise RuntimeError(f"pytest-polyqueue blocked a request to {name}. {fix}")


_guard(_socket, "getaddrinfo", _host_of_lookup)  # socket.getaddrinfo calls it, even if that was imported earlier
_guard(socket, "gethostbyname", _host_of_lookup)
_guard(socket, "gethostbyname_ex", _host_of_lookup)
_guard(socket.socket, "connect", _host_of_address)
_guard(socket.socket, "connect_ex", _host_of_address)
_guard(http.client.HTTPConnection, "send", _host_of_request)  # all copies of requests and urllib3 are built on it

if __name__ == "__main__":
    _refusals.append(True)
