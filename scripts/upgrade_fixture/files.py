"""Writes the records of queue files, with and without a name, from a start and from apply."""

import json
from dataclasses import replace

from .apis import TOPICS
from .calls import Call, Checks, console, mns, sns


def queue_file(label: str, named: bool, subscribed: bool = True) -> str:
    """Each of its objects is called by the label. It has no URL, since a record has digests and the ports change."""
    mns_queue = f"acs:mns:cn-local:1234567890123456:queues/{label}"
    sections = {
        "sqs": {"queues": [{"name": label, "VisibilityTimeout": 40}]},
        "sns": {"topics": [{"name": label, "subscriptions": [{"queue": label}] if subscribed else []}]},
        "oci": {"compartmentId": "files", "queues": [{"displayName": label, "visibilityInSeconds": 40}]},
        "mns": {
            "queues": [{"name": label, "VisibilityTimeout": 40}],
            "topics": [
                {"name": label, "subscriptions": [{"name": label, "Endpoint": mns_queue}] if subscribed else []}
            ],
        },
    }
    return json.dumps(({"name": label} if named else {}) | sections, indent=2) + "\n"


def server_files(fixture: str) -> dict[str, str]:
    """The files that the server starts with, by their file names."""
    return {
        f"{fixture}.named.json": queue_file("started-named", named=True),
        f"{fixture}.unnamed.json": queue_file("started-unnamed", named=False),
    }


def request(command: str, path: str, text: str) -> Call:
    call = console("POST", "/queue-file/" + command, {"files": [{"path": path, "text": text}]})
    return replace(call, only=("files", "steps", "unchanged", "errors"), ignored=("/reason", "/loss"))


def apply(path: str, text: str, plan: str = "{id}") -> Call:
    call = request("apply", path, text)
    return replace(call, path=f"{call.path}?plan={plan}")


def subscriptions(label: str) -> list[Call]:
    listed = sns("ListSubscriptionsByTopic", TopicArn=TOPICS + label)
    return [
        sns("GetSubscriptionAttributes", SubscriptionArn=listed.element("SubscriptionArn")),
        mns("GET", f"/topics/{label}/subscriptions/{label}"),
    ]


def write_records(checks: Checks, fixture: str) -> None:
    """Values are changed by hand, because a server that has lost a file's record would set them again."""
    for origin in ("started", "applied"):
        for kind in ("named", "unnamed"):
            label = f"{origin}-{kind}"
            path = f"{fixture}.{kind}.json" if origin == "started" else f"{label}.json"
            text = queue_file(label, kind == "named")
            if origin == "applied":
                apply(path, text, request("plan", path, text).json()["id"]).run()

            state = subscriptions(label)
            for api, key in (
                ("SQS", "VisibilityTimeout"),
                ("OCI", "visibilityInSeconds"),
                ("MNS", "VisibilityTimeout"),
            ):
                console("PATCH", f"/queues/{label}", {key: 50}, api=api, account="default").run()
                show = console("GET", f"/queues/{label}", api=api, account="default")
                state.append(replace(show, only=("visibilityTimeout", "modified")))
            checks.reads += [*state, request("plan", path, text)]

            # An apply stores the record anew, so one edit comes without it, and meets the record as it was
            if label != "applied-named":
                checks.changes += [request("plan", path, text), apply(path, text), *state]
            if kind == "named":
                edited = queue_file(label, named=True, subscribed=False)
                checks.changes += [request("plan", path, edited), apply(path, edited), *state]
