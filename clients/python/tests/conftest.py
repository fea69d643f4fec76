"""These tests need a server at POLYQUEUE_URL, and scripts/requirements.txt. OtherLanguagesIT runs them."""

import os
from pathlib import Path

import pytest

pytest_plugins = ["pytester"]

QUEUES = """
sqs:
  queues:
    - name: orders
    - name: orders-dead
    - {name: payments.fifo, FifoQueue: true, ContentBasedDeduplication: true}
oci:
  compartmentId: shop
  queues:
    - displayName: billing
      capabilities: [{type: CONSUMER_GROUPS}]
      consumerGroups: [{displayName: audit}]
mns:
  topics:
    - name: news
"""

# Stands in for java and docker, because a real server takes many seconds to start. KeptServerIT starts real ones
STAND_IN = """#!/bin/sh
[ "$1" != port ] || {{ echo {address}; exit; }}
echo "started $* $POLYQUEUE_QUEUES" >> {log}
echo POLYQUEUE_NOTICE=Please wait
seq 30000
echo POLYQUEUE_URL={url}
cat > /dev/null
echo stopped >> {log}
"""


@pytest.fixture
def project(pytester, monkeypatch):
    """A project that uses the plugin and has a queues.yaml."""
    monkeypatch.setenv("PYTHONPATH", str(Path(__file__).parents[1]))
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    monkeypatch.setenv("PYTEST_PLUGINS", "pytest_polyqueue")
    pytester.makefile(".yaml", queues=QUEUES)
    return pytester


@pytest.fixture
def queues_file(tmp_path):
    file = tmp_path / "queues.yaml"
    file.write_text(QUEUES)
    return file


@pytest.fixture
def server_log(tmp_path, monkeypatch):
    """Makes the plugin start a stand-in for a server, and returns the file in which that notes its starts and stops."""
    url, log = os.environ["POLYQUEUE_URL"], tmp_path / "log"
    for name in ("POLYQUEUE_URL", "POLYQUEUE_JAR", "POLYQUEUE_IMAGE"):
        monkeypatch.delenv(name, raising=False)
    (tmp_path / "bin").mkdir()
    for program, printed in (("java", url), ("docker", "http://127.0.0.1:1")):
        file = tmp_path / "bin" / program
        file.write_text(STAND_IN.format(url=printed, address=url.partition("//")[2], log=log))
        file.chmod(0o755)
    (tmp_path / "polyqueue").mkdir()
    (tmp_path / "polyqueue" / "polyqueue.jar").touch()
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    monkeypatch.setenv("JAVA_HOME", str(tmp_path))
    monkeypatch.setenv("PATH", str(tmp_path / "bin"), prepend=os.pathsep)
    return log
