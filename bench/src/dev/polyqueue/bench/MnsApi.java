package dev.polyqueue.bench;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** The queues of MNS, through its operations on batches. The signature is not a real one. */
final class MnsApi implements Api {

    static final String HEADERS = """
            x-mns-version: 2015-06-06\r
            Content-Type: text/xml;charset=utf-8\r
            Authorization: MNS test:test\r
            """;

    @Override
    public Queue createQueue(Client client, String name) {
        Queue queue = new Queue("/queues/" + name);
        String attributes = "<VisibilityTimeout>" + VISIBILITY_SECONDS + "</VisibilityTimeout>";
        client.call(new Request("PUT", queue.address(), HEADERS, document("Queue", attributes)));
        return queue;
    }

    @Override
    public Request deleteQueue(Queue queue) {
        return new Request("DELETE", queue.address(), HEADERS, "");
    }

    @Override
    public Request send(Queue queue, List<Message> messages) {
        String elements = messages.stream()
                .map(message -> "<Message><MessageBody>" + message.body() + "</MessageBody></Message>")
                .collect(joining());
        return new Request("POST", queue.address() + "/messages", HEADERS, document("Messages", elements));
    }

    @Override
    public Request receive(Queue queue, String consumerGroup, int maxMessages, int waitSeconds) {
        String query = "numOfMessages=" + maxMessages + "&waitseconds=" + waitSeconds;
        return new Request("GET", queue.address() + "/messages?" + query, HEADERS, "");
    }

    @Override
    public List<Received> received(Response response) {
        if (response.status() == 404 && response.body().contains("MessageNotExist")) {
            return List.of();
        }
        String[] bodies = texts(response, "MessageBody");
        String[] handles = texts(response, "ReceiptHandle");
        return IntStream.range(0, bodies.length)
                .mapToObj(i -> new Received(Message.parse(bodies[i]), handles[i]))
                .toList();
    }

    @Override
    public Request delete(Queue queue, String consumerGroup, List<Received> messages) {
        String elements = messages.stream()
                .map(message -> "<ReceiptHandle>" + message.receiptHandle() + "</ReceiptHandle>")
                .collect(joining());
        return new Request("DELETE", queue.address() + "/messages", HEADERS, document("ReceiptHandles", elements));
    }

    @Override
    public long count(Client client, Queue queue) {
        Response response = client.call(new Request("GET", queue.address(), HEADERS, ""));
        return Stream.of("ActiveMessages", "InactiveMessages", "DelayMessages")
                .mapToLong(state -> Long.parseLong(texts(response, state)[0]))
                .sum();
    }

    static String document(String root, String content) {
        return "<" + root + " xmlns=\"http://mns.aliyuncs.com/doc/v1\">" + content + "</" + root + ">";
    }

    private static String[] texts(Response response, String element) {
        return StringUtils.substringsBetween(
                response.requireSuccess().body(), "<" + element + ">", "</" + element + ">");
    }
}
