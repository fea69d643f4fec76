"""One way to use a queue of any API, standard or FIFO."""

from abc import ABC, abstractmethod
from dataclasses import dataclass
from urllib.parse import quote

from .calls import Call, console, mns, oci, receive, sqs


@dataclass
class Queue(ABC):
    name: str
    fifo: bool

    @property
    @abstractmethod
    def api(self) -> str: ...

    @abstractmethod
    def declaration(self) -> dict[str, object]:
        """The queue as a queue file has it."""

    @abstractmethod
    def send(self, body: str, group: str) -> Call:
        """A standard queue ignores the group."""

    @abstractmethod
    def receive(self, limit: int = 10) -> Call: ...

    @abstractmethod
    def consume(self) -> None:
        """Receives and deletes the next message."""

    def create(self, **settings: object) -> None:
        console("POST", "/queues", self.declaration() | settings, api=self.api).run()

    def console(self, method: str, path: str = "", body: object = None, **query: str) -> Call:
        return console(method, f"/queues/{self.name}{path}", body, api=self.api, account="default", **query)


class SqsQueue(Queue):
    api = "SQS"

    def declaration(self) -> dict[str, object]:
        return {"name": self.name} | ({"FifoQueue": True} if self.fifo else {})

    def send(self, body: str, group: str) -> Call:
        order = {"MessageGroupId": group, "MessageDeduplicationId": body.encode().hex()} if self.fifo else {}
        return sqs("SendMessage", self.name, "", MessageBody=body, **order)

    def receive(self, limit: int = 10) -> Call:
        return receive(self.name, limit)

    def consume(self) -> None:
        sqs("DeleteMessage", self.name, ReceiptHandle=self.receive(1).json()["Messages"][0]["ReceiptHandle"]).run()


class OciQueue(Queue):
    api = "OCI"

    def declaration(self) -> dict[str, object]:
        kind: dict[str, object] = (
            {"queueType": "FIFO", "fifoConfig": {"isContentBasedDedupEnabled": True}} if self.fifo else {}
        )
        return {"displayName": self.name, "compartmentId": "incidents", **kind}

    def send(self, body: str, group: str) -> Call:
        order = {"metadata": {"channelId": group}} if self.fifo else {}
        return oci("POST", self.messages(), {"messages": [{"content": body} | order]})

    def receive(self, limit: int = 10) -> Call:
        return oci("GET", f"{self.messages()}?timeoutInSeconds=0&limit={limit}")

    def consume(self) -> None:
        receipt = self.receive(1).json()["messages"][0]["receipt"]
        oci("DELETE", f"{self.messages()}/{quote(receipt, safe='')}").run()

    def ocid(self) -> str:
        return str(oci("GET", "/queues?displayName=" + self.name).json()["items"][0]["id"])

    def messages(self) -> str:
        return f"/queues/{self.ocid()}/messages"


class MnsQueue(Queue):
    api = "MNS"

    def declaration(self) -> dict[str, object]:
        return {"name": self.name, "QueueType": "fifo" if self.fifo else "normal"}

    def send(self, body: str, group: str) -> Call:
        order = {"MessageGroupId": group} if self.fifo else {}
        return mns("POST", f"/queues/{self.name}/messages", "Message", MessageBody=body, **order)

    def receive(self, limit: int = 10) -> Call:
        return mns("GET", f"/queues/{self.name}/messages?numOfMessages={limit}")

    def consume(self) -> None:
        handle = quote(self.receive(1).element("ReceiptHandle"), safe="")
        mns("DELETE", f"/queues/{self.name}/messages?ReceiptHandle={handle}").run()


def create_each_kind(name: str) -> list[Queue]:
    """Creates a standard and a FIFO queue in each API, all with an archive."""
    queues = [
        SqsQueue(name, False),
        SqsQueue(name + ".fifo", True),
        OciQueue(name, False),
        OciQueue(name + "-fifo", True),
        MnsQueue(name, False),
        MnsQueue(name + "-fifo", True),
    ]
    for queue in queues:
        queue.create(archive="7d")
    return queues
