#!/usr/bin/env python3
"""Records what a released jar stores, for StoredFormatsIT: upgrade-fixture.py <jar> <name> <empty database's URI>

The jar writes everything through its public APIs, under a frozen clock so that the data never ages. The fixture is a
dump of the result, the jar's queue files, and its own answers to requests that read it all back. Needs pg_dump.
"""

import json
import os
import re
import subprocess
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import replace
from http.server import ThreadingHTTPServer
from pathlib import Path

from upgrade_fixture import apis, files, incidents
from upgrade_fixture.calls import ENDPOINT, SERVER, Call, Checks, advance, console, rest, wait_for

FIXTURES = Path(__file__).resolve().parent.parent / "src/test/resources/formats"

# Tasks and replay records age by the real clock, which cannot be frozen. clock_lead has the time of the shutdown.
JUST_STOPPED = """\
-- Not from pg_dump: makes what ages in real time as old as it was when the server stopped.
WITH downtime AS (SELECT (extract(epoch FROM now()) * 1000)::bigint - since AS millis FROM public.clock_lead),
replays AS (UPDATE public.replay_record SET recorded_at = recorded_at + millis FROM downtime)
UPDATE public.bulk_task
SET created_at = created_at + millis * interval '1 ms', progressed_at = progressed_at + millis * interval '1 ms'
FROM downtime;"""


@contextmanager
def running(jar: str, database: str, queue_files: list[Path]) -> Iterator[None]:
    def ready() -> bool:
        with suppress(OSError):
            return rest("GET", "/actuator/health/readiness").send()[0] == 200
        return False

    settings = {
        "POLYQUEUE_DATABASE_URL": database,
        "POLYQUEUE_PORT": SERVER.split(":")[1],
        "POLYQUEUE_QUEUES": ",".join(map(str, queue_files)),
        "POLYQUEUE_TEST_TOOLS": "true",
    }
    with subprocess.Popen(["java", "-jar", jar], env=os.environ | settings) as server:
        try:
            wait_for(ready)
            yield
        finally:
            server.terminate()


def write_everything(name: str) -> Checks:
    checks = Checks()
    console("POST", "/clock/freeze").run()
    for write in (
        apis.write_mns,  # first, because it advances the clock
        apis.write_sqs,
        apis.write_sns,
        apis.write_lambda,
        apis.write_oci,
        apis.write_mns_topic,
        apis.write_template,
        apis.write_tasks,
        incidents.write_archives,
        incidents.write_replays,
        incidents.write_pauses,
        incidents.write_group_pause,
        incidents.write_selections,
        incidents.write_bulk_tasks,
    ):
        write(checks)
    files.write_records(checks, name)
    wait_for(lambda: sum("pending" in push for push in apis.Endpoint.pushes) >= 2)
    return checks


def record(calls: list[Call]) -> Iterator[str]:
    answer = ""
    for call in calls:
        sent = replace(call, path=call.path.replace("{id}", json.loads(answer)["id"])) if "{id}" in call.path else call
        if sent.until:
            sent.run()
        status, answer = sent.send()
        line = vars(call) | {"status": status, "answer": answer}
        del line["only"]
        if call.only:
            if status >= 300:
                sys.exit(f"{sent}: {status} {answer}")
            members = json.loads(answer)
            line["answer"] = json.dumps({key: members[key] for key in call.only if key in members}, ensure_ascii=False)
        yield json.dumps(line, ensure_ascii=False)


def portable(text: str) -> str:
    places = {SERVER: "server.invalid", ENDPOINT: "endpoint.invalid", f"{FIXTURES}{os.sep}": "/formats.invalid/"}
    for place, placeholder in places.items():
        text = text.replace(place, placeholder)
    return text


def main(jar: str, name: str, database: str) -> None:
    endpoint = ThreadingHTTPServer(("127.0.0.1", int(ENDPOINT.split(":")[1])), apis.Endpoint)
    threading.Thread(target=endpoint.serve_forever, daemon=True).start()
    queue_files = {FIXTURES / file: text for file, text in files.server_files(name).items()}
    for path, text in queue_files.items():
        path.write_text(text, encoding="utf-8")
    with running(jar, database, list(queue_files)):
        checks = write_everything(name)
    dump = subprocess.check_output(["pg_dump", "--no-owner", "--rows-per-insert=200", database], encoding="utf-8")
    statements = [line for line in dump.splitlines() if not re.match(r"--|\\(un)?restrict |$", line)]
    with running(jar, database, list(queue_files)):
        answers = list(record([*checks.reads, *checks.changes, advance("15m"), *checks.later]))
    for suffix, lines in ((".sql", [*statements, JUST_STOPPED]), (".jsonl", answers)):
        (FIXTURES / (name + suffix)).write_text(portable("\n".join(lines)) + "\n", encoding="utf-8")


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    main(*sys.argv[1:])
