"""Finds or downloads the server's jar. The clients for Java and Node do the same, and share the downloaded file."""

import contextlib
import hashlib
import http.client
import json
import os
import re
import subprocess
import sys
import time
import urllib.request
import uuid
from collections.abc import Callable
from pathlib import Path
from typing import BinaryIO

# scripts/release.sh adds this file, which describes the release's jars
RELEASE = Path(__file__).with_name("release.json")
CACHE_VARIABLE = "LOCALAPPDATA" if os.name == "nt" else "XDG_CACHE_HOME"
DOWNLOAD_SECONDS = 900
SILENCE_SECONDS = 60
ATTEMPTS = 3
RETRY_SECONDS = 2
PROGRESS_STEPS = 10
BUFFER_SIZE = 1 << 16
# The same three patterns as in the server's JavaOptions
VARIABLE = re.compile("JAVA_TOOL_OPTIONS|JDK_JAVA_OPTIONS|_JAVA_OPTIONS")
OPTION = re.compile(r"""(?:[^\s"']+|"[^"]*"|'[^']*')+""")
AGENT = re.compile("-(agentlib:|agentpath:|javaagent:|Xrun|Dcom[.]sun[.]management)")


def java_environment() -> dict[str, str]:
    """This process's variables without Java agents, such as a debugger, whose ports another JVM may be using."""
    environment = dict(os.environ)
    for name in filter(VARIABLE.fullmatch, os.environ):
        options = OPTION.findall(environment[name])
        environment[name] = " ".join(option for option in options if not AGENT.match(re.sub("[\"']", "", option)))
    return environment


def find_jar(java: str, notify: Callable[[str], None]) -> Path:
    """``POLYQUEUE_JAR``, or else the jar of this package's release, which is downloaded once.

    A package that was built from a checkout has no release, and uses the jar that scripts/install.sh has installed.

    Raises:
        RuntimeError: if there is no jar, it is another user's, or its download fails.
    """
    if configured := os.environ.get("POLYQUEUE_JAR"):
        return _existing(Path(configured), "Correct POLYQUEUE_JAR, or unset it")
    caches = os.environ.get(CACHE_VARIABLE) or Path.home() / ".cache"
    cache = Path(caches, "polyqueue")
    if not RELEASE.exists():
        _require_owned(cache, cache / "polyqueue.jar")
        return _existing(
            cache / "polyqueue.jar",
            "Run scripts/install.sh in a Polyqueue checkout, or set POLYQUEUE_JAR, POLYQUEUE_IMAGE or POLYQUEUE_URL",
        )
    release = json.loads(RELEASE.read_bytes())
    platform = _platform(java)
    if not (jar := release["jars"].get(platform)):
        raise RuntimeError(f"There is no Polyqueue server jar for {platform}. Set POLYQUEUE_IMAGE or POLYQUEUE_URL")
    # Notices and errors show the URL. Parsing it would miss a password that contains a slash
    if "@" in os.environ.get("POLYQUEUE_DOWNLOAD_URL", ""):
        raise RuntimeError(
            "POLYQUEUE_DOWNLOAD_URL must not contain a user name or password."
            " If its path contains an @, encode it as %40"
        )
    base = (os.environ.get("POLYQUEUE_DOWNLOAD_URL") or release["url"]).rstrip("/")
    return _download(f"{base}/{jar['path']}", jar["size"], jar["sha256"], cache / "entries", notify)


def _existing(jar: Path, advice: str) -> Path:
    if not jar.is_file():
        raise RuntimeError(f"Cannot find the Polyqueue server jar at {jar}. {advice}")
    return jar


def _require_owned(*paths: Path) -> None:
    """The owner of a jar or of its directory decides what code runs, even after its checksum has been verified."""
    if sys.platform == "win32":  # the user's profile is private
        return
    for path in paths:
        if os.path.exists(path) and path.stat().st_uid != os.geteuid():
            raise RuntimeError(
                f"{path} belongs to another user, so Polyqueue will not use it."
                " Set XDG_CACHE_HOME to a directory of your own, or POLYQUEUE_JAR to a jar that you trust"
            )


