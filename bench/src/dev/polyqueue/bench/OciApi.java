package dev.polyqueue.bench;

import static java.util.stream.Collectors.joining;

import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * OCI Queue, without signatures.
 *
 * @param consumerGroups how many each queue has, including the primary one
 * @param fifo whether the queues are FIFO queues, in which a message's group is its channel
 */
record OciApi(int consumerGroups, boolean fifo) implements Api {

    static final String COMPARTMENT = "ocid1.compartment.oc1..bench";

    static final OciApi FIFO = new OciApi(1, true);

    OciApi(int consumerGroups) {
        this(consumerGroups, false);
    }

    @Override
    public Queue createQueue(Client client, String name) {
        String capabilities = consumerGroups > 1 ? ",\"capabilities\":[{\"type\":\"CONSUMER_GROUPS\"}]" : "";
        String type = fifo ? ",\"queueType\":\"FIFO\"" : "";
        client.call(
                request("POST", "/queues", """
                {"displayName":"%s","compartmentId":"%s","visibilityInSeconds":%d%s}""".formatted(name, COMPARTMENT, VISIBILITY_SECONDS, capabilities + type)));
        String id = ids(client, "/queues?compartmentId=" + COMPARTMENT + "&displayName=" + name)
                .get(0);
        for (int i = 1; i < consumerGroups; i++) {
            client.call(request("POST", "/consumerGroups", """
                    {"displayName":"group-%d","queueId":"%s"}""".formatted(i, id)));
        }
        return consumerGroups == 1
                ? new Queue(id)
                : new Queue(id, ids(client, "/consumerGroups?limit=100&queueId=" + id));
    }

    @Override
    public Request deleteQueue(Queue queue) {
        return request("DELETE", "/queues/" + queue.address(), "");
    }

    @Override
    public Request send(Queue queue, List<Message> messages) {
        return request(
                "POST",
                "/queues/" + queue.address() + "/messages",
                messages.stream().map(this::entry).collect(joining(",", "{\"messages\":[", "]}")));
    }

    @Override
    public Request receive(Queue queue, String consumerGroup, int maxMessages, int waitSeconds) {
        String query = "limit=" + maxMessages + "&timeoutInSeconds=" + waitSeconds;
        return request("GET", target(queue, "/messages?" + query, consumerGroup), "");
    }

    /** Gets a message of one channel, without waiting. */
    Request receiveFrom(Queue queue, int channel) {
        String query = "limit=1&timeoutInSeconds=0&channelFilter=" + channel;
        return request("GET", target(queue, "/messages?" + query, queue.address()), "");
    }

    @Override
    public List<Received> received(Response response) {
        return response.json()
                .required("messages")
                .valueStream()
                .map(message -> new Received(
                        Message.parse(message.required("content").asString()),
                        message.required("receipt").asString()))
                .toList();
    }

    @Override
    public Request delete(Queue queue, String consumerGroup, List<Received> messages) {
        return request(
                "POST",
                target(queue, "/messages/actions/deleteMessages", consumerGroup),
                messages.stream()
                        .map(message -> "{\"receipt\":\"" + message.receiptHandle() + "\"}")
                        .collect(joining(",", "{\"entries\":[", "]}")));
    }

    @Override
    public long count(Client client, Queue queue) {
        long count = 0;
        for (String consumerGroup : queue.consumerGroups()) {
            JsonNode stats = client.call(request("GET", target(queue, "/stats", consumerGroup), ""))
                    .json()
                    .required("queue");
            count += stats.required("visibleMessages").asLong()
                    + stats.required("inFlightMessages").asLong();
        }
        return count;
    }

    private String entry(Message message) {
        String content = "{\"content\":\"" + message.body() + "\"";
        return fifo
                ? content + ",\"messageDeduplicationId\":\"" + message.number() + "\",\"metadata\":{\"channelId\":\""
                        + message.group() + "\"}}"
                : content + "}";
    }

    private static List<String> ids(Client client, String target) {
        return client.call(request("GET", target, ""))
                .json()
                .required("items")
                .valueStream()
                .map(item -> item.required("id").asString())
                .toList();
    }

    /** The primary consumer group has the ID of its queue, and needs no parameter. */
    private static String target(Queue queue, String rest, String consumerGroup) {
        String target = "/queues/" + queue.address() + rest;
        return consumerGroup.equals(queue.address())
                ? target
                : target + (rest.contains("?") ? "&" : "?") + "consumerGroupId=" + consumerGroup;
    }

    static Request request(String method, String target, String body) {
        return new Request(method, "/20210201" + target, "Content-Type: application/json\r\n", body);
    }
}
