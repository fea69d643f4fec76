"""Writes what the providers' APIs store: queues, messages in each state, topics, functions and move tasks."""

import json
from dataclasses import replace
from http.server import BaseHTTPRequestHandler
from urllib.parse import quote

from .calls import ENDPOINT, JSON, Call, Checks, advance, entries, mns, mns_open, oci, receive, rest, sns, sqs, wait_for

QUEUES = "arn:aws:sqs:us-east-1:000000000000:"
TOPICS = "arn:aws:sns:us-east-1:000000000000:"


class Endpoint(BaseHTTPRequestHandler):
    """Confirms subscriptions, and fails every push, so that it stays pending."""

    pushes: list[str] = []  # noqa: RUF012 (shared by all requests)

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        self.pushes.append(body)
        self.send_response(200 if "SubscriptionConfirmation" in body else 500)
        self.end_headers()

    def log_message(self, *_: object) -> None:
        pass


def write_sqs(checks: Checks) -> None:
    for suffix in ("", ".fifo"):
        name, dead = "orders" + suffix, "dead" + suffix
        kind = {"FifoQueue": "true"} if suffix else {}
        statement = {"Effect": "Allow", "Principal": "*", "Action": "sqs:SendMessage", "Resource": QUEUES + name}
        attributes = {
            "VisibilityTimeout": "600",
            "MessageRetentionPeriod": "86400",
            "RedrivePolicy": json.dumps({"deadLetterTargetArn": QUEUES + dead, "maxReceiveCount": 2}),
            "Policy": json.dumps({"Version": "2012-10-17", "Statement": [statement]}),
        }
        sqs("CreateQueue", QueueName=dead, Attributes=kind).run()
        sqs("CreateQueue", QueueName=name, Attributes=kind | attributes, tags={"team": "Zürich"}).run()

        def send(body: str, group: str, name: str = name, fifo: bool = bool(suffix)) -> Call:
            order = {"MessageGroupId": group, "MessageDeduplicationId": body} if fifo else {}
            values = {
                "kind": {"DataType": "String", "StringValue": "naïve 🙂"},
                "raw": {"DataType": "Binary", "BinaryValue": "AAEC"},
            }
            return sqs("SendMessage", name, "", MessageBody=body, MessageAttributes=values, **order)

        send("dead", "dead").run()
        for _ in range(2):
            handle = receive(name).json()["Messages"][0]["ReceiptHandle"]
            sqs("ChangeMessageVisibility", name, ReceiptHandle=handle, VisibilityTimeout=0).run()
        receive(name).run()
        for body, action, members in (
            ("deleted", "DeleteMessage", {}),
            ("released", "ChangeMessageVisibility", {"VisibilityTimeout": 0}),
            ("timed-out", "", {}),
        ):
            send(body, body).run()
            handle = receive(name).json()["Messages"][0]["ReceiptHandle"]
            if action:
                checks.changes.append(sqs(action, name, "", ReceiptHandle=handle, **members))
        for body in ("first", "second", "third"):
            send(body, "timed-out").run()
        if suffix:
            checks.changes.append(send("first", "timed-out"))
        else:
            sqs("SendMessage", name, MessageBody="delayed", DelaySeconds=300).run()
        checks.reads += [sqs("GetQueueAttributes", queue, AttributeNames=["All"]) for queue in (name, dead)]
        checks.reads.append(sqs("ListQueueTags", name))
        checks.changes += [receive(dead), receive(name, 1)]
        checks.later.append(receive(name))


def write_tasks(checks: Checks) -> None:
    """Each task may move one message, and then waits for the clock."""
    for name in ("moved", "bulk"):
        policy = json.dumps({"deadLetterTargetArn": f"{QUEUES}{name}-dead", "maxReceiveCount": 1})
        sqs("CreateQueue", QueueName=f"{name}-dead").run()
        sqs("CreateQueue", QueueName=name, Attributes={"RedrivePolicy": policy, "VisibilityTimeout": "0"}).run()
        for number in range(3):
            sqs("SendMessage", name, MessageBody=str(number)).run()
        wait_for(lambda name=name: not receive(name).json().get("Messages"))  # type: ignore[misc]
    source = QUEUES + "moved-dead"
    sqs("StartMessageMoveTask", SourceArn=source, MaxNumberOfMessagesPerSecond=1).run()
    rest("POST", "/_polyqueue/queues/bulk-dead/tasks?account=000000000000", {"action": "redrive", "perSecond": 1}).run()
    checks.reads.append(sqs("ListMessageMoveTasks", SourceArn=source))
    for name in ("moved", "bulk"):
        count = {"AttributeNames": ["ApproximateNumberOfMessages"]}
        sqs("GetQueueAttributes", name, '"1"', **count).run()
        checks.later.append(sqs("GetQueueAttributes", name, '"3"', **count))
    checks.later.append(sqs("ListMessageMoveTasks", until="COMPLETED", SourceArn=source))


