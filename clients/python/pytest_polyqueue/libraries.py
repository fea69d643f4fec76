"""Tells libraries, which all handlers share with the test, from the project's own code."""

import filecmp
import functools
import importlib.metadata
import re
import site
import sysconfig
from pathlib import Path

# Wherever they are: this package, what moto and our guards patch, and the debuggers that IDEs bring along
ALWAYS_SHARED = re.compile(r"pytest_polyqueue|boto3|botocore|__main__|__mp_main__|debugpy|_*pydev.*")
ENVIRONMENT = {
    Path(directory).resolve()
    for directory in (
        *map(sysconfig.get_path, ("stdlib", "purelib", "platlib")),
        *filter(lambda each: each.endswith("-packages"), site.getsitepackages()),  # on Windows, it has the prefix too
        site.getusersitepackages(),
    )
}


@functools.cache
def is_library(name: str, file: str) -> bool:
    """Whether a module is installed in Python's environment, or was installed or copied into a layer or a function."""
    return bool(ALWAYS_SHARED.fullmatch(name.partition(".")[0])) or _is_installed(Path(file).resolve())


@functools.cache
def _is_installed(path: Path) -> bool:
    if path == path.parent:
        return False
    return (
        path in ENVIRONMENT
        or _is_installed(path.parent)
        or any(path in _recorded_files(directory) for directory in path.parents)
        or any(_is_copy(path, directory / path.name) for directory in ENVIRONMENT)
    )


@functools.cache
def _recorded_files(directory: Path) -> set[Path]:
    """What ``pip install --target`` has put there. An egg-info does not count, because an editable project has one."""
    installed = (importlib.metadata.Distribution.at(each) for each in directory.glob("*.dist-info"))
    return {directory / file for distribution in installed for file in distribution.files or ()}


def _is_copy(path: Path, installed: Path) -> bool:
    """Recognizes a library that was copied without its metadata."""
    if installed.is_dir():
        path, installed = path / "__init__.py", installed / "__init__.py"
    return installed.is_file() and path.is_file() and path.stat().st_size > 0 and filecmp.cmp(path, installed, False)
