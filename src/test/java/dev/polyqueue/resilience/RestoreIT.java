package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.aliyun.mns.common.ServiceHandlingRequiredException;
import com.aliyun.mns.model.Message;
import com.aliyun.mns.model.QueueMeta;
import com.oracle.bmc.queue.model.GetMessage;
import com.oracle.bmc.queue.model.PurgeQueueDetails;
import com.oracle.bmc.queue.requests.PurgeQueueRequest;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.mns.conformance.TestQueue;
import dev.polyqueue.api.mns.conformance.TestTopic;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.PostgresChoice;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.lambda.LambdaClient;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.ReceiptHandleIsInvalidException;
import software.amazon.awssdk.services.sqs.model.SqsException;

/** An operator restores a backup while the server and its consumers keep running. */
@Slow
class RestoreIT {

    private static final FunctionEndpoint FUNCTION = new FunctionEndpoint();
    private static Node node;
    private static TestDatabase database;
    private static SnsClient sns;

    private final List<CompletableFuture<?>> consumers = new ArrayList<>();
    private volatile boolean ended;

    /** A queue of any API, with the bodies that its consumer has received. */
    private record Subject(
            String name,
            Consumer<String> send,
            IntFunction<List<String>> receive,
            Runnable purge,
            Set<String> received) {

        Subject(String name, Consumer<String> send, IntFunction<List<String>> receive, Runnable purge) {
            this(name, send, receive, purge, ConcurrentHashMap.newKeySet());
        }
    }

    @BeforeAll
    static void start() {
        assumeFalse(PostgresChoice.isCitus(), "On Citus, the servers must be stopped for a restore");
        database = TestPostgres.newDatabase();
        node = Node.start(database, "polyqueue.lambda.endpoint=" + FUNCTION.baseUrl());
        sns = Clients.sns(node.server().url());
    }

    @AfterAll
    static void stop() {
        if (node != null) {
            sns.close();
            node.close();
        }
        FUNCTION.close();
    }

    @AfterEach
    void stopConsumers() {
        ended = true;
        consumers.forEach(consumer -> Background.result("the end of a consumer", consumer));
    }

    @Test
    void afterAPurgeIsUndoneConsumersGetTheRestoredMessagesAndNewOnes() {
        List<Subject> subjects = List.of(
                sqs(node.createQueue(SqsQueue.STANDARD)),
                sqs(node.createQueue(SqsQueue.FIFO)),
                oci(),
                mns(node.mns().queue()),
                snsTopic(node.createQueue(SqsQueue.STANDARD)),
                mnsTopic(node.mns().queue()));
        subjects.forEach(subject -> subject.send.accept("restored"));
        backUp();
        subjects.forEach(subject -> subject.purge.run());
        consume(subjects);

        restore();

        awaitReceived(subjects, "restored");
        subjects.forEach(subject -> subject.send.accept("new"));
        awaitReceived(subjects, "restored", "new");
    }

    /** OCI Queue cannot change a queue's retention period. */
    @Test
    void afterAShortRetentionPeriodIsUndoneTheRestoredMessagesAreDelivered() {
        List<SqsQueue> sqs = List.of(
                node.createQueue(SqsQueue.STANDARD),
                node.createQueue(SqsQueue.FIFO),
                node.createQueue(SqsQueue.STANDARD));
        TestQueue mns = node.mns().queue();
        List<Subject> subjects = List.of(sqs(sqs.get(0)), sqs(sqs.get(1)), snsTopic(sqs.get(2)), mns(mns));
        subjects.forEach(subject -> subject.send.accept("restored"));
        node.admin().advanceClock(Duration.ofMinutes(2));
        backUp();
        sqs.forEach(queue -> queue.set(QueueAttributeName.MESSAGE_RETENTION_PERIOD, "60"));
        QueueMeta mistake = mns.sdk().getAttributes();
        mistake.setMessageRetentionPeriod(60L);
        mns.sdk().setAttributes(mistake);
        consume(subjects);

        restore();

        awaitReceived(subjects, "restored");
    }

    @Test
    void aRestoreAlsoRollsBackATestsClock() {
        List<Subject> subjects = List.of(
                sqs(node.createQueue(SqsQueue.STANDARD)), oci(), mns(node.mns().queue()));
        subjects.forEach(subject -> subject.send.accept("restored"));
        backUp();
        node.admin().advanceClock(Duration.ofDays(13));
        consume(subjects);

        restore();

        awaitReceived(subjects, "restored");
    }

