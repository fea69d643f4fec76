package dev.polyqueue.bench;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** What users write without a trigger: workers that each repeat ReceiveMessage, a POST and DeleteMessageBatch. */
final class LoopPoller implements Poller {

    private static final SqsApi SQS = new SqsApi(false);
    private static final int WAIT_SECONDS = 20;

    private final Client client;
    private final Api.Queue queue;
    private final String arn;
    private final String path;
    private int batchesInProgress;

    LoopPoller(Client client, Api.Queue queue, URI function) throws IOException {
        this.client = client;
        this.queue = queue;
        this.arn = SQS.arn(client, queue);
        this.path = function.getPath();
        for (int i = 0; i < CONCURRENCY; i++) {
            poll(client.connect(i), client.connect(function));
        }
    }

    @Override
    public void stop() {
        client.runUntil(() -> batchesInProgress == 0);
    }

    private void poll(Client.Connection server, Client.Connection function) {
        server.send(SQS.receiveWithAttributes(queue, BATCH_SIZE, WAIT_SECONDS), response -> {
            List<Api.Received> messages = SQS.received(response);
            if (messages.isEmpty()) {
                poll(server, function);
                return;
            }
            batchesInProgress++;
            function.send(invocation(response.json().required("Messages")), outcome -> {
                outcome.requireSuccess();
                server.send(SQS.delete(queue, queue.address(), messages), deletion -> {
                    deletion.requireSuccess();
                    batchesInProgress--;
                    poll(server, function);
                });
            });
        });
    }

    private Request invocation(JsonNode messages) {
        String event = messages.valueStream().map(this::record).collect(joining(",", "{\"Records\":[", "]}"));
        return new Request("POST", path, "Content-Type: application/json\r\n", event);
    }

    private String record(JsonNode message) {
        return "{\"messageId\":" + message.required("MessageId")
                + ",\"receiptHandle\":" + message.required("ReceiptHandle")
                + ",\"body\":" + message.required("Body")
                + ",\"attributes\":" + message.required("Attributes")
                + ",\"messageAttributes\":{},\"md5OfBody\":" + message.required("MD5OfBody")
                + ",\"eventSource\":\"aws:sqs\",\"eventSourceARN\":\"" + arn + "\",\"awsRegion\":\"us-east-1\"}";
    }
}
