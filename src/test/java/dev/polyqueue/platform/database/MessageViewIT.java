package dev.polyqueue.platform.database;

import static java.time.temporal.ChronoUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import com.aliyun.mns.client.CloudQueue;
import com.oracle.bmc.queue.QueueClient;
import com.oracle.bmc.queue.model.GetMessage;
import dev.polyqueue.admin.testtools.CreatedAccount;
import dev.polyqueue.api.oci.conformance.Clients;
import dev.polyqueue.api.oci.conformance.FifoQueue;
import dev.polyqueue.api.oci.conformance.TestQueue;
import dev.polyqueue.testing.Snippet;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;

/** The view {@code message}, and the queries on it in the troubleshooting guide. */
class MessageViewIT {

    private static final String GUIDE = "docs/operations/troubleshooting.md";

    private final CreatedAccount account = CreatedAccount.with("""
            sqs:
              queues:
                - name: orders
                  VisibilityTimeout: 600
                  MessageRetentionPeriod: 3600
                  deadLetterQueue: {name: dead, maxReceiveCount: 3}
                - {name: dead}
                - {name: steps.fifo, FifoQueue: true, ContentBasedDeduplication: true, VisibilityTimeout: 600}
                - {name: later.fifo, FifoQueue: true, ContentBasedDeduplication: true, DelaySeconds: 600}
            oci:
              compartmentId: shop
              queues:
                - displayName: jobs
                  visibilityInSeconds: 600
                  deadLetterQueueDeliveryCount: 1
                  capabilities: [{type: CONSUMER_GROUPS, isPrimaryConsumerGroupEnabled: true}]
                  consumerGroups: [{displayName: audit}]
            mns:
              queues:
                - {name: mails, VisibilityTimeout: 600}
                - {name: brief, VisibilityTimeout: 1, DlqPolicy: {DeadLetterTargetQueue: failed, MaxReceiveCount: 1}}
                - {name: failed, QueueType: fifo}
            """);

    private final JdbcTemplate database = TestServer.shared().database().jdbc();
    private final SqsClient sqs = account.tools.sqs;
    private final String orders = account.url("orders");
    private final QueueClient oci = Clients.data(
            TestServer.shared().url(),
            Clients.caller(account.view.path("tenancyId").stringValue()));
    private final TestQueue jobs = new TestQueue(oci, account.ocid("jobs"));

    @AfterEach
    void deleteAccount() {
        account.tools.request("DELETE", "accounts/" + account.tools.number, "");
        account.close();
        oci.close();
    }

    @Test
    void sqsMessagesAreShownInEachState() {
        account.tools.send(orders, "taken");
        assertThat(account.tools.receive(orders)).hasSize(1);
        account.tools.send(orders, "Grüße 🎉 \\");
        sqs.sendMessage(send -> send.queueUrl(orders).messageBody("later").delaySeconds(600));

        expect(
                "provider, queue, consumer_group, state, receive_count, body",
                "AWS orders primary in_flight 1 taken",
                "AWS orders primary visible 0 Grüße 🎉 \\",
                "AWS orders primary delayed 0 later");
    }

    @Test
    void fifoMessagesAreShownWithTheirGroupsAndOrder() {
        String steps = account.url("steps.fifo");
        sendToGroup(steps, "a", "first");
        assertThat(account.tools.receive(steps)).hasSize(1);
        sendToGroup(steps, "a", "second");
        sendToGroup(account.url("later.fifo"), "b", "later");

        expect(
                "queue, message_group, rank() OVER (PARTITION BY queue ORDER BY sequence), state, body",
                "steps.fifo a 1 in_flight first",
                "steps.fifo a 2 visible second",
                "later.fifo b 1 delayed later");
    }

    @Test
    void eachOciConsumerGroupShowsTheSharedBody() {
        jobs.putTo("eu", "shared");
        jobs.one();

        expect(
                "provider, queue, consumer_group, channel, state, body_bytes, body",
                "OCI jobs primary eu in_flight 6 shared",
                "OCI jobs audit eu visible 6 shared");
    }

