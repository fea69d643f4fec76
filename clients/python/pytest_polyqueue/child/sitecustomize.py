"""Refuses the real queue services' hosts in a test's child processes, which find this file on PYTHONPATH."""

import importlib.machinery
import importlib.util
import os
import sys


def _run(spec):
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


_here = os.path.dirname(__file__)
_hosts = _run(importlib.util.spec_from_file_location("__main__", os.path.join(os.path.dirname(_here), "hosts.py")))

# Python runs only the first module with this name, so run the one that this file hides
_hidden = importlib.machinery.PathFinder.find_spec(__name__, sys.path[sys.path.index(_here) + 1 :])
if _hidden:
    sys.modules[__name__] = _run(_hidden)
