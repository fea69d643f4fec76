package dev.polyqueue.resilience;

import static dev.polyqueue.resilience.RawCalls.MAPPINGS;
import static dev.polyqueue.resilience.RawCalls.element;
import static dev.polyqueue.resilience.RawCalls.ok;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.polyqueue.admin.testtools.CreatedAccount;
import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.api.oci.conformance.RawOci;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.ServerPair;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.UsesServerPair;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToIntFunction;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.test.util.AopTestUtils;
import software.amazon.awssdk.services.sns.model.InvalidParameterException;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueNameExistsException;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.SqsException;

/**
 * One server has just made a change of which the other has heard nothing. That other server must not refuse or drop
 * anything because of its cache. Most tests first get the refusal that is right before the change.
 */
@Slow
@UsesServerPair
class OutdatedCacheIT {

    private static final AtomicLong ACCOUNTS = new AtomicLong(137_000_000_000L);
    private static final Map<String, String> SMALL = Map.of("MaximumMessageSize", "1024");
    private static final Map<String, String> LARGE = Map.of("MaximumMessageSize", "4096");
    private static final String BODY = "x".repeat(2_000);

    private final String account = Long.toString(ACCOUNTS.incrementAndGet());
    private final Sns changer = Sns.on(ServerPair.first(), account);
    private final Sns outdated = Sns.on(ServerPair.second(), account);
    private final RawCalls rawChanger = new RawCalls(ServerPair.first().url());
    private final RawCalls rawOutdated = new RawCalls(ServerPair.second().url());

    @AfterEach
    void deleteAccount() {
        ok(rawChanger.request("/_polyqueue/accounts/" + account).DELETE());
    }

    /** Stops the second server's jobs, and holds the lock that its handling of notifications needs. */
    static void unannounced(Runnable requests) {
        Object refreshLock =
                AopTestUtils.getUltimateTargetObject(ServerPair.second().bean(QueueService.class));
        ServerPair.second().withoutJobs(() -> {
            synchronized (refreshLock) {
                requests.run();
            }
        });
    }