    @Test
    void ociFifoMessagesAreShownWithTheirChannelsAndOrder() {
        FifoQueue fifo = FifoQueue.create(
                TestServer.shared(),
                account.tools.number,
                "'visibilityInSeconds':600,'deadLetterQueueDeliveryCount':1");
        fifo.put("eu", "dead", "taken", "waiting");
        fifo.hide(fifo.get(1).get(0), 0).ok();
        assertThat(fifo.get(1)).hasSize(1);

        expect(
                "provider, channel, message_group, rank() OVER (ORDER BY sequence), dead_letter_source, state, body",
                "OCI eu eu 1 primary visible dead",
                "OCI eu eu 2 null in_flight taken",
                "OCI eu eu 3 null visible waiting");
    }

    @Test
    void mnsMessagesAreShownInEachState() throws Exception {
        sendToMns("mails", "taken", 0);
        popFromMns("mails");
        sendToMns("mails", "waiting", 0);
        sendToMns("mails", "later", 600);

        expect(
                "provider, queue, state, receive_count, body",
                "ALIBABA mails in_flight 1 taken",
                "ALIBABA mails visible 0 waiting",
                "ALIBABA mails delayed 0 later");
    }

    @Test
    void deadLettersNameTheirSource() throws Exception {
        account.tools.send(orders, "sqs");
        receiveAndRelease(3);
        assertThat(account.tools.receive(orders)).isEmpty();
        jobs.put("oci");
        GetMessage job = jobs.one();
        jobs.update(job.getReceipt(), 0);
        assertThat(jobs.get()).isEmpty();
        sendToMns("brief", "mns", 0);
        popFromMns("brief");

        expect(
                "queue, consumer_group, dead_letter_source, state, receive_count, body",
                "dead primary orders visible 3 sqs",
                "jobs primary-dlq primary visible 1 oci",
                "jobs audit null visible 0 oci",
                "failed primary brief visible 0 mns");
    }

    @Test
    void timesAreTimestamps() {
        account.tools.send(orders, "timed");
        Map<MessageSystemAttributeName, String> attributes = sqs.receiveMessage(
                        receive -> receive.queueUrl(orders).messageSystemAttributeNames(MessageSystemAttributeName.ALL))
                .messages()
                .get(0)
                .attributes();
        Instant sent = Instant.ofEpochMilli(Long.parseLong(attributes.get(MessageSystemAttributeName.SENT_TIMESTAMP)));
        Instant received = Instant.ofEpochMilli(
                Long.parseLong(attributes.get(MessageSystemAttributeName.APPROXIMATE_FIRST_RECEIVE_TIMESTAMP)));

        assertThat(sent).isCloseTo(Instant.now(), within(60, SECONDS));
        assertThat(database.queryForMap("SELECT * FROM message WHERE account = ?", account.tools.number))
                .containsEntry("sent_at", Timestamp.from(sent))
                .containsEntry("first_received_at", Timestamp.from(received))
                .containsEntry("visible_at", Timestamp.from(received.plusSeconds(600)))
                .containsEntry("expires_at", Timestamp.from(sent.plusSeconds(3600)));
    }

    @Test
    void statesFollowTheDatabaseClock() {
        sqs.sendMessage(send -> send.queueUrl(orders).messageBody("later").delaySeconds(600));
        account.tools.post("clock/advance", "{\"by\":\"11m\"}");
        expect("state", "delayed");

        // No test can move the database's clock, so the message is made older instead.
        long queueId = Objects.requireNonNull(database.queryForObject(
                "SELECT queue_id FROM message WHERE account = ?", Long.class, account.tools.number));
        database.update("UPDATE delivery SET sent_at = sent_at - 3600000 WHERE queue_id = ?", queueId);
        expect("state", "expired");
    }

    @Test
    void aBodyWithAZeroByteIsEscaped() {
        jobs.put("a\0b");

        expect("body", "a\\000b", "a\\000b");
    }

