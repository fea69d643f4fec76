"""The server settings and template parameters that a test run chooses."""

import os
import re

import pytest

# The same two patterns as in the server's launcher
CHOOSABLE = re.compile("POLYQUEUE_.*(AWS|SQS|SNS|LAMBDA|OCI|MNS|PUSH|HISTORY|MEMORY|STRICT|ENFORCE|LENIENT).*")
NEVER_CHOSEN = re.compile("KEY|SECRET|PASSWORD|PUBLIC|CORS|(?<!BASE)_URL$")


def chosen_settings(lines: list[str]) -> dict[str, str]:
    """Returns the lines of ``polyqueue_settings`` as variables, overridden by those of the environment."""
    settings = {}
    for line in lines:
        name, equals, value = (part.strip() for part in line.partition("="))
        if not equals or not _is_choosable(name):
            raise pytest.UsageError(
                f"polyqueue_settings cannot set {name}. It accepts only API settings, such as POLYQUEUE_SQS_STRICT=true"
            )
        settings[name] = value
    settings.update({name.upper(): value for name, value in os.environ.items() if _is_choosable(name.upper())})
    return dict(sorted(settings.items()))


def template_parameters(lines: list[str]) -> dict[str, str]:
    """Returns the lines of ``polyqueue_parameters`` by name."""
    parameters = {}
    for line in lines:
        name, equals, value = (part.strip() for part in line.partition("="))
        if not equals:
            raise pytest.UsageError(f"Each line of polyqueue_parameters must look like Stage=test, not {line}")
        parameters[name] = value
    return parameters


def _is_choosable(name: str) -> bool:
    return bool(CHOOSABLE.fullmatch(name)) and not NEVER_CHOSEN.search(name)