    @Test
    void aDeletedQueueComesBackAndANewQueueReusesNothingFromALostOne() {
        SqsQueue deleted = node.createQueue(SqsQueue.STANDARD).send("restored");
        backUp();
        node.sqs().deleteQueue(delete -> delete.queueUrl(deleted.url()));
        SqsQueue lost = node.createQueue(SqsQueue.STANDARD).send("lost");
        lost.purge();
        assertThat(lost.receive()).isEmpty();

        restore();

        SqsQueue created = node.createQueue(SqsQueue.STANDARD).send("new"); // it gets the lost queue's ID
        assertThat(created.receiveOne().body()).isEqualTo("new");
        assertThat(deleted.receiveOne().body()).isEqualTo("restored");
        assertThat(node.sqs().listQueues().queueUrls()).doesNotContain(lost.url());
    }

    /** Servers with the same number would give different messages the same ID. */
    @Test
    void theServerTakesANewNumberAndTheSecretOfTheRestoredDatabase() {
        SqsQueue queue = node.createQueue(SqsQueue.STANDARD).send("first");
        var receivedBefore = queue.receiveOne();
        backUp();
        Sql.run(named(backup()), "UPDATE cluster SET last_server_number = 0, receipt_secret = sha256('other')");

        restore();

        assertThat(Sql.run(database, "SELECT last_server_number FROM cluster")).containsExactly("1");
        assertThatThrownBy(() -> queue.delete(receivedBefore)).isInstanceOf(ReceiptHandleIsInvalidException.class);
        queue.delete(queue.send("second").receiveOne());
    }

    @Test
    void requestsFailUntilARestoreHasFinished() {
        SqsQueue queue = node.createQueue(SqsQueue.STANDARD).send("restored");
        backUp();
        Sql.run(named(backup()), """
                ALTER TABLE queue DROP CONSTRAINT queue_provider_account_region_name_key;
                UPDATE queue SET name = 'not loaded: ' || name
                """);
        queue.receiveOne(); // the backup still has it visible
        CompletableFuture<?> longPoll =
                Background.call(() -> queue.receive(1, 20).get(0).body());
        node.admin().awaitLongPoll();
        // Only a long poll that has found nothing once outlasts a failure. This receive ends after that has happened
        assertThat(queue.receive(1, 0)).isEmpty();

        replaceDatabase();

        await().untilAsserted(() -> assertThat(node.admin().readiness().body()).contains("backup is being restored"));
        assertThatThrownBy(() -> queue.send("too early"))
                .isInstanceOfSatisfying(
                        SqsException.class,
                        error -> assertThat(error.statusCode()).isEqualTo(503));
        Sql.run(database, """
                UPDATE queue SET name = replace(name, 'not loaded: ', '');
                ALTER TABLE queue ADD UNIQUE (provider, account, region, name)
                """);
        assertThat(Background.result("the long poll", longPoll)).isEqualTo("restored");
        awaitReady();
    }

    /** The first reconnect is an ordinary one. The second is to an exact copy, as after a synchronous failover. */
    @Test
    void aReconnectFailsNoLongPollRepeatsNoInvocationAndKeepsTheHistory() {
        SqsQueue polled = node.createQueue(SqsQueue.STANDARD);
        SqsQueue triggering = node.createQueue(SqsQueue.STANDARD);
        CountDownLatch reconnected = new CountDownLatch(1);
        FUNCTION.handling(invocation -> {
            reconnected.await();
            return FunctionEndpoint.Answer.ok("");
        });
        try (LambdaClient lambda = Clients.lambda(node.server().url())) {
            lambda.createEventSourceMapping(
                    create -> create.eventSourceArn(triggering.arn()).functionName("worker"));
        }
        triggering.send("once");
        FUNCTION.awaitInvocations(1);
        var longPoll = Background.call(() -> polled.receive(1, 20));
        await().until(() -> node.admin().metric("polyqueue_receivers_waiting") == 2);

        backUp();
        restore();

        reconnected.countDown();
        polled.send("awaited");
        assertThat(Background.result("the long poll", longPoll)).hasSize(1);
        await().until(() -> triggering.size() == 0);
        assertThat(FUNCTION.bodies()).containsExactly("once");
        assertThat(node.admin().get("/events?queue=" + triggering.name()).toString())
                .contains("sent", "received", "deleted");
    }

