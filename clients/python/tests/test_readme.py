import re
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[3]


def save_files(project, page):
    """Saves each code block whose first line names a file."""
    for name, text in re.findall(r"```\w+\n# (\S+)\n(.*?)```", (ROOT / page).read_text(encoding="utf-8"), re.DOTALL):
        (project.path / name).write_text(text)


@pytest.mark.parametrize(
    ("file", "tests"), [("test_sqs.py", 2), ("test_oci.py", 1), ("test_mns.py", 1), ("test_consumer.py", 1)]
)
def test_the_tutorial_passes(project, file, tests):
    save_files(project, "clients/python/README.md")

    project.runpytest_subprocess(file).assert_outcomes(passed=tests, warnings=0)


def test_the_celery_recipe_passes(project):
    save_files(project, "docs/guides/testing-frameworks.md")

    project.runpytest_subprocess("test_tasks.py", timeout=180).assert_outcomes(passed=2, warnings=0)
