"""The client keeps its connections, but never shares one, or uses one that is closed."""

import http.server
import json
import os
import socket
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest

from pytest_polyqueue import connections
from pytest_polyqueue.client import _Connection


class Handler(http.server.BaseHTTPRequestHandler):
    """Answers with the client's port. Two requests for "meet" wait for each other."""

    protocol_version = "HTTP/1.1"

    def do_GET(self):
        if "meet" in self.path:
            self.server.meeting.wait(60)
        self.server.latest = self.connection
        body = json.dumps({"port": self.client_address[1]}).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


@pytest.fixture
def server(monkeypatch):
    monkeypatch.setattr(connections, "MAX_IDLE_SECONDS", 600)
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.meeting = threading.Barrier(2)
        threading.Thread(target=server.serve_forever).start()
        yield server
        server.shutdown()


def port_of_request(server, path="any"):
    return _Connection(f"http://127.0.0.1:{server.server_port}").call("GET", path)["port"]


def test_accounts_share_a_connection_unless_it_has_been_idle_for_long(server, monkeypatch):
    first = port_of_request(server)
    assert port_of_request(server) == first

    monkeypatch.setattr(connections, "MAX_IDLE_SECONDS", 0)

    assert port_of_request(server) != first


def test_a_connection_that_the_server_has_closed_is_replaced(server):
    first = port_of_request(server)

    server.latest.shutdown(socket.SHUT_RDWR)

    assert port_of_request(server) != first


def test_simultaneous_requests_have_their_own_connections(server):
    port_of_request(server)

    with ThreadPoolExecutor() as threads:
        assert len(set(threads.map(port_of_request, [server] * 2, ["meet"] * 2))) == 2


@pytest.mark.filterwarnings("ignore:.*multi-threaded:DeprecationWarning")
def test_a_forked_child_leaves_the_connection_to_its_parent(server):
    first = port_of_request(server)

    if (child := os.fork()) == 0:
        try:
            os._exit(port_of_request(server) == first)
        finally:
            os._exit(2)

    assert os.waitpid(child, 0)[1] == 0
    assert port_of_request(server) == first
