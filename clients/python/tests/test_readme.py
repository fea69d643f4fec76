import re
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[3]
# Newer versions of Python warn about the SDKs' dependencies, which we cannot change
OWN_WARNINGS = (
    "--override-ini=filterwarnings=ignore\n"
    "always::pytest_polyqueue.PolyqueueWarning\n"
    "always::pytest.PytestWarning\n"
    "ignore::pytest.PytestAssertRewriteWarning\n"  # naming our class above imports the plugin early
    "always:::(pytest_polyqueue|conftest|test_).*"
)


def save_files(project, page):
    """Saves each code block whose first line names a file."""
    for name, text in re.findall(r"```\w+\n# (\S+)\n(.*?)```", (ROOT / page).read_text(encoding="utf-8"), re.DOTALL):
        (project.path / name).write_text(text)


@pytest.mark.parametrize(
    ("file", "tests"), [("test_sqs.py", 2), ("test_oci.py", 1), ("test_mns.py", 1), ("test_consumer.py", 1)]
)
def test_the_tutorial_passes(project, file, tests):
    save_files(project, "clients/python/README.md")

    project.runpytest_subprocess(file, OWN_WARNINGS).assert_outcomes(passed=tests, warnings=0)


def test_the_celery_recipe_passes(project):
    save_files(project, "docs/guides/testing-frameworks.md")

    project.runpytest_subprocess("test_tasks.py", OWN_WARNINGS, timeout=180).assert_outcomes(passed=2, warnings=0)


def test_only_our_own_warnings_count(project):
    project.makepyfile(dependency="import warnings; warnings.warn('theirs', DeprecationWarning)")
    project.makepyfile("""
        import dependency, warnings

        def test(polyqueue):
            warnings.warn("the tutorial's", DeprecationWarning)
            polyqueue.await_idle("orders")  # which warns that no message arrived
        """)
    project.makeini("[pytest]\npolyqueue_queues = queues.yaml")

    project.runpytest_subprocess(OWN_WARNINGS).assert_outcomes(passed=1, warnings=2)
