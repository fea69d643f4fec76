"""The parts of upgrade-fixture.py."""
