package dev.polyqueue.bench;

import static dev.polyqueue.bench.Caller.join;
import static dev.polyqueue.bench.Caller.json;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** SQS, beside other queues and other messages in the queue. */
record SqsOperations(Caller c) {

    static final List<Suite> SUITES =
            List.of(Suite.of("SQS", c -> new SqsOperations(c).scenarios(), Benchmark.PEER, Operations.MOTO));

    static final String MESSAGE = "'MessageBody':'" + new Message(0, 0).body() + "'";

    private List<Runnable> scenarios() {
        createQueues();
        String url = create("orders", "");
        send(url, c.size());
        String dead = create("dead", "");
        create("source", redrivePolicy(dead));
        return List.of(
                () -> c.timeTogether("CreateQueue and DeleteQueue", () -> {
                    Response created = c.time("CreateQueue", sqs("CreateQueue", "'QueueName':'%s'", c.newName()));
                    time("DeleteQueue", created.value("QueueUrl"), "");
                }),
                () -> c.time("GetQueueUrl", sqs("GetQueueUrl", "'QueueName':'orders'")),
                () -> c.time("ListQueues, by prefix", sqs("ListQueues", "'QueueNamePrefix':'orders'")),
                () -> c.time("ListQueues, a page", sqs("ListQueues", "'MaxResults':10")),
                () -> time("GetQueueAttributes", url, "'AttributeNames':['All']"),
                () -> {
                    time("SetQueueAttributes", url, "'Attributes':{'VisibilityTimeout':'61'}");
                    time("SetQueueAttributes", url, "'Attributes':{'VisibilityTimeout':'60'}");
                },
                () -> {
                    time("TagQueue", url, "'Tags':{'team':'shop'}");
                    time("ListQueueTags", url, "");
                    time("UntagQueue", url, "'TagKeys':['team']");
                },
                () -> {
                    time(
                            "AddPermission",
                            url,
                            "'Label':'a','AWSAccountIds':['111122223333'],'Actions':['SendMessage']");
                    time("RemovePermission", url, "'Label':'a'");
                },
                () -> {
                    time("SendMessage", url, MESSAGE);
                    String handle = "'ReceiptHandle':'"
                            + time("ReceiveMessage", url, "").value("ReceiptHandle") + "'";
                    time("ChangeMessageVisibility", url, handle + ",'VisibilityTimeout':90");
                    time("DeleteMessage", url, handle);
                },
                () -> {
                    time("SendMessageBatch", url, entries(i -> MESSAGE));
                    List<String> handles = c.call(on(url, "ReceiveMessage", "'MaxNumberOfMessages':10"))
                            .values("ReceiptHandle", 10);
                    time(
                            "ChangeMessageVisibilityBatch",
                            url,
                            entries(i -> "'VisibilityTimeout':90,'ReceiptHandle':'" + handles.get(i) + "'"));
                    time("DeleteMessageBatch", url, entries(i -> "'ReceiptHandle':'" + handles.get(i) + "'"));
                },
                () -> time("ListDeadLetterSourceQueues", dead, "").require("source"),
                () -> withDeadLetters(name -> time("PurgeQueue", url(name), "")),
                () -> withDeadLetters(name -> {
                    String source = "'SourceArn':'" + arn(url(name)) + "'";
                    String start = source + ",'MaxNumberOfMessagesPerSecond':1,'DestinationArn':'" + arn(dead) + "'";
                    String task = c.time("StartMessageMoveTask", sqs("StartMessageMoveTask", start))
                            .value("TaskHandle");
                    c.time("ListMessageMoveTasks", sqs("ListMessageMoveTasks", source));
                    c.time("CancelMessageMoveTask", sqs("CancelMessageMoveTask", "'TaskHandle':'%s'", task));
                }));
    }

    /** Creates the neighbors. */
    void createQueues() {
        c.repeat(c.size(), i -> create("queue-" + i, ""));
    }

    /** Returns the URL. */
    String create(String name, String attributes) {
        return c.call(sqs("CreateQueue", "'QueueName':'%s','Attributes':{%s}", name, attributes))
                .value("QueueUrl");
    }

    void send(String url, int messages) {
        c.repeat(messages / 10, batch -> c.call(on(url, "SendMessageBatch", entries(i -> MESSAGE))));
    }

    String arn(String url) {
        return c.call(on(url, "GetQueueAttributes", "'AttributeNames':['QueueArn']"))
                .value("QueueArn");
    }

    /** The attribute that moves a message after one receive. */
    String redrivePolicy(String deadLetterUrl) {
        return "'RedrivePolicy':'{`maxReceiveCount`:1,`deadLetterTargetArn`:`" + arn(deadLetterUrl) + "`}'";
    }

    /** Runs the action with the name of a new dead-letter queue that holds ten messages. */
    void withDeadLetters(Consumer<String> action) {
        String name = c.newName();
        String dead = create(name, "");
        String source = create(c.newName(), redrivePolicy(dead));
        send(dead, 10);
        action.accept(name);
        c.call(on(source, "DeleteQueue", ""));
        c.call(on(dead, "DeleteQueue", ""));
    }

    private String url(String name) {
        return c.call(sqs("GetQueueUrl", "'QueueName':'%s'", name)).value("QueueUrl");
    }

    private Response time(String action, String url, String fields) {
        return c.time(action, on(url, action, fields));
    }

    static String entries(IntFunction<String> fields) {
        return "'Entries':[" + join(10, ",", i -> "{'Id':'" + i + "'," + fields.apply(i) + "}") + "]";
    }

    static Request on(String url, String action, String fields) {
        return sqs(action, "'QueueUrl':'%s'%s", url, fields.isEmpty() ? "" : "," + fields);
    }

    private static Request sqs(String action, String fields, Object... arguments) {
        return SqsApi.request(action, json("{" + fields + "}", arguments));
    }
}
