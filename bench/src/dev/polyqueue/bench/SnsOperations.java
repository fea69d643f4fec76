package dev.polyqueue.bench;

import static dev.polyqueue.bench.Caller.join;
import static dev.polyqueue.bench.Caller.json;

import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** SNS, beside other topics and other subscriptions to the topic. Their filters reject every message. */
record SnsOperations(Caller c) {

    static final List<Suite> SUITES = List.of(
            Suite.of("SNS", c -> new SnsOperations(c).scenarios(), Operations.MOTO),
            Suite.of("SNS", c -> new SnsOperations(c).bodyFilters(), Operations.MOTO)
                    .sized(1, 100));

    private List<Runnable> scenarios() {
        SqsOperations sqs = new SqsOperations(c);
        String url = sqs.create("orders", "");
        String queue = sqs.arn(url);
        String arn = createTopics(queue);
        String topic = "TopicArn=" + arn;
        String resource = "ResourceArn=" + arn;
        String subscription = "SubscriptionArn=" + subscribe(topic, queue);
        String other = sqs.arn(sqs.create("other", ""));
        return List.of(
                () -> time(
                        "DeleteTopic",
                        "TopicArn=" + time("CreateTopic", "Name=" + c.newName()).value("TopicArn")),
                () -> c.time("ListTopics, up to 100", sns("ListTopics", "")),
                () -> time("GetTopicAttributes", topic),
                () -> time("SetTopicAttributes", topic + "&AttributeName=DisplayName&AttributeValue=" + c.newName()),
                () -> c.timeTogether("Subscribe and Unsubscribe", () -> {
                    Response subscribed = time("Subscribe", topic + "&Protocol=sqs&Endpoint=" + other);
                    time("Unsubscribe", "SubscriptionArn=" + subscribed.value("SubscriptionArn"));
                }),
                () -> time("GetSubscriptionAttributes", subscription),
                () -> Stream.of(true, false)
                        .forEach(raw -> time(
                                "SetSubscriptionAttributes",
                                subscription + "&AttributeName=RawMessageDelivery&AttributeValue=" + raw)),
                () -> c.time("ListSubscriptions, up to 100", sns("ListSubscriptions", "")),
                () -> c.time("ListSubscriptionsByTopic, up to 100", sns("ListSubscriptionsByTopic", topic)),
                () -> {
                    time("Publish", topic + "&Message=Hello");
                    consume(url, 1);
                },
                () -> {
                    String entry = "&PublishBatchRequestEntries.member.%1$d.Id=%1$d"
                            + "&PublishBatchRequestEntries.member.%1$d.Message=Hello";
                    time("PublishBatch", topic + join(10, "", i -> entry.formatted(i + 1)));
                    consume(url, 10);
                },
                () -> {
                    time("TagResource", resource + "&Tags.member.1.Key=team&Tags.member.1.Value=shop");
                    time("ListTagsForResource", resource);
                    time("UntagResource", resource + "&TagKeys.member.1=team");
                },
                () -> {
                    String label = topic + "&Label=a";
                    time("AddPermission", label + "&AWSAccountId.member.1=111122223333&ActionName.member.1=Publish");
                    time("RemovePermission", label);
                },
                () -> {
                    String policy = json("{'Name':'%s','Version':'2021-06-01','Statement':[]}", c.newName());
                    time("PutDataProtectionPolicy", resource + "&DataProtectionPolicy=" + policy);
                    time("GetDataProtectionPolicy", resource);
                },
                () -> c.time(
                        "GetCallerIdentity",
                        new Request(
                                "POST",
                                "/",
                                SqsApi.headers("sts", "application/x-www-form-urlencoded"),
                                "Action=GetCallerIdentity&Version=2011-06-15")),
                () -> {
                    if (!c.isPeer()) { // moto's certificate is at Amazon, and it sends no confirmation to a queue
                        c.call(sns("Publish", topic + "&Message=Hello"));
                        String path = URI.create(consume(url, 1).value("SigningCertURL"))
                                .getPath();
                        c.time("GetSigningCertificate", new Request("GET", path, "", ""));
                        confirm(topic);
                    }
                });
    }