def write_sns(checks: Checks) -> None:
    topic = sns("CreateTopic", Name="events", **entries(DisplayName="Shop")).element("TopicArn")
    sns("TagResource", ResourceArn=topic, **{"Tags.member.1.Key": "team", "Tags.member.1.Value": "shop"}).run()
    sqs("CreateQueue", QueueName="subscriber").run()
    attributes = entries(RawMessageDelivery="true", FilterPolicyScope="MessageBody", FilterPolicy='{"kind":["order"]}')
    queue = sns("Subscribe", TopicArn=topic, Protocol="sqs", Endpoint=QUEUES + "subscriber", **attributes)
    subscription = queue.element("SubscriptionArn")
    sns("Subscribe", TopicArn=topic, Protocol="http", Endpoint=f"http://{ENDPOINT}/sns").run()
    wait_for(lambda: Endpoint.pushes)
    web = sns("ConfirmSubscription", TopicArn=topic, Token=json.loads(Endpoint.pushes[0])["Token"])
    pushed = web.element("SubscriptionArn")
    redrive = json.dumps({"deadLetterTargetArn": QUEUES + "dead"})
    sns(
        "SetSubscriptionAttributes", SubscriptionArn=pushed, AttributeName="RedrivePolicy", AttributeValue=redrive
    ).run()
    sns("Publish", TopicArn=topic, Message="pending SNS push").run()
    sns("CreateTopic", Name="events.fifo", **entries(FifoTopic="true")).run()
    ordered = sns(
        "Publish", TopicArn=TOPICS + "events.fifo", Message="a", MessageGroupId="a", MessageDeduplicationId="a"
    )
    ordered.run()
    checks.reads += [
        sns("GetTopicAttributes", TopicArn=topic),
        sns("ListTagsForResource", ResourceArn=topic),
        sns("ListSubscriptions"),
        sns("GetSubscriptionAttributes", SubscriptionArn=subscription),
    ]
    filtered = [sns("Publish", TopicArn=topic, Message=json.dumps({"kind": kind})) for kind in ("order", "other")]
    checks.changes += [
        ordered,
        *(replace(call, ignored=("MessageId",)) for call in filtered),
        sqs("GetQueueAttributes", "subscriber", AttributeNames=["ApproximateNumberOfMessages"]),
    ]


def write_lambda(checks: Checks) -> None:
    declared = {"lambda": {"functions": [{"name": "billing", "endpoint": f"http://{ENDPOINT}/billing", "Timeout": 8}]}}
    rest("PUT", "/_polyqueue/accounts/default", {"queues": json.dumps(declared)}).run()
    role = "arn:aws:iam::000000000000:role/billing"
    rest("POST", "/2015-03-31/functions", {"FunctionName": "billing", "Role": role, "Code": {}, "Timeout": 9}).run()
    mapping = {
        "FunctionName": "billing",
        "EventSourceArn": QUEUES + "orders",
        "Enabled": False,
        "BatchSize": 5,
        "FunctionResponseTypes": ["ReportBatchItemFailures"],
        "FilterCriteria": {"Filters": [{"Pattern": '{"body":{"kind":["order"]}}'}]},
        "Tags": {"team": "shop"},
    }
    arn = rest("POST", "/2015-03-31/event-source-mappings", mapping).json()["EventSourceMappingArn"]
    paths = ("2015-03-31/functions/billing", "2015-03-31/event-source-mappings", "2017-03-31/tags/" + quote(arn))
    checks.reads += [rest("GET", "/" + path) for path in paths]


def create_oci_queue(checks: Checks, name: str, **members: object) -> str:
    create = oci("POST", "/queues", {"displayName": name, "compartmentId": "shop"} | members)
    create.headers = JSON | {"opc-retry-token": name}
    create.run()
    checks.changes.append(create)
    return "/queues/" + str(oci("GET", "/queues?displayName=" + name).json()["items"][0]["id"])


