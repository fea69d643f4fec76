"""The download of a release's jar. scripts/release.sh tries it with the real files."""

import hashlib
import json
import os
import random
import threading
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

from pytest_polyqueue import jar

JAR = random.Random(1).randbytes(300_000)
CONTENTS = {"mirror": JAR, "stalled": JAR, "altered": bytes(len(JAR)), "larger": JAR + b"!"}


class Handler(BaseHTTPRequestHandler):
    """The part of the path before the version says how to answer."""

    def do_GET(self):
        self.server.requests.append(self.path)
        kind = self.path.split("/")[-3]
        if kind == "flaky":
            kind = ["missing", "altered", "mirror"][len(self.server.requests) - 1]
        if kind == "releases":
            self.send_response(302)
            self.send_header("Location", "/mirror/v1/server.jar")
            self.end_headers()
        elif kind in CONTENTS:
            self.send_response(200)
            self.send_header("Content-Length", len(CONTENTS[kind]))
            self.end_headers()
            self.wfile.write(JAR[:1000] if kind == "stalled" else CONTENTS[kind])
        elif kind != "silent":
            self.send_error(404)
        if kind in ("silent", "stalled"):
            self.rfile.read()  # until the client gives up


@pytest.fixture
def site(tmp_path, monkeypatch):
    """The download page of a release that has a jar for the platform that the stand-in for Java reports."""
    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        server.url, server.requests = f"http://127.0.0.1:{server.server_port}", []
        server.entries, server.java = tmp_path / "polyqueue" / "entries", tmp_path / "java"
        server.java.write_text("#!/bin/sh\nprintf '    os.arch = aarch64\\n    os.name = Mac OS X\\n' >&2")
        server.java.chmod(0o755)
        server.find = lambda notify=print: jar.find_jar(str(server.java), notify)
        jars = {"mac-arm64": {"path": "v1/server.jar", "size": len(JAR), "sha256": hashlib.sha256(JAR).hexdigest()}}
        monkeypatch.setattr(jar, "RETRY_SECONDS", 0)
        monkeypatch.setattr(jar, "RELEASE", tmp_path / "release.json")
        jar.RELEASE.write_text(json.dumps({"url": f"{server.url}/releases", "jars": jars}))
        for name in ("POLYQUEUE_JAR", "POLYQUEUE_DOWNLOAD_URL"):
            monkeypatch.delenv(name, raising=False)
        monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
        monkeypatch.setenv("no_proxy", "127.0.0.1")
        yield server
        server.shutdown()


def test_the_jar_is_downloaded_once_with_progress(site):
    notices = []

    assert site.find(notices.append) == site.find(notices.append) == site.entries / "server.jar"

    assert (site.entries / "server.jar").read_bytes() == JAR
    assert site.requests == ["/releases/v1/server.jar", "/mirror/v1/server.jar"]
    assert notices[0].endswith(f"{site.url}/releases/v1/server.jar")
    assert 4 <= len(notices) <= 11
    assert notices[-1] == "Polyqueue has downloaded 100%"


def test_a_damaged_jar_is_replaced_from_the_mirror(site, monkeypatch):
    monkeypatch.setenv("POLYQUEUE_DOWNLOAD_URL", f"{site.url}/mirror/")
    site.entries.mkdir(parents=True)
    (site.entries / "server.jar").write_bytes(bytes(len(JAR)))

    assert site.find().read_bytes() == JAR
    assert site.requests == ["/mirror/v1/server.jar"]


def test_a_failed_download_is_tried_again(site, monkeypatch):
    monkeypatch.setenv("POLYQUEUE_DOWNLOAD_URL", f"{site.url}/flaky")
    notices = []

    assert site.find(notices.append).read_bytes() == JAR
    assert "retrying" in notices[1]
    assert "404" in notices[1]


def test_another_users_jar_is_not_run(site, monkeypatch):
    site.find()
    (site.entries.parent / "polyqueue.jar").touch()
    monkeypatch.setattr(os, "geteuid", lambda: os.getuid() + 1)

    with pytest.raises(RuntimeError, match=r"belongs to another user.*XDG_CACHE_HOME"):
        site.find()
    jar.RELEASE.unlink()
    with pytest.raises(RuntimeError, match="belongs to another user"):
        site.find()


