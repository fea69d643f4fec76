"""Polyqueue for pytest. The ``polyqueue`` fixture points an unchanged application at an account on a Polyqueue server,
and provides tools to move its clock, inject faults and check what happened to its messages.
"""

from .client import CheckFailed, Fault, Polyqueue, PolyqueueWarning
from .trigger import LambdaContext, Trigger

__all__ = ["CheckFailed", "Fault", "LambdaContext", "Polyqueue", "PolyqueueWarning", "Trigger"]

pytest_plugins = ["pytest_polyqueue.plugin"]
