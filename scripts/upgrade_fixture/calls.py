"""Requests to the server that is being recorded."""

import json
import re
import socket
import sys
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any
from urllib.error import HTTPError
from urllib.parse import urlencode
from urllib.request import ProxyHandler, Request, build_opener

JSON = {"Content-Type": "application/json"}
FORM = {"Content-Type": "application/x-www-form-urlencoded"}


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as unused:
        return int(unused.getsockname()[1])


SERVER = f"127.0.0.1:{free_port()}"
ENDPOINT = f"127.0.0.1:{free_port()}"


def wait_for(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + 120
    while not condition():
        if time.monotonic() > deadline:
            sys.exit("Timed out")
        time.sleep(0.1)


@dataclass
class Call:
    method: str
    path: str  # in a check, {id} stands for the "id" in the previous answer
    body: str = ""
    headers: dict[str, str] = field(default_factory=dict)
    until: str = ""  # a text that shows that the background work has ended; the call is repeated until then
    ignored: tuple[str, ...] = ()  # the names of values that the call itself generates
    only: tuple[str, ...] = ()  # the members of the answer to record, if not all

    def send(self) -> tuple[int, str]:
        request = Request(f"http://{SERVER}{self.path}", self.body.encode() or None, self.headers, method=self.method)
        try:
            response = build_opener(ProxyHandler({})).open(request, timeout=60)
        except HTTPError as refusal:
            response = refusal
        with response:
            return response.status, response.read().decode()

    def run(self) -> str:
        if self.until:
            wait_for(lambda: self.until in self.send()[1])
        status, body = self.send()
        if status >= 300:
            sys.exit(f"{self}: {status} {body}")
        return body

    def json(self) -> Any:
        return json.loads(self.run())

    def element(self, name: str) -> str:
        return str(re.findall(f"<{name}>(.*?)</{name}>", self.run())[0])


@dataclass
class Checks:
    """The calls that read everything back, in the order in which they run."""

    reads: list[Call] = field(default_factory=list)
    changes: list[Call] = field(default_factory=list)  # use old receipt handles and deduplication IDs
    later: list[Call] = field(default_factory=list)  # after all timeouts and delays


def rest(method: str, path: str, body: object = None, until: str = "") -> Call:
    return Call(method, path, "" if body is None else json.dumps(body), JSON, until)


def console(method: str, path: str, body: object = None, **query: str) -> Call:
    return rest(method, f"/_polyqueue{path}?{urlencode(query)}".removesuffix("?"), body)


def advance(by: str) -> Call:
    return console("POST", "/clock/advance", {"by": by})


def sqs(action: str, queue: str = "", until: str = "", **members: object) -> Call:
    url = {"QueueUrl": f"http://{SERVER}/000000000000/{queue}"} if queue else {}
    headers = {"Content-Type": "application/x-amz-json-1.0", "X-Amz-Target": f"AmazonSQS.{action}"}
    return Call("POST", "/", json.dumps(url | members), headers, until)


def receive(queue: str, limit: int = 10) -> Call:
    names = {"MessageSystemAttributeNames": ["All"], "MessageAttributeNames": ["All"]}
    return sqs("ReceiveMessage", queue, "", MaxNumberOfMessages=limit, **names)


def sns(action: str, **parameters: str) -> Call:
    return Call("POST", "/", urlencode({"Action": action, "Version": "2010-03-31"} | parameters), FORM)


def entries(**attributes: str) -> dict[str, str]:
    return {
        f"Attributes.entry.{number}.{part}": text
        for number, pair in enumerate(attributes.items(), 1)
        for part, text in zip(("key", "value"), pair, strict=True)
    }


def oci(method: str, path: str, body: object = None) -> Call:
    return rest(method, "/20210201" + path, body)


def mns(method: str, path: str, root: str = "", **elements: object) -> Call:
    content = "".join(f"<{name}>{value}</{name}>" for name, value in elements.items())
    headers = {"x-mns-version": "2015-06-06", "Content-Type": "text/xml"}
    return Call(method, path, f"<{root}>{content}</{root}>" if root else "", headers)


def mns_open(action: str, **parameters: str) -> Call:
    return Call("POST", "/?" + urlencode({"Action": action, "Version": "2022-01-19"} | parameters))
