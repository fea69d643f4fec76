"""Packs a pure Python project as a wheel, and prints the file's name: build-wheel.py <project> <output directory>

For scripts/install.sh, which must work without PyPI, from which pip would download a build backend. Releases use the
backend in pyproject.toml.
"""

import base64
import hashlib
import re
import sys
import tomllib
import zipfile
from pathlib import Path

source, output = map(Path, sys.argv[1:])
project = tomllib.loads((source / "pyproject.toml").read_text(encoding="utf-8"))["project"]
package = project["name"].replace("-", "_")
version = re.sub(r"-rc\.?", "rc", project["version"])  # Python spells 1.0.0-rc.1 as 1.0.0rc1
files = {
    file.relative_to(source).as_posix(): file.read_bytes()
    for file in sorted((source / package).rglob("*"))
    if file.is_file() and "__pycache__" not in file.parts
}
# pip keeps an installed package that has the same version, so other code must get another one
version += "+h" + hashlib.sha256(repr((project, files)).encode()).hexdigest()[:8]
stem = f"{package}-{version}"

metadata = {
    "METADATA": [
        "Metadata-Version: 2.1",
        f"Name: {project['name']}",
        f"Version: {version}",
        f"Summary: {project['description']}",
        f"Requires-Python: {project['requires-python']}",
        *(f"Requires-Dist: {dependency}" for dependency in project["dependencies"]),
    ],
    "WHEEL": ["Wheel-Version: 1.0", "Generator: build-wheel.py", "Root-Is-Purelib: true", "Tag: py3-none-any"],
    "entry_points.txt": [
        line
        for group, entries in project["entry-points"].items()
        for line in (f"[{group}]", *(f"{name} = {value}" for name, value in entries.items()))
    ],
}
files |= {f"{stem}.dist-info/{name}": "\n".join([*lines, ""]).encode() for name, lines in metadata.items()}
files |= {f"{stem}.dist-info/{name}": (source / name).read_bytes() for name in project["license-files"]}

name = f"{stem}-py3-none-any.whl"
with zipfile.ZipFile(output / name, "w", zipfile.ZIP_DEFLATED) as wheel:
    record = ""
    for path, content in files.items():
        wheel.writestr(path, content)
        digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).rstrip(b"=").decode()
        record += f"{path},sha256={digest},{len(content)}\n"
    wheel.writestr(f"{stem}.dist-info/RECORD", f"{record}{stem}.dist-info/RECORD,,\n")
print(name, end="")
