"""Finds or downloads the server's jar. The clients for Java and Node do the same, and share the downloaded file."""

import contextlib
import hashlib
import http.client
import json
import os
import re
import subprocess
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
PROGRESS_STEPS = 10
BUFFER_SIZE = 1 << 16


def find_jar(java: str, notify: Callable[[str], None]) -> Path:
    """``POLYQUEUE_JAR``, or else the jar of this package's release, which is downloaded once.

    A package that was built from a checkout has no release, and uses the jar that scripts/install.sh has installed.

    Raises:
        RuntimeError: if there is no jar, or its download fails.
    """
    if configured := os.environ.get("POLYQUEUE_JAR"):
        return _existing(Path(configured), "Correct POLYQUEUE_JAR, or unset it")
    caches = os.environ.get(CACHE_VARIABLE) or Path.home() / ".cache"
    cache = Path(caches, "polyqueue")
    if not RELEASE.exists():
        return _existing(
            cache / "polyqueue.jar",
            "Run scripts/install.sh in a checkout of Polyqueue, or set POLYQUEUE_JAR, POLYQUEUE_IMAGE or POLYQUEUE_URL",
        )
    release = json.loads(RELEASE.read_bytes())
    platform = _platform(java)
    if not (jar := release["jars"].get(platform)):
        raise RuntimeError(f"Polyqueue has no server for {platform}. Set POLYQUEUE_IMAGE or POLYQUEUE_URL")
    # Notices and errors show the URL. Parsing it would miss a password that contains a slash
    if "@" in os.environ.get("POLYQUEUE_DOWNLOAD_URL", ""):
        raise RuntimeError(
            "POLYQUEUE_DOWNLOAD_URL must not contain a user name or password. Write an @ in its path as %40"
        )
    base = (os.environ.get("POLYQUEUE_DOWNLOAD_URL") or release["url"]).rstrip("/")
    return _download(f"{base}/{jar['path']}", jar["size"], jar["sha256"], cache / "entries", notify)


def _existing(jar: Path, advice: str) -> Path:
    if not jar.is_file():
        raise RuntimeError(f"There is no Polyqueue server at {jar}. {advice}")
    return jar


def _platform(java: str) -> str:
    """Asks Java, because Python may be built for another processor, as under Rosetta."""
    try:
        command = [java, "-XshowSettings:properties", "-version"]
        settings = subprocess.run(command, capture_output=True, errors="replace", timeout=60, check=True).stderr
        system, processor = (re.findall(rf"os\.{name} = (\S+)", settings)[0] for name in ("name", "arch"))
    except (OSError, subprocess.SubprocessError, IndexError) as error:
        raise RuntimeError(f"Cannot run {java}. Polyqueue needs Java 17 or later, or POLYQUEUE_URL") from error
    return f"{system.lower()}-{processor.replace('x86_64', 'amd64').replace('aarch64', 'arm64')}"


def _download(url: str, size: int, sha256: str, directory: Path, notify: Callable[[str], None]) -> Path:
    jar = directory / url.rpartition("/")[2]
    if _checksum(jar) == sha256:
        with contextlib.suppress(OSError):
            jar.touch()  # the server removes what is unused for 30 days
        return jar
    with contextlib.suppress(OSError):
        directory.mkdir(parents=True, exist_ok=True)
    if not os.access(directory, os.W_OK):  # as for a user without a home directory in a container
        raise RuntimeError(
            f"Cannot write to {directory}. Set {CACHE_VARIABLE} to a writable directory,"
            f" or POLYQUEUE_JAR to a copy of {url}"
        )
    notify(f"Polyqueue is downloading its server ({size // 1_000_000} MB) from {url}")
    incomplete = directory / f"polyqueue-{uuid.uuid4()}.part"  # other runs may be downloading too
    try:
        with incomplete.open("xb") as file:
            _copy(url, size, file, notify)
        if _checksum(incomplete) != sha256:
            raise OSError(f"its SHA-256 checksum is not {sha256}")
        incomplete.replace(jar)
    except (OSError, ValueError, http.client.HTTPException) as error:
        # Another run may have succeeded meanwhile, and Windows cannot replace a jar that is running
        if _checksum(jar) != sha256:
            raise RuntimeError(
                f"Cannot download {url} to {directory}: {error}."
                " Set POLYQUEUE_DOWNLOAD_URL to a mirror, or POLYQUEUE_JAR to a copy of that file"
            ) from error
    finally:
        with contextlib.suppress(OSError):
            incomplete.unlink()
    return jar


def _copy(url: str, size: int, file: BinaryIO, notify: Callable[[str], None]) -> None:
    deadline = time.monotonic() + DOWNLOAD_SECONDS
    received = shown_steps = 0
    # A new opener reads the proxy variables, whatever opener the application has installed
    with urllib.request.build_opener().open(url, timeout=SILENCE_SECONDS) as response:
        while chunk := response.read1(BUFFER_SIZE):
            received += len(chunk)
            if received > size:
                raise OSError(f"it is larger than {size} bytes")
            if time.monotonic() > deadline:
                raise OSError(f"it takes more than {DOWNLOAD_SECONDS} s")
            file.write(chunk)
            if received * PROGRESS_STEPS // size > shown_steps:
                shown_steps = received * PROGRESS_STEPS // size
                notify(f"Polyqueue has downloaded {received * 100 // size}%")


def _checksum(file: Path) -> str | None:
    digest = hashlib.sha256()
    try:
        with file.open("rb") as content:
            while chunk := content.read(BUFFER_SIZE):
                digest.update(chunk)
    except OSError:
        return None
    return digest.hexdigest()
