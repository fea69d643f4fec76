package dev.polyqueue.bench;

import static dev.polyqueue.bench.Caller.join;
import static dev.polyqueue.bench.Caller.json;

import java.util.List;
import java.util.function.IntFunction;

/** OCI Queue, beside other queues and their work requests, and other messages in the queue. */
record OciOperations(Caller c) {

    static final List<Suite> SUITES = List.of(
            Suite.of("OCI", c -> new OciOperations(c).scenarios()),
            Suite.of("OCI", c -> new OciOperations(c).deletions()).sized(0, 1000),
            Suite.of("OCI", c -> new OciOperations(c).channels()).sized(20, 2000));

    private static final String COMPARTMENT = "compartmentId=" + OciApi.COMPARTMENT;
    private static final String QUEUES = "/queues?" + COMPARTMENT;
    private static final String GROUPS = ",'capabilities':[{'type':'CONSUMER_GROUPS'}]";
    private static final String MESSAGE = "{'content':'" + new Message(0, 0).body() + "'}";

    private List<Runnable> scenarios() {
        c.repeat(c.size(), i -> c.call(createQueue("queue-" + i, "")));
        String queue = create("orders", "");
        c.repeat(c.size() / 10, i -> c.call(put(queue, 10, any -> MESSAGE)));
        String empty = create("empty", "");
        String grouped = create("grouped", GROUPS).substring("/queues/".length());
        String work =
                "/workRequests/" + get("/workRequests?limit=1&" + COMPARTMENT).value("id");
        String messages = queue + "/messages";
        return List.of(
                () -> {
                    String name = c.newName();
                    c.time("CreateQueue", createQueue(name, ""));
                    time("DeleteQueue", "DELETE", path(name), "");
                },
                () -> time("ListQueues, by name", "GET", QUEUES + "&displayName=orders", ""),
                () -> time("ListQueues, a page", "GET", QUEUES + "&limit=10", ""),
                () -> time("GetQueue", "GET", queue, ""),
                () -> time("UpdateQueue", "PUT", empty, "{'freeformTags':{'team':'" + c.newName() + "'}}"),
                () -> List.of("ocid1.compartment.oc1..other", OciApi.COMPARTMENT)
                        .forEach(id -> time(
                                "ChangeQueueCompartment",
                                "POST",
                                empty + "/actions/changeCompartment",
                                "{'compartmentId':'" + id + "'}")),
                () -> time("ListWorkRequests, a page", "GET", "/workRequests?limit=10&" + COMPARTMENT, ""),
                () -> time("GetWorkRequest", "GET", work, ""),
                () -> time("ListWorkRequestErrors", "GET", work + "/errors", ""),
                () -> time("ListWorkRequestLogs", "GET", work + "/logs", ""),
                () -> {
                    String name = c.newName();
                    String details = "{'displayName':'" + name + "','queueId':'" + grouped + "'}";
                    time("CreateConsumerGroup", "POST", "/consumerGroups", details);
                    String list = "/consumerGroups?queueId=" + grouped + "&displayName=" + name;
                    String group = "/consumerGroups/"
                            + time("ListConsumerGroups", "GET", list, "").value("id");
                    time("GetConsumerGroup", "GET", group, "");
                    time("UpdateConsumerGroup", "PUT", group, "{'filter':':amount > 1'}");
                    time("DeleteConsumerGroup", "DELETE", group, "");
                },
                () -> {
                    c.time("PutMessages", put(queue, 1, any -> MESSAGE));
                    String message = messages + "/"
                            + c.time("GetMessages", getMessages(queue, 1)).value("receipt");
                    time("UpdateMessage", "PUT", message, "{'visibilityInSeconds':60}");
                    time("DeleteMessage", "DELETE", message, "");
                },
                () -> {
                    c.call(put(queue, 10, any -> MESSAGE));
                    List<String> receipts = c.call(getMessages(queue, 10)).values("receipt", 10);
                    String updates = entries(receipts, ",'visibilityInSeconds':60");
                    time("UpdateMessages", "POST", messages + "/actions/updateMessages", updates);
                    time("DeleteMessages", "POST", messages + "/actions/deleteMessages", entries(receipts, ""));
                },
                () -> time("GetStats", "GET", queue + "/stats", ""),
                () -> {
                    c.call(put(empty, 10, any -> MESSAGE));
                    time("PurgeQueue", "POST", empty + "/actions/purge", "{'purgeType':'BOTH'}");
                });
    }

    private List<Runnable> deletions() {
        c.repeat(10, i -> c.call(createQueue("queue-" + i, "")));
        c.repeat(c.size(), i -> c.call(OciApi.request("DELETE", create("deleted-" + i, ""), "")));
        return List.of(
                () -> time("ListQueues after deletions, by name", "GET", QUEUES + "&displayName=queue-0", "")
                        .require("queue-0"),
                () -> time("ListQueues after deletions, a page", "GET", QUEUES + "&limit=10", "")
                        .values("id", 10));
    }

    /** Each channel holds a message. */
    private List<Runnable> channels() {
        String queue = create("orders", "");
        c.repeat(c.size() / 20, batch -> c.call(put(queue, 20, i -> inChannel("c" + (20 * batch + i)))));
        return List.of(
                () -> {
                    Response got = c.time("GetMessages beside channels, no filter", getMessages(queue, 1));
                    c.call(OciApi.request("DELETE", queue + "/messages/" + got.value("receipt"), ""));
                    c.call(put(queue, 1, any -> inChannel(got.value("channelId"))));
                },
                () -> time("ListChannels, by name", "GET", queue + "/channels?channelFilter=c0", "")
                        .require("c0"),
                () -> time("ListChannels, a page", "GET", queue + "/channels?limit=10", ""));
    }

    /** Returns the queue's path. */
    private String create(String name, String fields) {
        c.call(createQueue(name, fields));
        return path(name);
    }

    private String path(String name) {
        return "/queues/" + get(QUEUES + "&displayName=" + name).value("id");
    }

    private static Request createQueue(String name, String fields) {
        String details = json("{'displayName':'%s','compartmentId':'%s'%s}", name, OciApi.COMPARTMENT, fields);
        return OciApi.request("POST", "/queues", details);
    }

    private static String inChannel(String channel) {
        return "{'content':'Hello','metadata':{'channelId':'" + channel + "'}}";
    }

    private static Request put(String queue, int count, IntFunction<String> message) {
        return OciApi.request("POST", queue + "/messages", json("{'messages':[%s]}", join(count, ",", message)));
    }

    private static Request getMessages(String queue, int limit) {
        return OciApi.request("GET", queue + "/messages?timeoutInSeconds=0&limit=" + limit, "");
    }

    private static String entries(List<String> receipts, String fields) {
        return "{'entries':[" + join(receipts.size(), ",", i -> "{'receipt':'" + receipts.get(i) + "'" + fields + "}")
                + "]}";
    }

    private Response get(String target) {
        return c.call(OciApi.request("GET", target, ""));
    }

    private Response time(String operation, String method, String target, String body) {
        return c.time(operation, OciApi.request(method, target, json(body)));
    }
}