def _platform(java: str) -> str:
    """Asks Java, because Python may be built for another processor, as under Rosetta."""
    try:
        command = [java, "-XshowSettings:properties", "-version"]
        settings = subprocess.run(
            command, env=java_environment(), capture_output=True, errors="replace", timeout=60, check=True
        ).stderr
        system, processor = (re.findall(rf"os\.{name} = (\S+)", settings)[0] for name in ("name", "arch"))
    except (OSError, subprocess.SubprocessError, IndexError) as error:
        raise RuntimeError(f"Cannot run {java}. Install Java 25 or later, or set POLYQUEUE_URL") from error
    return f"{system.lower()}-{processor.replace('x86_64', 'amd64').replace('aarch64', 'arm64')}"


def _download(url: str, size: int, sha256: str, directory: Path, notify: Callable[[str], None]) -> Path:
    jar = directory / url.rpartition("/")[2]
    for level in (directory.parent, directory):  # one by one, so that root creates nothing in another user's cache
        with contextlib.suppress(OSError):
            level.mkdir(parents=True, exist_ok=True)
        _require_owned(level)
    _require_owned(jar)
    if _checksum(jar) == sha256:
        with contextlib.suppress(OSError):
            jar.touch()  # the server removes what is unused for 30 days
        return jar
    if not os.access(directory, os.W_OK):  # as for a user without a home directory in a container
        raise RuntimeError(
            f"Cannot write to {directory}. Set {CACHE_VARIABLE} to a writable directory,"
            f" or POLYQUEUE_JAR to a copy of {url}"
        )
    notify(f"Polyqueue is downloading its server ({size // 1_000_000} MB) from {url}")
    deadline = time.monotonic() + DOWNLOAD_SECONDS
    for attempt in range(1, ATTEMPTS + 1):
        incomplete = directory / f"polyqueue-{uuid.uuid4()}.part"  # other runs may be downloading too
        try:
            with incomplete.open("xb") as file:
                _copy(url, size, file, deadline, notify)
            if _checksum(incomplete) != sha256:
                raise OSError(f"the file's SHA-256 checksum is not {sha256}")
            incomplete.replace(jar)
            break
        except (OSError, ValueError, http.client.HTTPException) as error:
            # Another run may have succeeded meanwhile, and Windows cannot replace a jar that is running
            if _checksum(jar) == sha256:
                break
            if attempt == ATTEMPTS or time.monotonic() + RETRY_SECONDS >= deadline:
                raise RuntimeError(
                    f"Cannot download {url} to {directory}: {error}."
                    " Set POLYQUEUE_DOWNLOAD_URL to a mirror, or POLYQUEUE_JAR to a copy of that file"
                ) from error
            notify(f"Polyqueue is retrying the download after an error: {error}")
        finally:
            with contextlib.suppress(OSError):
                incomplete.unlink()
        time.sleep(RETRY_SECONDS)
    return jar


def _copy(url: str, size: int, file: BinaryIO, deadline: float, notify: Callable[[str], None]) -> None:
    received = shown_steps = 0
    # A new opener reads the proxy variables, whatever opener the application has installed
    with urllib.request.build_opener().open(url, timeout=SILENCE_SECONDS) as response:
        while chunk := response.read1(BUFFER_SIZE):
            received += len(chunk)
            if received > size:
                raise OSError(f"the file is larger than {size} bytes")
            if time.monotonic() > deadline:
                raise OSError(f"the download took more than {DOWNLOAD_SECONDS} s")
            file.write(chunk)
            if received * PROGRESS_STEPS // size > shown_steps:
                shown_steps = received * PROGRESS_STEPS // size
                notify(f"Polyqueue has downloaded {received * 100 // size}%")


def _checksum(file: Path) -> str | None:
    try:
        with file.open("rb") as content:
            return hashlib.file_digest(content, "sha256").hexdigest()
    except OSError:
        return None
