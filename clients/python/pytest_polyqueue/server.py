"""Provides a server for the test run."""

import collections
import os
import queue
import subprocess
import sys
import threading
import time
import uuid
from collections.abc import Callable

from .jar import find_jar, java_environment

START_SECONDS = 300
STOP_SECONDS = 30
QUOTED_LINES = 50
READY = "POLYQUEUE_URL="
NOTICE = "POLYQUEUE_NOTICE="
CONTAINER_PORT = "9324"


class Server:
    """A container of ``POLYQUEUE_IMAGE``, or else a lease from the jar that ``find_jar`` provides.

    Either ends when its standard input is closed, which also happens if this process is killed. The jar usually keeps
    its server for the next run.

    Args:
        notify: shows the user a line, such as that a server is starting.
        settings: the server settings that the run has chosen, as environment variables.

    Raises:
        RuntimeError: if it does not start. The text quotes its output.
    """

    def __init__(self, notify: Callable[[str], None], settings: dict[str, str]) -> None:
        image = os.environ.get("POLYQUEUE_IMAGE")
        container = f"polyqueue-{uuid.uuid4()}"
        command = _container_command(image, container, settings) if image else _jar_command(notify)
        if image:
            notify(f"Polyqueue is starting a container from {image}")
        try:
            self._process = subprocess.Popen(
                command,
                env=java_environment() | settings,
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=subprocess.STDOUT,
                errors="replace",
                start_new_session=True,  # so that it can clean up when the whole process group of the tests is killed
            )
        except OSError as error:
            needed = "Docker" if image else "Java 25 or later"
            raise RuntimeError(f"Cannot run {command[0]}. Install {needed}, or set POLYQUEUE_URL") from error
        if sys.platform != "win32":  # a forked worker, as from multiprocessing, would keep the input open
            assert self._process.stdin
            os.register_at_fork(after_in_child=self._process.stdin.close)
        try:
            self.url = self._await_url(notify)
            if image:
                mapping = subprocess.check_output(["docker", "port", container, CONTAINER_PORT], text=True, timeout=30)
                self.url = f"http://{mapping.split()[0]}"
        except BaseException:
            self.stop()
            raise

    def _await_url(self, notify: Callable[[str], None]) -> str:
        output: collections.deque[str] = collections.deque(maxlen=QUOTED_LINES)
        news: queue.SimpleQueue[str | None] = queue.SimpleQueue()

        def drain() -> None:
            assert self._process.stdout
            with self._process.stdout as lines:
                for line in lines:
                    output.append(line)
                    if line.startswith((READY, NOTICE)):
                        news.put(line.strip())
            news.put(None)

        threading.Thread(target=drain, name="polyqueue-output", daemon=True).start()
        deadline = time.monotonic() + START_SECONDS
        try:
            while line := news.get(timeout=max(0, deadline - time.monotonic())):
                if line.startswith(READY):
                    return line.removeprefix(READY)
                notify(line.removeprefix(NOTICE))
            problem = "exited before it was ready"
        except queue.Empty:
            self._process.terminate()
            problem = f"was not ready within {START_SECONDS} s"
        raise RuntimeError(f"Polyqueue {problem}. Its output:\n{''.join(output.copy())}")

    def stop(self) -> None:
        """Ends the lease and waits for that. A server that is not kept stops with it."""
        assert self._process.stdin
        self._process.stdin.close()
        try:
            self._process.wait(STOP_SECONDS)
        except subprocess.TimeoutExpired:
            self._process.kill()
            self._process.wait()


def _jar_command(notify: Callable[[str], None]) -> list[str]:
    home = os.environ.get("JAVA_HOME")
    java = os.path.join(home, "bin", "java") if home else "java"
    jar = find_jar(java, notify)
    return [java, "-XX:TieredStopAtLevel=1", "-jar", str(jar), "lease"]


def _container_command(image: str, name: str, settings: dict[str, str]) -> list[str]:
    variables = {"POLYQUEUE_AWS_LENIENT": "false"} | settings  # the image is lenient
    return [
        *("docker", "run", "--rm", "--interactive", "--name", name, "--publish", f"127.0.0.1::{CONTAINER_PORT}"),
        *("--env", "POLYQUEUE_DATA_DIR"),  # without a value, which unsets that of the image
        *(f"--env={variable}={value}" for variable, value in variables.items()),
        image,
        "-XX:TieredStopAtLevel=1",
        *("--polyqueue.ephemeral=true", "--server.address=0.0.0.0", f"--polyqueue.port={CONTAINER_PORT}"),
    ]