    /** A queue in another account gets a confirmation message. */
    private void confirm(String topic) {
        Request create = SqsApi.request("CreateQueue", json("{'QueueName':'%s'}", c.newName()));
        String url = c.call(asPartner(create)).value("QueueUrl");
        Request attributes = SqsOperations.on(url, "GetQueueAttributes", "'AttributeNames':['QueueArn']");
        subscribe(topic, c.call(asPartner(attributes)).value("QueueArn"));
        String token = body(c.call(asPartner(SqsOperations.on(url, "ReceiveMessage", "'WaitTimeSeconds':10"))))
                .value("Token");
        String subscription =
                time("ConfirmSubscription", topic + "&Token=" + token).value("SubscriptionArn");
        c.call(sns("Unsubscribe", "SubscriptionArn=" + subscription));
        c.call(asPartner(SqsOperations.on(url, "DeleteQueue", "")));
    }

    private static Request asPartner(Request request) {
        String headers = request.headers().replace("Credential=test/", "Credential=111122223333/");
        return new Request(request.method(), request.target(), headers, request.body());
    }

    /** One of the filters matches. */
    private List<Runnable> bodyFilters() {
        SqsOperations sqs = new SqsOperations(c);
        String topic = "TopicArn=" + createTopic("events");
        String url = sqs.create("orders", "");
        String queue = sqs.arn(url);
        c.repeat(
                c.size(),
                i -> subscribe(
                        topic + filter("{'order':{'customer':['c" + i + "']}}")
                                + "&Attributes.entry.2.key=FilterPolicyScope&Attributes.entry.2.value=MessageBody",
                        i == 0 ? queue : queue + "-" + i));
        String items = join(1250, ",", i -> "{'sku':'item-%04d','quantity':2,'price':19.99}".formatted(i));
        Request publish = sns("Publish", topic + "&Message=" + json("{'items':[%s],'order':{'customer':'c0'}}", items));
        return List.of(() -> {
            c.time("Publish, 60 kB to body filters", publish);
            consume(url, 1);
        });
    }

    /** Creates the neighbors, and returns the ARN of the topic {@code events}, which has the subscriptions. */
    String createTopics(String queueArn) {
        c.repeat(c.size(), i -> createTopic("topic-" + i));
        String arn = createTopic("events");
        c.repeat(
                c.size(),
                i -> subscribe("TopicArn=" + arn + filter("{'customer':['c" + i + "']}"), queueArn + "-" + i));
        return arn;
    }

    String createTopic(String name) {
        return c.call(sns("CreateTopic", "Name=" + name)).value("TopicArn");
    }

    private String subscribe(String parameters, String queueArn) {
        return c.call(sns("Subscribe", parameters + "&Protocol=sqs&Endpoint=" + queueArn))
                .value("SubscriptionArn");
    }

    /** Checks that the messages have arrived, deletes them, and returns the first one's body. */
    private Response consume(String url, int count) {
        Response received =
                c.call(SqsOperations.on(url, "ReceiveMessage", "'WaitTimeSeconds':1,'MaxNumberOfMessages':" + count));
        for (String handle : received.values("ReceiptHandle", count)) {
            c.call(SqsOperations.on(url, "DeleteMessage", "'ReceiptHandle':'" + handle + "'"));
        }
        return body(received);
    }

    private static Response body(Response received) {
        return new Response(200, received.json().requiredAt("/Messages/0/Body").asString());
    }

    private static String filter(String policy) {
        return "&Attributes.entry.1.key=FilterPolicy&Attributes.entry.1.value=" + json(policy);
    }

    private Response time(String action, String parameters) {
        return c.time(action, sns(action, parameters));
    }

    /** @param parameters a form that is not encoded yet */
    private static Request sns(String action, String parameters) {
        Map<String, String> pairs = new HashMap<>();
        Stream.of(parameters.split("&"))
                .filter(pair -> !pair.isEmpty())
                .map(pair -> pair.split("=", 2))
                .forEach(pair -> pairs.put(pair[0], pair[1]));
        return SnsTopic.request(action, pairs);
    }
}