    /** A template's subscription needs the queue's policy, as every subscription does on a server with keys. */
    @Test
    void aPublishObeysAQueuePolicyThatWasJustSet() {
        declare("""
                Resources:
                  Orders: {Type: 'AWS::SQS::Queue', Properties: {QueueName: orders}}
                  Events: {Type: 'AWS::SNS::Topic', Properties: {TopicName: events}}
                  Subscription:
                    Type: AWS::SNS::Subscription
                    Properties:
                      {Protocol: sqs, TopicArn: !Ref Events, Endpoint: !GetAtt Orders.Arn, RawMessageDelivery: true}""");
        String queue = "&QueueUrl=" + changer.url("orders");
        String publish = "Publish&TopicArn=arn:aws:sns:us-east-1:" + account + ":events&Message=";

        unannounced(() -> {
            ok(rawOutdated.sns(publish + "dropped"));
            ok(rawChanger.sqs("SetQueueAttributes" + queue + "&Attribute.1.Name=Policy&Attribute.1.Value=" + """
                    {"Statement": {"Effect": "Allow", "Principal": {"Service": "sns.amazonaws.com"},
                     "Action": "sqs:SendMessage", "Resource": "*"}}"""));
            ok(rawOutdated.sns(publish + "allowed"));
        });

        assertThat(ok(rawChanger.sqs("ReceiveMessage&MaxNumberOfMessages=10&WaitTimeSeconds=1" + queue)))
                .containsOnlyOnce("<Body>")
                .contains("<Body>allowed<");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPublishReachesAQueueOrDeadLetterQueueThatHasJustBeenEnlarged(boolean asDeadLetter) {
        String topic = changer.topic();
        String queue = changer.queue(SMALL);
        String enlarged = asDeadLetter ? changer.queue(SMALL) : queue;
        changer.subscribe(
                topic,
                "sqs",
                queue,
                asDeadLetter ? Sns.redrivingTo(enlarged, true) : Map.of("RawMessageDelivery", "true"));
        String other = changer.rawQueue(topic, Map.of());

        unannounced(() -> {
            outdated.client.publish(request -> request.topicArn(topic).message(BODY + 1));
            set(enlarged, LARGE);
            outdated.client.publish(request -> request.topicArn(topic).message(BODY + 2));
        });

        assertThat(receive(enlarged)).map(Message::body).containsExactly(BODY + 2);
        assertThat(receive(other)).map(Message::body).containsExactlyInAnyOrder(BODY + 1, BODY + 2);
    }

    @Test
    void aPublishNeedsNoIdOnceItsTopicIsRecreatedWithContentBasedDeduplication() {
        String topic = changer.topic("orders.fifo", Map.of("FifoTopic", "true"));
        Runnable publish = () -> outdated.client.publish(
                request -> request.topicArn(topic).message("a").messageGroupId("g"));

        unannounced(() -> {
            assertThatThrownBy(publish::run).isInstanceOf(InvalidParameterException.class);
            changer.client.deleteTopic(request -> request.topicArn(topic));
            changer.topic("orders.fifo", Map.of("FifoTopic", "true", "ContentBasedDeduplication", "true"));
            publish.run();
        });
    }

    @Test
    void aPushThatGivesUpUsesADeadLetterQueueThatWasSetMeanwhile() throws IOException {
        String topic = changer.topic();
        String deadLetters = changer.queue();
        CompletableFuture<String> token = new CompletableFuture<>();
        CompletableFuture<String> subscription = new CompletableFuture<>();

        try (Endpoint endpoint = Endpoint.answering(body -> {
            if (token.complete(StringUtils.substringBetween(body.replace(" ", ""), "\"Token\":\"", "\""))) {
                return 200;
            }
            changer.setOnSubscription(
                    subscription.join(),
                    "RedrivePolicy",
                    Sns.redrivingTo(deadLetters, false).get("RedrivePolicy"));
            return 404;
        })) {
            subscription.complete(changer.subscribe(topic, "http", endpoint.url(), Map.of()));
            String received = Background.result("the confirmation", token);
            changer.client.confirmSubscription(
                    request -> request.topicArn(topic).token(received));
            outdated.client.publish(request -> request.topicArn(topic).message("kept"));

            assertThat(await().until(() -> receive(deadLetters), messages -> !messages.isEmpty()))
                    .singleElement()
                    .matches(message -> message.body().contains("kept"));
        }
    }

    @Test
    void sqsAcceptsWhatAQueueHasJustBegunToAllow() {
        String single = changer.queue(SMALL);
        String batch = changer.queue(SMALL);
        String recreated = changer.queue(SMALL);
        Runnable send = () -> outdated.sqs.sendMessage(
                request -> request.queueUrl(outdated.url(single)).messageBody(BODY));
        Runnable create = () -> outdated.sqs.createQueue(
                request -> request.queueName(Sns.nameOf(recreated)).attributesWithStrings(LARGE));

        unannounced(() -> {
            assertThatThrownBy(send::run).isInstanceOf(SqsException.class).hasMessageContaining("1024");
            set(single, LARGE);
            send.run();

            assertThat(sendBatch(batch)).isZero();
            set(batch, LARGE);
            assertThat(sendBatch(batch)).isOne();

            assertThatThrownBy(create::run).isInstanceOf(QueueNameExistsException.class);
            set(recreated, LARGE);
            create.run();
        });

        assertThat(receive(single)).hasSize(1);
        assertThat(receive(batch)).hasSize(1);
    }

    @Test
    void theConsoleSendsWhatAQueueHasJustBegunToAllow() {
        String queue = changer.queue(SMALL);
        HttpRequest.Builder send = rawOutdated.post(
                "/_polyqueue/queues/%s/messages?api=SQS&account=%s&region=%s"
                        .formatted(Sns.nameOf(queue), account, Sns.REGION),
                "{\"body\": \"" + BODY + "\"}");

        unannounced(() -> {
            assertThat(Http.send(send).body()).contains("1024");
            set(queue, LARGE);
            ok(send);
        });
    }

    private int sendBatch(String queue) {
        return outdated.sqs
                .sendMessageBatch(request -> request.queueUrl(outdated.url(queue))
                        .entries(SendMessageBatchRequestEntry.builder()
                                .id("a")
                                .messageBody(BODY)
                                .build()))
                .successful()
                .size();
    }

    @Test
    void sqsDeletesAMessageThatWasSentAfterAPurge() {
        String queue = changer.queue();
        String url = changer.url(queue);

        unannounced(() -> {
            outdated.sqs.sendMessage(request -> request.queueUrl(url).messageBody("purged"));
            changer.sqs.purgeQueue(request -> request.queueUrl(url));
            changer.sqs.sendMessage(request -> request.queueUrl(url).messageBody("deleted"));
            String handle = receive(queue).getFirst().receiptHandle();
            outdated.sqs.deleteMessage(request -> request.queueUrl(url).receiptHandle(handle));
        });

        String inFlight = "ApproximateNumberOfMessagesNotVisible";
        assertThat(changer.sqs
                        .getQueueAttributes(request -> request.queueUrl(url).attributeNamesWithStrings(inFlight))
                        .attributesAsStrings())
                .containsEntry(inFlight, "0");
    }

    @Test
    void mnsAcceptsWhatAQueueOrTopicHasJustBegunToAllow() {
        String size = "<%1$s><MaximumMessageSize>%2$d</MaximumMessageSize></%1$s>";

        unannounced(() -> Map.of("Queue", "/queues/enlarged", "Topic", "/topics/enlarged")
                .forEach((kind, path) -> {
                    ok(rawChanger.mns(path).PUT(BodyPublishers.ofString(size.formatted(kind, 1024))));
                    assertThat(Http.send(mnsSend(rawOutdated, path, BODY)).statusCode())
                            .isEqualTo(400);
                    ok(rawChanger
                            .mns(path + "?metaoverride=true")
                            .PUT(BodyPublishers.ofString(size.formatted(kind, 4096))));
                    ok(mnsSend(rawOutdated, path, BODY));
                }));
    }

    @Test
    void mnsDeletesAMessageOfARecreatedQueueOnce() {
        String queue = "/queues/recreated";

        unannounced(() -> {
            ok(rawChanger.mnsPut(queue));
            ok(mnsSend(rawOutdated, queue, "old"));
            ok(rawChanger.mns(queue).DELETE());
            ok(rawChanger.mnsPut(queue));
            ok(mnsSend(rawChanger, queue, "new"));
            String handle = element(rawChanger.mns(queue + "/messages"), "ReceiptHandle");
            HttpRequest.Builder delete =
                    rawOutdated.mns(queue + "/messages?ReceiptHandle=" + handle).DELETE();

            ok(delete);
            assertThat(Http.send(delete).body()).contains("MessageNotExist");
        });
    }

    private static HttpRequest.Builder mnsSend(RawCalls server, String path, String body) {
        return server.mns(path + "/messages")
                .POST(BodyPublishers.ofString("<Message><MessageBody>" + body + "</MessageBody></Message>"));
    }

    @Test
    void ociFindsANewConsumerGroupAndDeletesAMessageThatWasPutAfterAPurge() {
        RawOci first = new RawOci(rawChanger.url());
        RawOci second = new RawOci(rawOutdated.url());
        String id = rawChanger.createInOci("/queues", """
                {"displayName": "outdated", "compartmentId": "c", "capabilities": [{"type": "CONSUMER_GROUPS"}]}""");
        String queue = "/queues/" + id;
        String put = "{\"messages\": [{\"content\": \"a\"}]}";

        unannounced(() -> {
            second.post(queue + "/messages", put).ok();
            first.post(queue + "/actions/purge", "{\"purgeType\": \"BOTH\"}").accepted();
            first.post(queue + "/messages", put).ok();
            String receipt = first.get(queue + "/messages?timeoutInSeconds=1")
                    .at("/messages/0/receipt")
                    .asString();
            assertThat(second.delete(queue + "/messages/" + receipt).status()).isEqualTo(204);
            second.delete(queue + "/messages/" + receipt).refused(404, "NotAuthorizedOrNotFound");

            String newGroup = "{\"displayName\": \"%s\", \"queueId\": \"" + id + "\"}";
            String counted = rawChanger.createInOci("/consumerGroups", newGroup.formatted("counted"));
            second.get(queue + "/stats?consumerGroupId=" + counted).ok();
            String read = rawChanger.createInOci("/consumerGroups", newGroup.formatted("read"));
            second.get(queue + "/messages?timeoutInSeconds=0&consumerGroupId=" + read)
                    .ok();
            second.get(queue + "/stats?consumerGroupId=" + read + "x").refused(404, "NotAuthorizedOrNotFound");
        });
    }

    @Test
    void aDelayedCallFindsANewConsumerGroup() {
        RawOci second = new RawOci(rawOutdated.url());
        String id = rawChanger.createInOci("/queues", """
                {"displayName": "delayed", "compartmentId": "c", "capabilities": [{"type": "CONSUMER_GROUPS"}]}""");
        String get = "/queues/" + id + "/messages?timeoutInSeconds=0";

        unannounced(() -> {
            second.get(get).ok();
            withFault("{'action': 'GetMessages', 'queue': 'delayed', 'delay': '10ms'}", () -> {
                String group = rawChanger.createInOci(
                        "/consumerGroups", "{\"displayName\": \"new\", \"queueId\": \"" + id + "\"}");
                second.get(get + "&consumerGroupId=" + group).ok();
                second.get(get + "&consumerGroupId=" + group + "x").refused(404, "NotAuthorizedOrNotFound");
            });
        });
    }

    @Test
    void aDelayedMnsSendIsAcceptedByAQueueThatHasJustBeenEnlarged() {
        String queue = "/queues/delayed";
        String size = "<Queue><MaximumMessageSize>%d</MaximumMessageSize></Queue>";

        unannounced(() -> {
            ok(rawChanger.mns(queue).PUT(BodyPublishers.ofString(size.formatted(1024))));
            ok(mnsSend(rawOutdated, queue, "small"));
            withFault("{'action': 'SendMessage', 'queue': 'delayed', 'delay': '10ms'}", () -> {
                ok(rawChanger.mns(queue + "?metaoverride=true").PUT(BodyPublishers.ofString(size.formatted(4096))));
                ok(mnsSend(rawOutdated, queue, BODY));
            });
        });
    }

    @Test
    void aRepeatedCallKeepsItsOneTimeFault() {
        String queue = "/queues/dropped";
        String size = "<Queue><MaximumMessageSize>%d</MaximumMessageSize></Queue>";

        unannounced(() -> {
            ok(rawChanger.mns(queue).PUT(BodyPublishers.ofString(size.formatted(1024))));
            ok(mnsSend(rawOutdated, queue, "small"));
            withFault("{'action': 'SendMessage', 'queue': 'dropped', 'drop': 'after-commit', 'times': 1}", () -> {
                ok(rawChanger.mns(queue + "?metaoverride=true").PUT(BodyPublishers.ofString(size.formatted(4096))));
                assertThatThrownBy(() -> Http.send(mnsSend(rawOutdated, queue, BODY)))
                        .hasCauseInstanceOf(IOException.class);
            });
        });

        assertThat(ok(rawChanger.mns(queue + "/messages?peekonly=true&numOfMessages=16")))
                .containsOnlyOnce(BODY);
    }

    /** Adds a fault for the default accounts to the second server, which must hit one of the requests. */
    private void withFault(String fault, Runnable requests) {
        String added = ok(rawOutdated.post("/_polyqueue/faults", fault.replace('\'', '"')));
        String id = StringUtils.substringBetween(added, "\"id\":\"", "\"");
        try {
            requests.run();
            assertThat(ok(rawOutdated.request("/_polyqueue/faults")))
                    .contains(id)
                    .doesNotContain("\"hits\":0");
        } finally {
            ok(rawOutdated.request("/_polyqueue/faults/" + id).DELETE());
        }
    }

    @Test
    void mnsPeeksAtAMessageOfARecreatedQueue() {
        String queue = "/queues/peeked";
        HttpRequest.Builder peek = rawOutdated.mns(queue + "/messages?peekonly=true");

        unannounced(() -> {
            ok(rawChanger.mnsPut(queue));
            assertThat(Http.send(peek).body()).contains("MessageNotExist");
            ok(rawChanger.mns(queue).DELETE());
            ok(rawChanger.mnsPut(queue));
            ok(mnsSend(rawChanger, queue, "new"));
            assertThat(element(peek, "MessageBody")).isEqualTo("new");
        });
    }

    @Test
    void lambdaFindsAFunctionThatWasJustDeclared() {
        HttpRequest.Builder get = lambda(rawOutdated.request("/2015-03-31/functions/fresh"));

        unannounced(() -> {
            assertThat(Http.send(get).statusCode()).isEqualTo(404);
            declare("lambda: {functions: [{name: fresh, endpoint: '" + rawChanger.url() + "/never-invoked'}]}");
            ok(get);
        });
    }

    @Test
    void aTriggerDeletesNothingByAFilterThatHasJustBeenChanged() throws IOException {
        Set<String> events = ConcurrentHashMap.newKeySet();
        String filter = "\"FilterCriteria\": {\"Filters\": [{\"Pattern\": \"{\\\"body\\\": [\\\"%s\\\"]}\"}]}";
        String queue = "&QueueUrl=" + changer.url("filtered");

        try (Endpoint endpoint = Endpoint.answering(event -> {
            events.add(event);
            return 200;
        })) {
            declare("sqs: {queues: [{name: filtered}]}\nlambda: {functions: [{name: f, endpoint: '%s'}]}"
                    .formatted(endpoint.url()));
            String mapping = StringUtils.substringBetween(
                    ok(lambda(rawOutdated.post(MAPPINGS, """
                            {"FunctionName": "f", "EventSourceArn": "arn:aws:sqs:us-east-1:%s:filtered", %s}""".formatted(account, filter.formatted("before"))))),
                    "\"UUID\":\"",
                    "\"");

            unannounced(() -> {
                ok(lambda(rawChanger.post(MAPPINGS + "/" + mapping, ""))
                        .PUT(BodyPublishers.ofString("{" + filter.formatted("after") + "}")));
                for (String body : List.of("after", "after", "after", "before")) {
                    ok(rawOutdated.sqs("SendMessage&MessageBody=" + body + queue));
                }
            });

            await().until(() -> ok(rawChanger.sqs("GetQueueAttributes&AttributeName.1=All" + queue))
                            .split("ApproximateNumberOfMessages\\w*</Name><Value>0<", -1)
                            .length
                    == 4);
            assertThat(StringUtils.countMatches(String.join("", events), "\"body\":\"after\""))
                    .isEqualTo(3);
        }
    }

    private HttpRequest.Builder lambda(HttpRequest.Builder request) {
        return request.header(
                "Authorization",
                "AWS4-HMAC-SHA256 Credential=" + account
                        + "/20250101/us-east-1/lambda/aws4_request, SignedHeaders=host, Signature=0");
    }

    private void declare(String file) {
        ok(rawChanger
                .post("/_polyqueue/accounts/" + account, "")
                .PUT(BodyPublishers.ofString(CreatedAccount.body(file))));
    }

    private void set(String queue, Map<String, String> attributes) {
        changer.sqs.setQueueAttributes(
                request -> request.queueUrl(changer.url(queue)).attributesWithStrings(attributes));
    }

    /** Waits briefly, because the clocks of two servers may differ by milliseconds. */
    private List<Message> receive(String queue) {
        return changer.sqs
                .receiveMessage(request -> request.queueUrl(changer.url(queue))
                        .maxNumberOfMessages(10)
                        .waitTimeSeconds(1))
                .messages();
    }

    /** A subscriber or a function, whose status depends on the request's body. */
    private record Endpoint(HttpServer server) implements AutoCloseable {

        static Endpoint answering(ToIntFunction<String> status) throws IOException {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/", exchange -> {
                try (exchange) {
                    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
                    exchange.sendResponseHeaders(status.applyAsInt(body), 2);
                    exchange.getResponseBody().write("{}".getBytes(UTF_8));
                }
            });
            server.start();
            return new Endpoint(server);
        }

        String url() {
            return "http://localhost:" + server.getAddress().getPort();
        }

        @Override
        public void close() {
            server.stop(0);
        }
    }
}