    private static Subject sqs(SqsQueue queue) {
        return new Subject(
                queue.name(),
                body -> queue.send(List.of(body), index -> body),
                wait -> queue.receive(10, wait).stream()
                        .map(each -> each.body())
                        .toList(),
                queue::purge);
    }

    private static Subject snsTopic(SqsQueue queue) {
        String topic = sns.createTopic(create -> create.name(queue.name())).topicArn();
        sns.subscribe(subscribe -> subscribe
                .topicArn(topic)
                .protocol("sqs")
                .endpoint(queue.arn())
                .attributes(Map.of("RawMessageDelivery", "true")));
        return new Subject(
                topic,
                body -> sns.publish(publish -> publish.topicArn(topic).message(body)),
                sqs(queue).receive,
                queue::purge);
    }

    private static Subject oci() {
        var queue = node.oci().queue();
        return new Subject(
                queue.id(),
                queue::put,
                wait -> queue.get(get -> get.timeoutInSeconds(wait)).stream()
                        .map(GetMessage::getContent)
                        .toList(),
                () -> node.oci()
                        .done(node.oci()
                                .admin()
                                .purgeQueue(PurgeQueueRequest.builder()
                                        .queueId(queue.id())
                                        .purgeQueueDetails(PurgeQueueDetails.builder()
                                                .purgeType(PurgeQueueDetails.PurgeType.Both)
                                                .build())
                                        .build())
                                .getOpcWorkRequestId()));
    }

    /** Only the console can purge an MNS queue. */
    private static Subject mns(TestQueue queue) {
        return new Subject(
                queue.name(),
                queue::put,
                wait -> pop(queue, wait),
                () -> node.admin().post("/queues/" + queue.name() + "/purge?account=" + Mns.ACCOUNT, ""));
    }

    private static Subject mnsTopic(TestQueue queue) {
        TestTopic topic = TestTopic.create(node.mns()).subscribe(queue);
        return new Subject(topic.name(), topic::publish, mns(queue).receive, mns(queue).purge);
    }

    private static List<String> pop(TestQueue queue, int waitSeconds) {
        try {
            Message message = queue.sdk().popMessage(waitSeconds);
            return message == null ? List.of() : List.of(message.getMessageBodyAsRawString());
        } catch (ServiceHandlingRequiredException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Starts a consumer for each queue, and waits until all have found it empty. */
    private void consume(List<Subject> subjects) {
        subjects.forEach(
                subject -> assertThat(subject.receive.apply(0)).as(subject.name).isEmpty());
        for (Subject subject : subjects) {
            consumers.add(Background.run(() -> await().ignoreExceptions()
                    .forever()
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> ended || subject.received.addAll(subject.receive.apply(1)) && ended)));
        }
    }

    private static void awaitReceived(List<Subject> subjects, String... bodies) {
        await().untilAsserted(() -> assertThat(subjects)
                .allSatisfy(
                        subject -> assertThat(subject.received).as(subject.name).containsOnly(bodies)));
    }

    /** Copies the database. That needs no {@code pg_dump}, but has to end the server's connections. */
    private static void backUp() {
        administer("DROP DATABASE IF EXISTS " + backup());
        administer("ALTER DATABASE " + database.name() + " ALLOW_CONNECTIONS false");
        administer("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '" + database.name() + "'");
        administer("CREATE DATABASE " + backup() + " TEMPLATE " + database.name());
        administer("ALTER DATABASE " + database.name() + " ALLOW_CONNECTIONS true");
        awaitReady();
    }

    private static void restore() {
        replaceDatabase();
        awaitReady();
    }

    private static void replaceDatabase() {
        administer("DROP DATABASE " + database.name() + " WITH (FORCE)");
        administer("ALTER DATABASE " + backup() + " RENAME TO " + database.name());
    }

    /** Also waits until the pool has no dead connection left, which would fail the test's next request. */
    private static void awaitReady() {
        await().until(() -> node.admin().readiness().statusCode() == 200
                && node.admin().metric("hikaricp_connections{pool=\"polyqueue\"}")
                        <= Sql.backends(database, "application_name = 'polyqueue'")
                                .size());
    }

    private static String backup() {
        return database.name() + "_backup";
    }

    private static void administer(String sql) {
        Sql.run(named("postgres"), sql);
    }

    private static TestDatabase named(String name) {
        return new TestDatabase(
                name, database.url().replace("/" + database.name(), "/" + name), database.user(), database.password());
    }
}
