package dev.polyqueue.bench;

import static dev.polyqueue.bench.Caller.join;
import static dev.polyqueue.bench.Caller.json;
import static dev.polyqueue.bench.MnsApi.document;

import java.util.List;
import java.util.stream.Stream;

/**
 * The three MNS APIs, beside other queues, topics, messages in the queue and subscriptions to the topic. Their filters
 * reject every message.
 */
record MnsOperations(Caller c) {

    static final List<Suite> SUITES = List.of(Suite.of("MNS", c -> new MnsOperations(c).scenarios()));

    private static final String JSON_HEADERS =
            MnsApi.HEADERS.replace("2015-06-06", "2026-04-09").replace("text/xml", "application/json");
    private static final String QUEUE = "/queues/orders";
    private static final String MESSAGES = QUEUE + "/messages";
    private static final String TOPIC = "/topics/events";
    private static final String OVERRIDE = "?metaoverride=true";
    private static final String ENDPOINT = "acs:mns:cn-local:1234567890123456:queues/";
    private static final String BODY = "<MessageBody>" + new Message(0, 0).body() + "</MessageBody>";
    private static final String BATCH = document("Messages", ("<Message>" + BODY + "</Message>").repeat(10));
    private static final String JSON_MESSAGE = json("{'MessageBody':'%s'}", new Message(0, 0).body());

    private List<Runnable> scenarios() {
        Stream.of(QUEUE, "/queues/inbox", TOPIC).forEach(path -> c.call(xml("PUT", path, "")));
        c.call(xml("PUT", TOPIC + "/subscriptions/inbox", subscription("inbox", "")));
        c.repeat(c.size() / 10, i -> c.call(xml("POST", MESSAGES, BATCH)));
        c.repeat(c.size(), i -> {
            c.call(xml("PUT", "/queues/queue-" + i, ""));
            c.call(xml("PUT", "/topics/topic-" + i, ""));
            String filter = "<FilterTag>c" + i + "</FilterTag>";
            c.call(xml("PUT", TOPIC + "/subscriptions/s-" + i, subscription("queue-" + i, filter)));
        });
        return Stream.of(queues(), topics(), jsonApi(), management())
                .flatMap(List::stream)
                .toList();
    }

    private List<Runnable> queues() {
        return List.of(
                () -> {
                    String queue = "/queues/" + c.newName();
                    time("CreateQueue", "PUT", queue, "");
                    time("DeleteQueue", "DELETE", queue, "");
                },
                () -> time("GetQueueAttributes", "GET", QUEUE, ""),
                () -> c.repeat(
                        2,
                        i -> time(
                                "SetQueueAttributes",
                                "PUT",
                                QUEUE + OVERRIDE,
                                document("Queue", "<VisibilityTimeout>6" + i + "</VisibilityTimeout>"))),
                () -> list("ListQueue", "/queues"),
                () -> {
                    time("SendMessage", "POST", MESSAGES, document("Message", BODY));
                    time("PeekMessage", "GET", MESSAGES + "?peekonly=true", "");
                    Response received = time("ReceiveMessage", "GET", MESSAGES, "");
                    Response changed =
                            time("ChangeMessageVisibility", "PUT", held(received) + "&VisibilityTimeout=90", "");
                    time("DeleteMessage", "DELETE", held(changed), "");
                },
                () -> {
                    time("BatchSendMessage", "POST", MESSAGES, BATCH);
                    time("BatchPeekMessage", "GET", MESSAGES + "?peekonly=true&numOfMessages=10", "");
                    List<String> handles = time("BatchReceiveMessage", "GET", MESSAGES + "?numOfMessages=10", "")
                            .values("ReceiptHandle", 10);
                    String elements = join(10, "", i -> "<ReceiptHandle>" + handles.get(i) + "</ReceiptHandle>");
                    time("BatchDeleteMessage", "DELETE", MESSAGES, document("ReceiptHandles", elements));
                },
                () -> time("GetAccountAttributes", "GET", "/?accountmeta=true", ""),
                () -> time(
                        "SetAccountAttributes",
                        "PUT",
                        "/?accountmeta=true",
                        document("Account", "<LoggingBucket>" + c.newName() + "</LoggingBucket>")),
                () -> time("GetAccount", "GET", "/?account=true", ""),
                () -> time("OpenService", "POST", "/commonbuy/openservice", ""));
    }

