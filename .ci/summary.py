"""Adds up the reports of the stages with tests: summary.py <directory>

Fails if the coverage is below its floor, if the tests started too many servers, if a test ran in two tiers, or if one
was skipped for any reason but a lack of Docker, Citus or root.
"""

import csv
import os
import re
import sys
from collections import Counter
from pathlib import Path
from xml.etree import ElementTree

# In percent, just under what the tests reach. Servers that run as separate processes are not measured
COVERAGE_FLOORS = {"LINE": 94.5, "BRANCH": 88.3}
# A start costs seconds of processor time, and twice as many as a process. Before you raise a budget, try an account on
# a shared server (see "Write a test" in CONTRIBUTING.md)
START_BUDGETS = {"TestServer": 180, "ServerProcess": 52}
ALLOWED_SKIPS = "needs Docker|Docker is not available|Citus coordinator"
if os.geteuid() != 0:  # as on GitHub's runners, which can neither mount a disk nor give a file away
    ALLOWED_SKIPS += "|needs root|for root only"


def read_tests(directory):
    suites = [ElementTree.parse(report) for report in directory.glob("*/TEST-*.xml")]
    return [test for suite in suites for test in suite.iter("testcase")]


def name(test):
    return f"{test.get('classname')}#{test.get('name')}"


def skip_reason(test):
    skipped = test.find("skipped")
    return None if skipped is None else skipped.get("message") or (skipped.text or "").strip().partition("\n")[0]


def coverage(counter):
    with open(reports / "coverage" / "jacoco.csv") as file:
        classes = list(csv.DictReader(file))
    covered, missed = (sum(int(row[f"{counter}_{kind}"]) for row in classes) for kind in ("COVERED", "MISSED"))
    return 100 * covered / (covered + missed)


reports = Path(sys.argv[1])
tiers = {tier: read_tests(reports / tier) for tier in ("quick", "slow", "extended", "browser")}
tests = [test for tier in tiers.values() for test in tier]

seconds = Counter()
for test in tests:
    seconds[test.get("classname")] += float(test.get("time"))
print("The slowest test classes:")
for test_class, total in seconds.most_common(15):
    print(f"{total:6.0f} s  {test_class.removeprefix('dev.polyqueue.')}")

starts = Counter(line for file in reports.glob("*/server-starts.txt") for line in file.read_text().split())

skips = [(test, reason) for test in tests if (reason := skip_reason(test)) is not None]
problems = [f"{name(test)} was skipped: {reason}" for test, reason in skips if not re.search(ALLOWED_SKIPS, reason)]
runs = Counter(test for tier in tiers.values() for test in set(map(name, tier)))
problems += [f"{test} ran in two tiers" for test, count in runs.items() if count > 1]
problems += [f"The stage {stage} ran no tests" for stage, tier in tiers.items() if not tier]
for kind, budget in START_BUDGETS.items():
    print(f"{kind} starts: {starts[kind]} (the budget is {budget})")
    if not starts[kind]:
        problems.append(f"No {kind} starts were counted")
    if starts[kind] > budget:
        problems.append(f"There were more {kind} starts than START_BUDGETS in .ci/summary.py allows")
for counter, floor in COVERAGE_FLOORS.items():
    print(f"{counter.capitalize()} coverage: {coverage(counter):.2f}% (the floor is {floor}%)")
    if coverage(counter) < floor:
        problems.append(f"{counter.capitalize()} coverage is below its floor. See {reports}/coverage/index.html")
if problems:
    sys.exit("\n".join(problems))

for reason, count in Counter(reason for _, reason in skips).most_common():
    print(f"{count} skipped: {reason}")
failures, errors = (sum(test.find(outcome) is not None for test in tests) for outcome in ("failure", "error"))
print(f"Tests run: {len(tests)}, Failures: {failures}, Errors: {errors}, Skipped: {len(skips)}")
