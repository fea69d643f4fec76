"""Writes what an operator's tools store: archives, replays, pauses, selections and bulk tasks."""

import json
from dataclasses import replace

from .calls import Call, Checks, oci
from .queues import OciQueue, Queue, create_each_kind

COMPLETED = '"status":"completed"'
PROGRESS = ("id", "action", "archived", "status", "group", "perSecond", "selected", "done", "changed")


def listing(queue: Queue, **filters: str) -> Call:
    """Unlike a receive, it always has the number of messages."""
    return replace(queue.console("GET", "/messages", **filters), only=("messages",), ignored=("/key",))


def listing_of_new_replays(queue: Queue) -> Call:
    """A task's step can fall on any time that an advance of the clock passes."""
    return replace(listing(queue), ignored=("/key", "/id", "/sent", "/visibleAt"))


def progress(queue: Queue, task: str, until: str = "") -> Call:
    return replace(queue.console("GET", "/tasks/" + task), until=until, only=PROGRESS)


def start_task(queue: Queue, request: dict[str, object], until: str, **filters: str) -> str:
    task = str(queue.console("POST", "/tasks", request, **filters).json()["id"])
    progress(queue, task, until).run()
    return task


def new_task(queue: Queue, action: str, **filters: str) -> list[Call]:
    """The checks that run a task to its end."""
    return [
        replace(queue.console("POST", "/tasks", {"action": action}, **filters), only=("action",)),
        replace(progress(queue, "{id}", COMPLETED), only=("status", "done")),
    ]


def select(checks: Checks, queue: Queue, **filters: str) -> str:
    selection = str(queue.console("POST", "/selections", **filters).json()["id"])
    show = replace(queue.console("GET", "/selections/" + selection), until='"status":"selected"')
    show.run()
    checks.reads.append(replace(show, until=""))
    return selection


def act(queue: Queue, action: str, **filters: str) -> None:
    keys = [message["key"] for message in listing(queue, **filters).json()["messages"]]
    queue.console("POST", "/actions", {"action": action, "messages": keys}).run()


def fail_once(queue: Queue) -> None:
    queue.receive(1).run()
    act(queue, "release", state="inFlight")


def finish(queue: Queue, *bodies: str) -> None:
    for body in bodies:
        queue.send(body, "customer").run()
        queue.consume()


def write_archives(checks: Checks) -> None:
    for queue in create_each_kind("archived"):
        queue.send("retried", "customer").run()
        fail_once(queue)
        queue.consume()
        act(queue, "replay", state="archived")
        queue.consume()  # now the archive has the message and its replay
        queue.send("removed", "other").run()
        act(queue, "delete")

        found = listing(queue, state="archived", search="retried")
        checks.reads += [replace(queue.console("GET"), only=("archive",)), listing(queue, state="archived"), found]
        for message in found.json()["messages"]:
            checks.reads.append(replace(queue.console("GET", "/messages/" + message["key"]), ignored=("/key",)))
        selection = select(checks, queue, state="archived", search="retried")
        checks.changes += [*new_task(queue, "replay", selection=selection), listing_of_new_replays(queue)]


def write_replays(checks: Checks) -> None:
    for queue in create_each_kind("replayed"):
        finish(queue, "first", "second")
        start_task(queue, {"action": "replay"}, COMPLETED, state="archived")
        checks.changes += [*new_task(queue, "replay", state="archived"), listing(queue), queue.receive()]


def write_pauses(checks: Checks) -> None:
    for paused, timed in zip(create_each_kind("paused"), create_each_kind("timed"), strict=True):
        paused.console("PUT", "/pause", {}).run()
        timed.console("PUT", "/pause", {"duration": "10m"}).run()
        for queue in (paused, timed):
            queue.send("held back", "customer").run()
            checks.reads.append(replace(queue.console("GET"), only=("pauses",)))
            checks.changes.append(queue.receive())
        checks.later += [timed.receive(), paused.receive(), paused.console("DELETE", "/pause"), paused.receive()]


def write_group_pause(checks: Checks) -> None:
    """Only OCI has consumer groups. One is paused, and the primary group is not."""
    queue = OciQueue("grouped", fifo=False)
    queue.create(capabilities=[{"type": "CONSUMER_GROUPS"}])
    oci("POST", "/consumerGroups", {"displayName": "audit", "queueId": queue.ocid()}).run()
    group = oci("GET", "/consumerGroups?displayName=audit").json()["items"][0]["id"]
    queue.console("PUT", "/pause", {"duration": "10m"}, group=group).run()
    queue.send("held back", "customer").run()
    held_back = replace(queue.receive(), path=f"{queue.receive().path}&consumerGroupId={group}")
    checks.reads.append(replace(queue.console("GET"), only=("pauses",)))
    checks.changes += [held_back, queue.receive()]
    checks.later.append(held_back)


def write_selections(checks: Checks) -> None:
    for queue in create_each_kind("selected"):
        queue.send("wrong and retried", "retried").run()
        fail_once(queue)
        for body in ("right", "wrong"):
            queue.send(body, body).run()
        selection = select(checks, queue, search="wrong")
        queue.send("wrong, but later", "later").run()
        checks.changes += [*new_task(queue, "delete", selection=selection), listing(queue)]


def write_bulk_tasks(checks: Checks) -> None:
    """A task with a rate changes one message, and then waits for the clock."""

    def leave_running(queue: Queue, action: str, **filters: str) -> None:
        task = start_task(queue, {"action": action, "perSecond": 1}, '"done":1', **filters)
        checks.reads.append(progress(queue, task))
        checks.later.append(progress(queue, task, COMPLETED))

    def send(queue: Queue, city: str, number: int) -> None:
        queue.send(json.dumps({"city": city, "number": number}), "customer").run()

    for queue in create_each_kind("cleaned"):
        for number, city in enumerate(("Bern", "Oslo", "Lima", "Oslo", "Bern", "Oslo")):
            send(queue, city, number)
        checks.reads.append(progress(queue, start_task(queue, {"action": "delete"}, COMPLETED, search="bern")))
        leave_running(queue, "delete", **{"body.city": "Oslo"})
        send(queue, "Oslo", 6)  # too late for the task
        checks.later.append(listing(queue))
    for queue in create_each_kind("replaying"):
        finish(queue, "order 1", "refund", "order 2", "order 3")
        leave_running(queue, "replay", state="archived", search="order")
        checks.later.append(listing_of_new_replays(queue))