def test_java_gets_no_agents(site, monkeypatch, tmp_path):
    monkeypatch.setenv("JDK_JAVA_OPTIONS", "-javaagent:'/my agents/a.jar' -Dnote='a b' -agentlib:jdwp=address=5005")
    site.java.write_text(f'{site.java.read_text()}\necho "$JDK_JAVA_OPTIONS" > {tmp_path}/options')

    site.find()

    assert (tmp_path / "options").read_text() == "-Dnote='a b'\n"


def test_a_mirror_with_a_password_is_refused_without_showing_it(site, monkeypatch):
    monkeypatch.setenv("POLYQUEUE_DOWNLOAD_URL", f"{site.url.replace('//', '//alice:secret@')}/missing")
    notices = []

    with pytest.raises(RuntimeError, match="POLYQUEUE_DOWNLOAD_URL must not contain a user name or password") as error:
        site.find(notices.append)

    # pytest's report shows the arguments of each function, and with --showlocals its variables
    error.traceback = error.traceback.cut(path=jar.__file__)
    assert "alice:secret" not in str(error.getrepr(funcargs=True, showlocals=True, truncate_locals=False))
    assert notices == site.requests == []


def test_a_proxy_is_used(site, monkeypatch):
    monkeypatch.setenv("POLYQUEUE_DOWNLOAD_URL", "http://downloads.invalid/mirror")
    monkeypatch.setenv("http_proxy", site.url)

    assert site.find().read_bytes() == JAR
    assert site.requests == ["http://downloads.invalid/mirror/v1/server.jar"]


def test_polyqueue_jar_needs_no_network(site, monkeypatch, tmp_path):
    monkeypatch.setenv("POLYQUEUE_JAR", str(tmp_path / "own.jar"))
    with pytest.raises(RuntimeError, match=r"own.jar. Correct POLYQUEUE_JAR"):
        site.find()
    (tmp_path / "own.jar").touch()

    assert site.find() == tmp_path / "own.jar"
    assert site.requests == []


def test_a_cache_that_cannot_be_written_is_explained(site):
    site.entries.parent.touch()  # a file, because permissions do not stop root

    with pytest.raises(RuntimeError, match=r"Cannot write to .*entries.*Set XDG_CACHE_HOME"):
        site.find()

    assert site.requests == []


def test_two_runs_can_download_at_once(site):
    both = threading.Barrier(2, timeout=60)

    with ThreadPoolExecutor() as runs:
        first, second = runs.map(site.find, [lambda line: line.endswith("100%") and both.wait()] * 2)

    assert list(site.entries.iterdir()) == [first] == [second]
    assert first.read_bytes() == JAR


@pytest.mark.parametrize(
    ("path", "limits", "problem"),
    [
        ("altered", {}, "checksum is not"),
        ("larger", {}, "larger than 300000 bytes"),
        ("missing", {}, "404"),
        ("silent", {"SILENCE_SECONDS": 0.2}, "timed out"),
        ("stalled", {"SILENCE_SECONDS": 0.2}, "timed out"),
        ("mirror", {"DOWNLOAD_SECONDS": 0}, "took more than 0 s"),
    ],
)
def test_a_failed_download_is_explained_and_leaves_nothing(site, monkeypatch, path, limits, problem):
    monkeypatch.setenv("POLYQUEUE_DOWNLOAD_URL", f"{site.url}/{path}")
    for name, seconds in limits.items():
        monkeypatch.setattr(jar, name, seconds)

    with pytest.raises(RuntimeError, match=f"{site.url}/{path}/.*{problem}.*POLYQUEUE_DOWNLOAD_URL.*POLYQUEUE_JAR"):
        site.find()

    assert list(site.entries.iterdir()) == []


@pytest.mark.parametrize(
    ("java", "problem"),
    [
        ("exit 1", "Install Java 25"),
        ("echo os.arch = ppc64 os.name = AIX >&2", "no Polyqueue server jar for aix-ppc64"),
    ],
)
def test_nothing_is_downloaded_that_cannot_run(site, java, problem):
    site.java.write_text(f"#!/bin/sh\n{java}")

    with pytest.raises(RuntimeError, match=problem):
        site.find()

    assert site.requests == []
