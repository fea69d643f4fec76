package dev.polyqueue.bench;

import static dev.polyqueue.bench.Caller.json;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The console, beside other queues, topics, subscriptions to the topic, and messages and groups in the queue. */
record ConsoleOperations(Caller c) {

    static final List<Suite> SUITES = List.of(Suite.of("Console", c -> new ConsoleOperations(c).scenarios()));

    private static final String ORDERS = "/queues/orders";
    private static final String HELLO = "{'body':'Hello'}";

    private List<Runnable> scenarios() {
        SqsOperations sqs = new SqsOperations(c);
        sqs.createQueues();
        String orders = sqs.create("orders", "");
        sqs.send(orders, c.size());
        sqs.send(sqs.create("dead", ""), c.size());
        String fifo = sqs.create("orders.fifo", "'FifoQueue':'true','ContentBasedDeduplication':'true'");
        c.repeat(
                c.size(),
                i -> c.call(SqsOperations.on(
                        fifo, "SendMessage", "'MessageBody':'" + i + "','MessageGroupId':'" + i + "'")));
        new SnsOperations(c).createTopics(sqs.arn(orders));
        new OciApi(2).createQueue(c.client(), "grouped");
        return Stream.of(overviews(), queues(sqs), messages(sqs), topics())
                .flatMap(List::stream)
                .toList();
    }

    private List<Runnable> overviews() {
        return List.of(
                () -> get("aboutConsole", "/console"),
                () -> get("showServer", "/server"),
                () -> get("listApis", "/apis"),
                () -> get("listAccounts", "/accounts"),
                () -> get("listClocks", "/clocks"),
                () -> get("listQueues, a page", "/queues?limit=10"),
                () -> get("listQueues, by name", "/queues?search=orders"),
                () -> get("listTopics, by name", "/topics?search=topic-0"),
                () -> get("showDiagram, by name", "/diagram?search=queue-0"),
                () -> c.timePerThing("exportQueueFile, per thing", request("GET", "/queue-file", "")),
                () -> get("searchAllQueues, a page", "/search?search=0&limit=10"),
                () -> get("listTail, a page", "/tail?limit=10"));
    }

    private List<Runnable> queues(SqsOperations sqs) {
        return List.of(
                () -> {
                    String name = c.newName();
                    time("addQueue", "POST", "/queues?api=SQS", "{'name':'" + name + "'}");
                    time("changeQueue", "PATCH", "/queues/" + name, "{'VisibilityTimeout':60}");
                    time("checkImport", "POST", "/queues/" + name + "/import/check", (HELLO + "\n").repeat(10))
                            .require("\"selected\":10");
                    time("importMessages", "POST", "/queues/" + name + "/import", (HELLO + "\n").repeat(10))
                            .require("\"sent\":10");
                    get("exportMessages", "/queues/" + name + "/export");
                    time("emptyQueue", "POST", "/queues/" + name + "/purge", "");
                    time("removeQueue", "DELETE", "/queues/" + name, "");
                },
                () -> get("showQueue", ORDERS),
                () -> get("showActivity", ORDERS + "/activity"),
                () -> sqs.withDeadLetters(name -> {
                    time("startRedrive", "POST", "/queues/" + name + "/redrive", "");
                    time("stopRedrive", "DELETE", "/queues/" + name + "/redrive", "");
                }),
                () -> {
                    String name = c.newName();
                    time("addConsumerGroup", "POST", "/queues/grouped/groups", "{'displayName':'" + name + "'}");
                    time("changeConsumerGroup", "PATCH", "/queues/grouped/groups/" + name, "{'filter':':a > 1'}");
                    time("removeConsumerGroup", "DELETE", "/queues/grouped/groups/" + name, "");
                },
                () -> get("tryFilter", "/queues/grouped/filter?filter=:a"));
    }