def write_oci(checks: Checks) -> None:
    settings = {"visibilityInSeconds": 600, "deadLetterQueueDeliveryCount": 2, "freeformTags": {"team": "shop"}}
    fifo = {"isContentBasedDedupEnabled": "TRUE", "deduplicationWindowSeconds": 3600}
    standard = create_oci_queue(checks, "jobs", capabilities=[{"type": "CONSUMER_GROUPS"}], **settings)
    ordered = create_oci_queue(checks, "ordered", queueType="FIFO", fifoConfig=fifo, **settings)
    details = {"displayName": "review", "queueId": standard.split("/")[-1], "filter": ':kind = "order"'}
    oci("POST", "/consumerGroups", details).run()
    group = oci("GET", "/consumerGroups?displayName=review").json()["items"][0]["id"]
    for queue in (standard, ordered):

        def put(content: str, channel: str, queue: str = queue) -> Call:
            metadata = {"channelId": channel, "customProperties": {"kind": "order"}}
            return oci("POST", queue + "/messages", {"messages": [{"content": content, "metadata": metadata}]})

        def get(channel: str, queue: str = queue, more: str = "") -> Call:
            return oci("GET", f"{queue}/messages?timeoutInSeconds=0&limit=20&channelFilter={channel}{more}")

        def held(channel: str, queue: str = queue) -> str:
            return f"{queue}/messages/" + quote(get(channel).json()["messages"][0]["receipt"], safe="")

        channels = ("dead", "deleted", "released", "timed-out")
        for channel in channels:
            put(channel, channel).run()
        for _ in range(2):
            oci("PUT", held("dead"), {"visibilityInSeconds": 0}).run()
        get("dead").run()
        checks.changes += [oci("DELETE", held("deleted")), oci("PUT", held("released"), {"visibilityInSeconds": 0})]
        held("timed-out")
        for content in ("first", "second"):
            put(content, "timed-out").run()
        checks.reads += [oci("GET", queue + part) for part in ("", "/stats", "/channels")]
        checks.changes += [get("released"), get("dead", queue + "-dlq")]
        if queue == ordered:
            checks.changes.append(put("first", "timed-out"))
        if queue == standard:
            checks.changes.append(get("timed-out", more="&consumerGroupId=" + group))
        checks.later += [get(channel) for channel in channels]
    deleted = create_oci_queue(checks, "deleted", freeformTags={"note": 'a "zero" \0 é'})
    checks.changes.pop()
    oci("DELETE", deleted).run()
    paths = (deleted, "/queues", "/consumerGroups/" + group, "/workRequests?compartmentId=shop")
    checks.reads += [oci("GET", path) for path in paths]
    checks.changes.append(oci("GET", "/queues"))


def write_mns(checks: Checks) -> None:
    for kind in ("normal", "fifo"):
        name, dead = "mails-" + kind, "failed-" + kind
        policy = json.dumps({"Enabled": True, "DeadLetterTargetQueue": dead, "MaxReceiveCount": 2})
        tags = {"Tag.1.Key": "team", "Tag.1.Value": "shop"}
        mns_open("CreateQueue", QueueName=dead, QueueType=kind).run()
        mns_open("CreateQueue", QueueName=name, QueueType=kind, VisibilityTimeout="600", DlqPolicy=policy, **tags).run()
        path = f"/queues/{name}/messages"

        def send(body: str, path: str = path, fifo: bool = kind == "fifo", **elements: object) -> None:
            order = {"MessageGroupId": body} if fifo else elements
            mns("POST", path, "Message", MessageBody=body, **order).run()

        def held(path: str = path) -> str:
            return f"{path}?ReceiptHandle=" + quote(mns("GET", path).element("ReceiptHandle"), safe="")

        send("dead")
        for _ in range(2):
            mns("PUT", held() + "&VisibilityTimeout=1").run()
            advance("2s").run()
        send("deleted")
        checks.changes.append(mns("DELETE", held()))
        send("extended")
        checks.changes.append(mns("PUT", held() + "&VisibilityTimeout=700"))
        send("low", Priority=16)
        send("high", Priority=1)
        send("delayed", DelaySeconds=300)
        checks.reads += [mns("GET", "/queues/" + name), mns_open("GetQueueAttributes", QueueName=name)]
        checks.changes += [mns("GET", path), mns("GET", f"/queues/{dead}/messages")]
        checks.later.append(mns("GET", path + "?numOfMessages=16"))


def write_mns_topic(checks: Checks) -> None:
    mns("PUT", "/topics/news", "Topic", MaximumMessageSize=32768).run()
    web = {"Endpoint": f"http://{ENDPOINT}/mns", "FilterTag": "urgent", "NotifyContentFormat": "SIMPLIFIED"}
    mns("PUT", "/topics/news/subscriptions/web", "Subscription", **web).run()
    mns("POST", "/topics/news/messages", "Message", MessageBody="pending MNS push", MessageTag="urgent").run()
    mns("PUT", "/?accountmeta=true", "Account", LoggingBucket="logs").run()
    checks.reads += [
        mns("GET", path) for path in ("/topics/news", "/topics/news/subscriptions/web", "/?accountmeta=true")
    ]


def write_template(checks: Checks) -> None:
    template = {"Resources": {"Invoices": {"Type": "AWS::SQS::Queue", "Properties": {"DelaySeconds": 7}}}}
    rest("PUT", "/_polyqueue/accounts/111122223333", {"queues": json.dumps(template)}).run()
    checks.reads.append(rest("GET", "/_polyqueue/accounts/111122223333"))
