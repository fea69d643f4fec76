"""Checks the license and the third-party notices in a release's files: check-notices.py <release directory>

Every archive must have our license. A server's notices must name each Java library in its jar, and each shared library
that comes with its PostgreSQL.
"""

import io
import re
import sys
import tarfile
import zipfile
from pathlib import Path, PurePosixPath

LICENSE = (Path(__file__).resolve().parents[2] / "LICENSE").read_bytes()
NOTICES = "META-INF/THIRD-PARTY-NOTICES.txt"
ARCHIVES = ("github/*.jar", "maven/**/*.jar", "npm/*.tgz", "pypi/*.whl", "pypi/*.tar.gz")
JAVA_LIBRARY = re.compile(r"BOOT-INF/lib/(embedded-postgres-binaries|.+?(?=-\d)).*\.jar")
# Captures the name without its version, as in lib/libxml2.so.2, bin/libssl-3-x64.dll and bin/icuuc77.dll
SHARED_LIBRARY = re.compile(r"lib/([^/.]+?)(?:[-.]\d+)*\.(?:so|dylib)[.\d]*|bin/(.+?)(?:[-\d]\d.*)?\.dll")


def licenses(file):
    if file.suffix in (".jar", ".whl"):
        with zipfile.ZipFile(file) as archive:
            return [archive.read(name) for name in archive.namelist() if name.endswith("/LICENSE")]
    with tarfile.open(file) as archive:
        return [archive.extractfile(entry).read() for entry in archive if entry.name.endswith("/LICENSE")]


def libraries(jar):
    java = {match[1]: match[0] for match in map(JAVA_LIBRARY.fullmatch, jar.namelist()) if match}
    with zipfile.ZipFile(io.BytesIO(jar.read(java["embedded-postgres-binaries"]))) as postgres:
        (binaries,) = (name for name in postgres.namelist() if name.endswith(".txz"))
        with tarfile.open(fileobj=io.BytesIO(postgres.read(binaries))) as archive:
            paths = [str(PurePosixPath(name)) for name in archive.getnames()]
    shared = {match[1] or match[2] for match in map(SHARED_LIBRARY.fullmatch, paths) if match}
    if "libpq" not in shared:
        sys.exit(f"Cannot find the shared libraries in {binaries}")
    return {*java, *shared}


def problems(release):
    for pattern in ARCHIVES:
        if not (files := sorted(release.glob(pattern))):
            yield f"No file matches {pattern}"
        yield from (f"{file.name} lacks our license" for file in files if LICENSE not in licenses(file))
    for file in sorted(release.glob("github/*.jar")):
        with zipfile.ZipFile(file) as jar:
            if NOTICES not in jar.namelist():
                yield f"{file.name} lacks {NOTICES}"
                continue
            notices = jar.read(NOTICES).decode()
            named = set(re.findall(r"(?m)^[\w.-]+:([\w.-]+)$", notices))
            named.update(*(line.split() for line in re.findall(r"(?m)^Bundled as: (.+)$", notices)))
            if missing := libraries(jar) - named:
                yield f"The notices in {file.name} do not name {', '.join(sorted(missing))}. See RELEASING.md"


sys.exit("\n".join(problems(Path(sys.argv[1]))) or None)
