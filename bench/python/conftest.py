import pytest


@pytest.fixture(autouse=True, params=range(10))
def repetition():
    """Runs each test ten times."""