    private List<Runnable> topics() {
        return List.of(
                () -> {
                    String topic = "/topics/" + c.newName();
                    time("CreateTopic", "PUT", topic, "");
                    time("DeleteTopic", "DELETE", topic, "");
                },
                () -> time("GetTopicAttributes", "GET", TOPIC, ""),
                () -> c.repeat(
                        2,
                        i -> time(
                                "SetTopicAttributes",
                                "PUT",
                                TOPIC + OVERRIDE,
                                document("Topic", "<MaximumMessageSize>6000" + i + "</MaximumMessageSize>"))),
                () -> list("ListTopic", "/topics"),
                () -> {
                    String path = TOPIC + "/subscriptions/" + c.newName();
                    time("Subscribe", "PUT", path, subscription("orders", ""));
                    time("GetSubscriptionAttributes", "GET", path, "");
                    String strategy = "<NotifyStrategy>EXPONENTIAL_DECAY_RETRY</NotifyStrategy>";
                    time("SetSubscriptionAttributes", "PUT", path + OVERRIDE, document("Subscription", strategy));
                    time("Unsubscribe", "DELETE", path, "");
                },
                () -> list("ListSubscriptionByTopic", TOPIC + "/subscriptions"),
                () -> time("PublishMessage", "POST", TOPIC + "/messages", document("Message", BODY)),
                () -> time("GetSigningCertificate", "GET", "/topics/.push/certificate.pem", ""));
    }

    private List<Runnable> jsonApi() {
        return List.of(
                () -> {
                    timeJson("SendMessage", "POST", MESSAGES, JSON_MESSAGE);
                    timeJson("PeekMessage", "GET", MESSAGES + "?peekonly=true", "");
                    Response received = timeJson("ReceiveMessage", "GET", MESSAGES, "");
                    Response changed =
                            timeJson("ChangeMessageVisibility", "PUT", held(received) + "&VisibilityTimeout=90", "");
                    timeJson("DeleteMessage", "DELETE", held(changed), "");
                },
                () -> {
                    timeJson(
                            "BatchSendMessage",
                            "POST",
                            MESSAGES,
                            "{'Messages':[" + join(10, ",", i -> JSON_MESSAGE) + "]}");
                    timeJson("BatchPeekMessage", "GET", MESSAGES + "?peekonly=true&numOfMessages=10", "");
                    List<String> handles = timeJson("BatchReceiveMessage", "GET", MESSAGES + "?numOfMessages=10", "")
                            .values("ReceiptHandle", 10);
                    timeJson(
                            "BatchDeleteMessage",
                            "DELETE",
                            MESSAGES,
                            "{'ReceiptHandles':['" + String.join("','", handles) + "']}");
                },
                () -> timeJson("PublishMessage", "POST", TOPIC + "/messages", JSON_MESSAGE));
    }

    private List<Runnable> management() {
        return List.of(
                () -> {
                    String queue = "QueueName=" + c.newName();
                    manage("CreateQueue", queue);
                    manage("SetQueueAttributes", queue + "&VisibilityTimeout=60");
                    manage("GetQueueAttributes", queue);
                    manage("DeleteQueue", queue);
                },
                () -> manage("ListQueue", "PageSize=10"),
                () -> {
                    String topic = "TopicName=" + c.newName();
                    manage("CreateTopic", topic);
                    manage("SetTopicAttributes", topic + "&MaxMessageSize=2048");
                    manage("GetTopicAttributes", topic);
                    manage("DeleteTopic", topic);
                },
                () -> manage("ListTopic", "PageSize=10"),
                () -> {
                    String subscription = "TopicName=events&SubscriptionName=" + c.newName();
                    manage("Subscribe", subscription + "&PushType=queue&Endpoint=" + ENDPOINT + "orders");
                    manage("SetSubscriptionAttributes", subscription + "&NotifyStrategy=EXPONENTIAL_DECAY_RETRY");
                    manage("GetSubscriptionAttributes", subscription);
                    manage("Unsubscribe", subscription);
                },
                () -> manage("ListSubscriptionByTopic", "TopicName=events&PageSize=10"),
                () -> {
                    manage("TagResources", "ResourceType=queue&ResourceId.1=orders&Tag.1.Key=team&Tag.1.Value=shop");
                    manage("UntagResources", "ResourceType=queue&ResourceId.1=orders&TagKey.1=team");
                });
    }

    private static String subscription(String queue, String elements) {
        return document("Subscription", "<Endpoint>" + ENDPOINT + queue + "</Endpoint>" + elements);
    }

    private static String held(Response message) {
        return MESSAGES + "?ReceiptHandle=" + message.value("ReceiptHandle");
    }

    private void list(String operation, String path) {
        String headers = MnsApi.HEADERS + "x-mns-ret-number: 10\r\nx-mns-with-meta: true\r\n";
        c.time(operation + ", a page", new Request("GET", path, headers, ""));
    }

    private Response time(String operation, String method, String target, String body) {
        return c.time(operation, xml(method, target, body));
    }

    private Response timeJson(String operation, String method, String target, String body) {
        return c.time("JSON " + operation, new Request(method, target, JSON_HEADERS, json(body)));
    }

    private void manage(String action, String parameters) {
        String headers = "x-acs-version: 2022-01-19\r\nx-acs-action: " + action + "\r\n";
        c.time("management " + action, new Request("POST", "/?" + parameters, headers, ""));
    }

    private static Request xml(String method, String target, String body) {
        return new Request(method, target, MnsApi.HEADERS, body);
    }
}