    private List<Runnable> messages(SqsOperations sqs) {
        return List.of(
                () -> get("listMessages, a page", ORDERS + "/messages?limit=10"),
                () -> {
                    Response sent = time("sendMessage", "POST", ORDERS + "/messages", HELLO);
                    String message = ORDERS + "/messages/" + sent.value("key");
                    get("showMessage", message);
                    get("showPastMessage", "/tail/message?account=000000000000&id=" + sent.value("id"));
                    String key = time("replaceMessage", "POST", message + "/replace", HELLO)
                            .value("key");
                    String delete = "{'action':'delete','messages':['" + key + "']}";
                    time("previewAction", "POST", ORDERS + "/previews/actions", delete);
                    time("changeMessages", "POST", ORDERS + "/actions", delete).require("\"done\":1");
                },
                () -> sqs.withDeadLetters(name -> {
                    String selections = "/queues/" + name + "/selections";
                    String selection = selections + "/"
                            + time("createSelection", "POST", selections, "").value("id");
                    awaitSelection(selection);
                    get("showSelection", selection);
                    String previews = "/queues/" + name + "/previews/tasks";
                    String preview = previews + "/"
                            + time("previewTask", "POST", previews, "{'action':'delete'}")
                                    .value("id");
                    awaitSelection(preview);
                    get("showPreview", preview);
                    time("discardPreview", "DELETE", preview, "");
                    String tasks = "/queues/" + name + "/tasks";
                    String task = tasks + "/"
                            + time("createTask", "POST", tasks, "{'action':'delete','start':false}")
                                    .value("id");
                    awaitSelection(task);
                    time("startTask", "POST", task + "/start?perSecond=1", "");
                    get("showTask", task);
                    time("stopTask", "DELETE", task, "");
                }),
                () -> {
                    String customer = c.newName();
                    String filter = "{'filter':{'search':'" + customer + "'}}";
                    String previews = "/previews/erasures";
                    c.call(request("POST", ORDERS + "/messages", "{'body':'" + customer + "'}"));
                    String id = time("previewErasure", "POST", previews, filter).value("id");
                    awaitSelection(previews + "/" + id);
                    get("showErasurePreview", previews + "/" + id);
                    time("startErasure", "POST", "/erasures/" + id + "/start", filter);
                    awaitSelection("/erasures/" + id);
                    get("showErasure", "/erasures/" + id);
                    time("discardErasure, if started", "DELETE", previews + "/" + id, "");
                },
                () -> get("listMessageGroups, a page", "/queues/orders.fifo/message-groups?limit=10"),
                () -> get("showMessageGroupBatch", "/queues/orders.fifo/message-groups/batch?messageGroup=1"),
                () -> c.timePerThing("countDeadLetters, per message", request("GET", "/queues/dead/dead-letters", "")));
    }

    private List<Runnable> topics() {
        return List.of(
                () -> {
                    String name = c.newName();
                    time("addTopic", "POST", "/topics?api=SNS", "{'name':'" + name + "'}");
                    get("showTopic", "/topics/" + name + "?api=SNS");
                    time("previewTopicDeletion", "POST", "/topics/" + name + "/previews/deletion?api=SNS", "");
                    time("removeTopic", "DELETE", "/topics/" + name + "?api=SNS", "");
                },
                () -> time("publishToTopic", "POST", "/topics/events/messages?api=SNS", HELLO),
                () -> {
                    time("addSubscription", "POST", "/topics/events/subscriptions?api=SNS", "{'queue':'queue-0'}");
                    String path = "/topics/events/subscriptions/" + subscriptionOf("queue-0");
                    time("changeSubscription", "PATCH", path + "?api=SNS", "{'RawMessageDelivery':true}");
                    time("confirmPendingSubscription, if confirmed", "POST", path + "/confirmation?api=SNS", "");
                    get("listSubscriptionEvents", path + "/events?api=SNS");
                    time("removeSubscription", "DELETE", path + "?api=SNS", "");
                });
    }

    /** After ten seconds, the next request fails instead. */
    private void awaitSelection(String task) {
        Request show = request("GET", task, "");
        for (int i = 0; i < 2000 && c.call(show).value("status").matches("selecting|counting|running"); i++) {
            c.client().runFor(Duration.ofMillis(5));
        }
    }

    private String subscriptionOf(String queue) {
        return c.timePerThing("showTopic, per subscription", request("GET", "/topics/events?api=SNS", ""))
                .json()
                .required("subscriptions")
                .valueStream()
                .filter(subscription -> subscription.path("endpoint").asString().endsWith(queue))
                .map(subscription -> subscription.required("name").asString())
                .findAny()
                .orElseThrow();
    }

    private void get(String operation, String target) {
        time(operation, "GET", target, "");
    }

    private Response time(String operation, String method, String target, String body) {
        return c.time(operation, request(method, target, body));
    }

    /** A request to the console or the test tools, for the default accounts unless the target names another. */
    static Request request(String method, String target, String body) {
        String account = target.contains("account") ? "" : (target.contains("?") ? "&" : "?") + "account=default";
        String type = target.contains("/import") ? "application/x-ndjson" : "application/json";
        return new Request(method, "/_polyqueue" + target + account, "Content-Type: " + type + "\r\n", json(body));
    }
}
