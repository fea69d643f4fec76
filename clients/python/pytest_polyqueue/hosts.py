"""Refuses requests to OCI Queue and MNS, whose SDKs take no endpoint from the environment.

Child processes run this file by itself, so it imports nothing from this package.
"""

import contextlib
import re
import sys

SERVICES = (
    (
        # Each realm has its own domain
        re.compile(r"(^|\.)messaging\.[a-z-]+-\d+\.(ds\.)?oci\.", re.IGNORECASE),
        "Give the application's OCI Queue clients polyqueue.endpoint and polyqueue.oci_config_file",
    ),
    (
        # A storage bucket may be named mns too
        re.compile(r"(^|\.)(mns|smqproxy)(-[a-z-]+)?\.((?!oss\b)[^.]+\.)?aliyuncs\.com\.?$", re.IGNORECASE),
        "Give the application's MNS clients polyqueue.endpoint",
    ),
)
# A request to a proxy has the real host in its first line
PROXY_REQUEST = re.compile(rb"(?:CONNECT |[A-Z]+ https?://)([^\s:/?]+)\S* HTTP/1")

_refusals = []


@contextlib.contextmanager
def refusing_queue_hosts():
    """Makes requests to the real services fail, before their name is looked up or anything is sent to a proxy."""
    _refusals.append(True)
    try:
        yield
    finally:
        _refusals.pop()


def _audit(event, arguments):
    if event == "socket.getaddrinfo":
        _check(arguments[0])
    elif event == "http.client.send":  # requests and urllib3 are built on http.client
        connection, data = arguments
        proxied = isinstance(data, bytes) and PROXY_REQUEST.match(data)
        _check(proxied[1] if proxied else connection.host)


def _check(host):
    name = host.decode(errors="replace") if isinstance(host, bytes) else str(host)
    for hosts, fix in SERVICES:
        if _refusals and hosts.search(name):  # not an OSError, which SDKs would retry
            raise RuntimeError(f"pytest-polyqueue has refused a request to {name}. {fix}")


sys.addaudithook(_audit)  # unlike a patch, it also sees the SDKs' own copies of libraries

if __name__ == "__main__":
    _refusals.append(True)