    @Test
    void purgesDeletedQueuesAndFillerAreLeftOut() {
        account.tools.send(orders, "purged");
        account.tools.send(account.url("dead"), "kept");
        sendToGroup(account.url("steps.fifo"), "a", "deleted");
        expect("body", "purged", "kept", "deleted");

        sqs.purgeQueue(purge -> purge.queueUrl(orders));
        sqs.deleteQueue(delete -> delete.queueUrl(account.url("steps.fifo")));
        expect("body", "kept");

        assertThat(database.queryForList("SELECT id FROM delivery WHERE queue_id <= 0"))
                .isNotEmpty();
        assertThat(database.queryForList("SELECT id FROM message WHERE queue_id <= 0"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO message (account) VALUES (?)",
                "UPDATE message SET receive_count = 7 WHERE account = ?",
                "DELETE FROM message WHERE account = ?"
            })
    void nothingCanBeChanged(String statement) {
        account.tools.send(orders, "kept");

        assertThatThrownBy(() -> database.update(statement, account.tools.number))
                .isInstanceOf(DataAccessException.class)
                .rootCause()
                .hasMessageFindingMatch("cannot (insert into|update|delete from) view");
        expect("receive_count, body", "0 kept");
    }

    @Test
    void theViewAndItsColumnsAreDescribedInTheDatabaseAndTheGuide() throws IOException {
        assertThat(database.queryForObject("SELECT obj_description('message'::regclass, 'pg_class')", String.class))
                .isNotBlank();
        String guide = Files.readString(Path.of(GUIDE));
        assertThat(database.queryForList("""
                        SELECT attname, col_description(attrelid, attnum) AS comment FROM pg_attribute
                        WHERE attrelid = 'message'::regclass
                        """)).isNotEmpty().allSatisfy(column -> {
            assertThat(column.get("comment")).as("%s", column).isNotNull();
            assertThat(guide).contains("`" + column.get("attname") + "`");
        });
    }

    @Test
    void theGuidesQueriesAnswerTheirQuestions() {
        account.tools.send(orders, "{\"order\": \"A-1041\"}");
        receiveAndRelease(2);
        assertThat(account.tools.receive(orders)).hasSize(1);
        account.tools.send(orders, "{\"order\": \"A-1042\"}");
        account.tools.send(orders, "{\"order\": \"A-1043\"}");
        expect("state", "in_flight", "visible", "visible");
        List<String> queries = Snippet.of(GUIDE).stream()
                .map(Snippet::code)
                .filter(code -> code.contains("FROM message"))
                .map(code -> code.replace("000000000000", account.tools.number))
                .toList();

        assertThat(queries).hasSize(3);
        assertThat(ofThisAccount(queries.get(0), "queue", "visible", "in_flight", "delayed"))
                .containsExactly("orders 2 1 0");
        assertThat(ofThisAccount(queries.get(1), "receive_count", "body")).containsExactly("3 {\"order\": \"A-1041\"}");
        assertThat(ofThisAccount(queries.get(2), "state", "body")).containsExactly("visible {\"order\": \"A-1042\"}");
    }

    /** Other tests have messages on the same server. */
    private List<String> ofThisAccount(String query, String... columns) {
        return database.queryForList(query).stream()
                .filter(row -> row.getOrDefault("account", account.tools.number).equals(account.tools.number))
                .map(row -> words(Stream.of(columns).map(row::get).toList()))
                .toList();
    }

    /** Waits, because the server's clock may be a moment ahead of the database's, and dead letters take their time. */
    private void expect(String columns, String... rows) {
        await().untilAsserted(() -> assertThat(database.queryForList(
                        "SELECT " + columns + " FROM message WHERE account = ?", account.tools.number))
                .map(row -> words(row.values()))
                .containsExactlyInAnyOrder(rows));
    }

    private static String words(Collection<?> values) {
        return values.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }

    private void receiveAndRelease(int times) {
        for (int i = 0; i < times; i++) {
            Message message = account.tools.receive(orders).get(0);
            sqs.changeMessageVisibility(change -> change.queueUrl(orders)
                    .receiptHandle(message.receiptHandle())
                    .visibilityTimeout(0));
        }
    }

    private void sendToGroup(String queue, String group, String body) {
        sqs.sendMessage(send -> send.queueUrl(queue).messageGroupId(group).messageBody(body));
    }

    private void popFromMns(String name) throws Exception {
        assertThat(account.mns.getQueueRef(name).popMessage()).isNotNull();
    }

    private void sendToMns(String name, String body, int delaySeconds) {
        CloudQueue queue = account.mns.getQueueRef(name);
        queue.putMessage(dev.polyqueue.api.mns.conformance.TestQueue.raw(
                body, message -> message.setDelaySeconds(delaySeconds)));
    }
}
