package dev.polyqueue.platform.openapi;

import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.FunctionEndpoint;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.springframework.util.function.SingletonSupplier;

/** Prepares queues to look at. */
final class AdminStory extends Story {

    /** Stays open, because a story has no end. */
    private static final Supplier<FunctionEndpoint> HANDLER = SingletonSupplier.of(FunctionEndpoint::new);

    AdminStory(Caller caller) {
        super(caller);
    }

    @Override
    void prepare(Operation operation) {
        switch (operation.id()) {
            case "listQueues", "findEvents", "peekMessages" -> {
                send("CreateQueue", "peeked");
                send("SendMessage", "peeked");
            }
            case "sendMessage", "elasticMqQueue" -> send("CreateQueue", "peeked");
            case "listMessageGroups" ->
                create("{\"QueueName\":\"ordered.fifo\",\"Attributes\":{\"FifoQueue\":\"true\"}}");
            case "removeQueue", "emptyQueue" -> send("CreateQueue", "unused");
            case "startRedrive" -> createWithDeadLetterQueue("failing", "failed");
            case "startTask" -> awaitStatus("showTask", "selected");
            case "startErasure" -> awaitStatus("showErasurePreview", "ready");
            case "addConsumerGroup" ->
                caller.send(
                        find(ApiDocument.OCI_QUEUE, "CreateQueue"),
                        "{\"displayName\":\"grouped\",\"compartmentId\":\"any\",\"capabilities\":[{\"type\":\"CONSUMER_GROUPS\"}]}",
                        UnaryOperator.identity());
            case "advanceUntilDeadLettered" -> deadLetter("retried");
            case "awaitIdle" -> send("CreateQueue", "empty");
            case "getFunctionEnvironment" ->
                caller.send(
                        find(ApiDocument.TEST_TOOLS, "declareQueues"),
                        "{\"queues\": \"Resources: {Billing: {Type: AWS::Lambda::Function}}\"}",
                        text -> text.replace("100000000002", "100000000003"));
            case "getAddress" ->
                caller.send(
                        find(ApiDocument.TEST_TOOLS, "declareQueues"),
                        "{\"queues\": \"sqs: {queues: [{name: orders}]}\"}",
                        text -> text.replace("100000000002", "100000000003"));
            case "attachTrigger" -> {
                send("CreateQueue", "triggering");
                know("http://127.0.0.1:8080/invocations", HANDLER.get().url());
            }
            default -> {}
        }
    }

    @Override
    void learnFrom(Operation operation, Operation.Example example, Answer answer) {
        super.learnFrom(operation, example, answer);
        if (operation.id().equals("listMessages")) {
            know("0.1797740548791.1", answer.json().at("/messages/0/key").stringValue());
            know(
                    "5fea7756-0ea4-451a-a703-a558b933e274",
                    answer.json().at("/messages/0/id").stringValue());
        } else if (operation.id().equals("addConsumerGroup")) {
            Operation show = find(ApiDocument.CONSOLE, "showQueue");
            Answer queue = caller.send(show, show.examples().get(0), text -> text.replace("peeked", "grouped"));
            queue.json().at("/groups").forEach(group -> {
                if (group.at("/displayName").asString().equals("large sums")) {
                    know("name-of-a-group", group.at("/name").stringValue());
                }
            });
        }
        if (operation.id().equals("attachTrigger")) {
            know("6a1d0c52-0000-4000-8000-000000000000", answer.json().at("/id").stringValue());
        }
        if (operation.id().equals("addFault")) {
            know("4711", answer.json().at("/id").stringValue());
        }
        if (operation.id().equals("createTask") && answer.json().has("perSecond")) { // the one that waits for its start
            know("3b0c1c3e-0000-4000-8000-000000000000", answer.json().at("/id").stringValue());
        }
    }

    private void send(String action, String queue) {
        Operation operation = find(ApiDocument.SQS, action);
        caller.send(operation, operation.examples().get(0), text -> text.replace("orders", queue));
    }

    private void deadLetter(String queue) {
        createWithDeadLetterQueue(queue, queue + "-dead");
        send("SendMessage", queue);
        String receive = "{\"QueueUrl\":\"http://localhost/000000000000/" + queue + "\",\"VisibilityTimeout\":0}";
        for (int i = 0; i < 2; i++) {
            caller.send(find(ApiDocument.SQS, "ReceiveMessage"), receive, UnaryOperator.identity());
        }
    }

    private void createWithDeadLetterQueue(String queue, String deadLetterQueue) {
        send("CreateQueue", deadLetterQueue);
        create("{\"QueueName\":\"" + queue + "\",\"Attributes\":{\"RedrivePolicy\":\"{\\\"deadLetterTargetArn\\\":"
                + "\\\"arn:aws:sqs:us-east-1:000000000000:" + deadLetterQueue + "\\\",\\\"maxReceiveCount\\\":1}\"}}");
    }

    private void create(String queue) {
        caller.send(find(ApiDocument.SQS, "CreateQueue"), queue, UnaryOperator.identity());
    }

    private static Operation find(ApiDocument document, String id) {
        return Document.of(document).operation(id);
    }

    private void awaitStatus(String operation, String status) {
        Operation show = find(ApiDocument.CONSOLE, operation);
        await().until(() -> caller.send(show, show.examples().get(0), this::fill)
                .json()
                .at("/status")
                .stringValue()
                .equals(status));
    }
}
