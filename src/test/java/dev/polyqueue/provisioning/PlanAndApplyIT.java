package dev.polyqueue.provisioning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.command.CommandRun;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import dev.polyqueue.testing.Http;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hibernate.SessionFactory;
import org.hibernate.stat.Statistics;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.jdbc.core.JdbcTemplate;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The commands {@code plan} and {@code apply} on one server. */
class PlanAndApplyIT extends RestartFixture {

    private static final String BEFORE = """
            sqs: {queues: [{name: a}, {name: b}]}
            sns: {topics: [{name: t, subscriptions: [{queue: a}]}]}
            """;
    private static final String AFTER = """
            sqs: {queues: [{name: a, DelaySeconds: 5}, {name: b}]}
            sns: {topics: [{name: t, subscriptions: [{queue: a}, {queue: b}]}]}
            """;

    @AutoClose
    private final SqsClient sqs = SdkClients.sqs(server.url(), "x", "us-east-1");

    /** Has the name of the server's file, but lies elsewhere. */
    private Path clientFile(String text) {
        Path directory = folder.resolve("client");
        assertThat(directory.toFile().mkdir() || Files.isDirectory(directory)).isTrue();
        return QueueFileFixture.file(directory, "q.yaml", text);
    }

    private String run(int status, Object... arguments) {
        return CommandRun.of(Map.of("POLYQUEUE_URL", server.url()), null, arguments)
                .expect(status);
    }

    private String plan(int status, String text) {
        return run(status, "plan", clientFile(text), "--detailed-exitcode");
    }

    private String apply(String text) {
        return run(0, "apply", clientFile(text), "--yes");
    }

    private void setDelay(String seconds) {
        sqs.setQueueAttributes(queue -> queue.queueUrl(server.url() + "/000000000000/a")
                .attributes(Map.of(QueueAttributeName.DELAY_SECONDS, seconds)));
    }

    private String records() {
        return server.database()
                .jdbc()
                .queryForList("SELECT * FROM applied_file ORDER BY id")
                .toString();
    }

    @Test
    void aPlanChangesNothingAndSaysWhatApplyThenDoesInEveryApi() {
        for (String text : List.of(FileEditsIT.FULL, FileEditsIT.BARE, FileEditsIT.FULL, "")) {
            Path file = clientFile(NAMED + text);
            String before = state() + records();

            JsonNode plan = JsonMapper.shared().readTree(run(0, "plan", file, "--json"));
            assertThat(state() + records()).isEqualTo(before);
            CommandRun applied = CommandRun.of("apply", file, "--json", "-y", "--url", server.url());
            applied.expect(0);

            JsonNode done = JsonMapper.shared().readTree(applied.out());
            plan.get("steps").forEach(step -> ((ObjectNode) step).remove("loss"));
            assertThat(done).isEqualTo(plan);
            assertThat(plan.get("steps").findValuesAsString("action"))
                    .isNotEmpty()
                    .doesNotContain("keep");
            assertThat(applied.err() + plan).doesNotContain("hunter2");
            assertThat(plan(0, NAMED + text)).endsWith("No changes.\n");
        }
        assertThat(state())
                .contains("name: orders", "name: events", "name: news")
                .doesNotContain("subscriptions");
    }

    @Test
    void whatAFileRenamesIsSaidToStayUnlessItIsGoneOrAnotherFileHasIt() {
        String file = NAMED + """
                sqs: {queues: [{name: q%1$d}, {name: gone%1$d}, {name: shared%1$d}]}
                sns: {topics: [{name: t%1$d}]}
                lambda: {functions: [{name: f%1$d, endpoint: "http://localhost:9"}]}
                mns: {queues: [{name: q%1$d}], topics: [{name: t%1$d}]}
                oci:
                  compartmentId: shop
                  queues:
                    - {displayName: q%1$d}
                    - displayName: orders
                      capabilities: [{type: CONSUMER_GROUPS}]
                      consumerGroups: [{displayName: Billing %1$d}, {displayName: same}]
                """;
        String group = "OCI consumer group Billing 1 in orders";
        start(file.formatted(1));
        run(0, "apply", file("other.yaml", "{name: other, sqs: {queues: [{name: shared1}]}}"), "--yes");
        sqs.deleteQueue(queue -> queue.queueUrl(server.url() + "/000000000000/gone1"));

        String plan = plan(2, file.formatted(2));

        assertThat(plan).contains(group + " is no longer declared, but stays, and keeps getting messages");
        assertThat(plan.lines().filter(line -> line.startsWith("= leave ")))
                .map(line -> line.substring("= leave ".length()))
                .containsExactlyInAnyOrder(
                        group,
                        "SQS queue q1",
                        "SNS topic t1",
                        "Lambda function f1",
                        "MNS queue q1",
                        "MNS topic t1",
                        "OCI queue q1");
        assertThat(start(file.formatted(2))).containsOnlyOnce(group + " is no longer declared");
        assertThat(problems()).isEmpty();
    }

    @Test
    void anOciQueueAndGroupThatWereRenamedByHandAreStillTheDeclaredOnes() {
        String file = NAMED + """
                oci:
                  compartmentId: shop
                  queues:
                    - displayName: %s
                      capabilities: [{type: CONSUMER_GROUPS}]
                      consumerGroups: [{displayName: %s}]
                """;
        start(file.formatted("orders", "billing"));
        rename("orders/groups/billing", "invoicing");
        rename("orders", "sales");

        assertThat(plan(0, file.formatted("orders", "billing")))
                .contains("displayName is invoicing instead of billing");
        assertThat(start(file.formatted("orders", "billing"))).contains("0 created");
        assertThat(plan(0, file.formatted("orders", "invoicing"))).doesNotContain("no longer declared");
        assertThat(plan(2, file.formatted("orders", "invoicing}, {displayName: billing, isEnabled: false")))
                .as("two declarations never share a group")
                .doesNotContain("~ change");
        assertThat(plan(0, file.formatted("sales", "invoicing"))).isEqualTo("No changes.\n");
    }

    private void rename(String path, String name) {
        HttpResponse<String> response =
                Http.send(Http.request(server.url() + "/_polyqueue/queues/" + path + "?account=default")
                        .header("Content-Type", "application/json")
                        .method("PATCH", BodyPublishers.ofString("{\"displayName\":\"" + name + "\"}")));
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
    }

    @Test
    void anArchiveIsSetChangedAndRemovedInEveryApiAndAShorterOneIsALoss() {
        String file = NAMED + """
                sqs: {queues: [{name: a%1$s}]}
                oci: {compartmentId: shop, queues: [{displayName: a%1$s}]}
                mns: {queues: [{name: a%1$s}]}
                """;
        start(file.formatted(", archive: 7d"));
        String url = server.url() + "/000000000000/a";
        sqs.sendMessage(send -> send.queueUrl(url).messageBody("finished"));
        String receipt = sqs.receiveMessage(receive -> receive.queueUrl(url))
                .messages()
                .getFirst()
                .receiptHandle();
        sqs.deleteMessage(delete -> delete.queueUrl(url).receiptHandle(receipt));

        assertThat(plan(2, file.formatted(", archive: 1h")))
                .containsOnlyOnce("archived messages older than 3600 seconds are deleted");
        assertThat(plan(2, file.formatted(", archive: 8d"))).doesNotContain("LOSE");
        assertThat(plan(1, file.formatted(", archive: 7"))).contains("archive must be off, or a period");
        assertThat(apply(file.formatted(", archive: off")).lines())
                .filteredOn(line -> line.contains("archive 7d -> off"))
                .hasSize(3);
        assertThat(state().lines())
                .filteredOn(line -> line.contains("archive:"))
                .hasSize(3);
        apply(file.formatted(""));
        assertThat(state()).doesNotContain("archive");
    }

    @Test
    void aPlanShowsBothValuesInEveryApiAndNoSecrets() {
        start(NAMED + FileEditsIT.FULL);

        String plan = plan(2, NAMED + FileEditsIT.BARE.replace("localhost:9/h", "localhost:8/a?token=h"));

        assertThat(plan)
                .contains(
                        "VisibilityTimeout 77 -> 30", "DisplayName Shop -> (none)", "RawMessageDelivery true -> false")
                .contains("BatchSize 50 -> 10", "Timeout 9 -> (none)", "endpoint http://localhost:9/**** -> (none)")
                .contains("visibilityInSeconds 45 -> 30", "isEnabled false -> true", "PollingWaitSeconds 2 -> 0")
                .contains("- remove SNS subscription for http://localhost:9/**** (http) to events with the ID")
                .contains("- remove MNS subscription web to news", "+ create MNS subscription web to news")
                .doesNotContain("hunter2");
        assertThat(plan.lines().filter(line -> line.startsWith("    ") && !line.contains(" -> ")))
                .allMatch(line -> line.matches(".*(CAN LOSE|replaces it|need a policy).*"));
    }

    @Test
    void aPlanCountsWhatAShorterPeriodTakesAtOnce() {
        String file = NAMED + "sqs: {queues: [{name: a, MessageRetentionPeriod: %d, archive: %s}]}";
        String url = server.url() + "/000000000000/a";
        start(file.formatted(600, "1d"));
        for (String body : new String[] {"one", "two"}) {
            sqs.sendMessage(message -> message.queueUrl(url).messageBody(body));
        }
        String receipt = sqs.receiveMessage(receive -> receive.queueUrl(url))
                .messages()
                .getFirst()
                .receiptHandle();
        sqs.deleteMessage(delete -> delete.queueUrl(url).receiptHandle(receipt));
        String shorter = file.formatted(60, "1m");
        assertThat(plan(2, shorter)).contains("The archive has 1 message").doesNotContain("at once");

        ClockRegistry clocks = server.bean(ClockRegistry.class);
        clocks.advance("000000000000", Duration.ofMinutes(2));
        try {
            sqs.sendMessage(message -> message.queueUrl(url).messageBody("young"));

            assertThat(plan(2, shorter))
                    .contains("The queue has 2 messages, of which 1 would go at once")
                    .contains("The archive has 1 message, of which 1 would go at once");
        } finally {
            clocks.reset("000000000000");
        }
    }

    @Test
    void aPlanMarksWhatCanLoseMessagesAndWhatStaysAsItWasSetByHand() {
        String file = NAMED + """
                sqs: {queues: [{name: a, DelaySeconds: 0, MessageRetentionPeriod: %d}]}
                sns: {topics: [{name: t, subscriptions: [{queue: a%s}]}]}
                mns: {topics: [{name: t, subscriptions: [%s]}]}
                """;
        start(file.formatted(600, "", "{name: s, Endpoint: 'mail:x'}"));
        sqs.sendMessage(
                message -> message.queueUrl(server.url() + "/000000000000/a").messageBody("m"));
        setDelay("9");

        assertThat(plan(2, file.formatted(60, ", FilterPolicy: {kind: [a]}", "")))
                .contains("CAN LOSE MESSAGES: messages older than 60 seconds expire. The queue has 1 message")
                .contains("CAN LOSE MESSAGES: messages that do not match the filter are dropped")
                .contains("CAN LOSE MESSAGES: its endpoint gets no new messages")
                .contains("= keep SQS queue a", "DelaySeconds is 9 instead of 0", "3 of these can lose messages");
        assertThat(plan(2, file.formatted(900, "", "{name: s, Endpoint: 'mail:x'}")))
                .doesNotContain("LOSE");
        run(0, "plan", clientFile(file.formatted(60, "", "")));
    }

    @Test
    void aPlanMarksWhatKeepsATopicsMessagesOutOfAQueue() {
        String file = NAMED + """
                sqs: {queues: [{name: a, MaximumMessageSize: %1$d%2$s}]}
                mns: {queues: [{name: a, MaximumMessageSize: %1$d}], topics: [{name: t, MaximumMessageSize: %1$d}]}
                """;
        start(file.formatted(4096, ""));

        assertThat(plan(2, file.formatted(2048, ""))).contains("larger messages", "2 of these can lose messages");
        assertThat(plan(2, file.formatted(8192, ""))).doesNotContain("LOSE");
        assertThat(plan(
                        2,
                        file.formatted(4096, ", Policy: {Statement: [{Effect: Deny, Principal: '*', Action: '*'}]}")))
                .contains("CAN LOSE MESSAGES: messages from a topic that the policy does not admit");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mns: {queues: [{name: q, QueueType: fifo}]}                     | QueueType is normal and cannot be changed
            lambda: {functions: [{name: f, triggers: [{queue: missing}]}]}  | the queue missing does not exist
            oci: {queus: []}                                                | unknown key
            """)
    void nothingIsAppliedIfAnythingIsImpossible(String part, String reason) {
        start(NAMED + BEFORE + "mns: {queues: [{name: q}]}");
        String before = state() + records();
        String text = NAMED + AFTER + part;

        assertThat(plan(1, text)).contains(reason);
        assertThat(run(1, "apply", clientFile(text), "--yes")).contains(reason, "Nothing was applied");
        HttpResponse<String> forced = Http.send(Http.request(server.url() + "/_polyqueue/queue-file/apply?plan=any")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(JsonMapper.shared()
                        .writeValueAsString(Map.of("files", List.of(Map.of("path", "q.yaml", "text", text)))))));
        assertThat(forced.statusCode()).isEqualTo(400);

        assertThat(state() + records()).isEqualTo(before);
    }

    @Test
    void aPlanThatOverlapsAnApplyIsMadeAgain() {
        start(NAMED + BEFORE);
        FilePlanner planner = server.bean(FilePlanner.class);
        AtomicInteger readings = new AtomicInteger();

        assertThat(planner.betweenApplies(readings::incrementAndGet)).isOne();
        String seen = planner.betweenApplies(() -> readings.incrementAndGet() == 2 ? apply(NAMED + AFTER) : "again");

        assertThat(seen).isEqualTo("again");
    }

    @Test
    void applyNeedsConsentAndAppliesOnlyThePlanThatItShowed() {
        start(NAMED + BEFORE);
        Object[] command = {"apply", clientFile(NAMED + AFTER), "--url", server.url()};
        assertThat(CommandRun.of(command).expect(1)).contains("DelaySeconds 0 -> 5", "add --yes");
        CommandRun.of(Map.of(), question -> "", command).expect(1);
        Iterator<String> answers = List.of("y", "n").iterator();

        String output = CommandRun.of(
                        Map.of(),
                        question -> {
                            setDelay("3");
                            return answers.next();
                        },
                        command)
                .expect(1);

        assertThat(output).contains("DelaySeconds 0 -> 5", "changed meanwhile", "DelaySeconds 3 -> 5");
        assertThat(state()).contains("DelaySeconds: 3").doesNotContain("queue: b");
        assertThat(CommandRun.of(Map.of(), question -> "yes", command).expect(0))
                .contains("Applied: 1 created, 1 changed");
        assertThat(CommandRun.of(command).expect(0)).isEqualTo("No changes.\n");
    }

    @ParameterizedTest
    @CsvSource({"true, true", "false, true", "false, false"})
    void aServerWithTheFileFromBeforeChangesNothingAndSaysSo(boolean wasNamed, boolean isNamed) {
        String old = (wasNamed ? NAMED : "") + BEFORE;
        String name = isNamed ? NAMED : "";
        start(old);
        String before = state();
        apply(name + AFTER);
        String after = state();

        assertThat(start(old))
                .contains("q.yaml is outdated, because apply or a rollout has replaced it")
                .doesNotContain("Applied " + old);
        assertThat(state()).isEqualTo(after).isNotEqualTo(before);
        assertThat(problems()).singleElement().asString().contains("is outdated");

        assertThat(apply(NAMED + AFTER)).endsWith("No changes.\n");
        assertThat(apply(NAMED + BEFORE)).contains("Applied: 0 created, 1 changed, 1 removed");
        assertThat(state()).isEqualTo(before);
        assertThat(problems()).isEmpty();
    }

    @Test
    void anOutdatedFileStaysOutdatedAndDoesNotHoldUpTheOthers() {
        Path old = file("q.yaml", NAMED + "sqs: {queues: [{name: gone}, {name: a, copyTo: gone}]}");
        startWith(old);
        for (int delay = 1; delay <= 12; delay++) {
            apply(NAMED + "sqs: {queues: [{name: a, DelaySeconds: %d}]}".formatted(delay));
        }
        sqs.deleteQueue(queue -> queue.queueUrl(server.url() + "/000000000000/gone"));

        startWith(old, file("other.yaml", "sqs: {queues: [{name: other}]}"));

        assertThat(state()).contains("DelaySeconds: 12", "name: other").doesNotContain("gone");
        assertThat(start(NAMED + "sqs: {queues: [{name: a, DelaySeconds: 99}]}"))
                .contains("1 changed");
    }

    @Test
    void anUnnamedFileThatIsNotTheServersRemovesNothing() {
        start(AFTER);

        assertThat(run(0, "apply", file("team.yaml", BEFORE), "--yes")).contains("is new to this server", "No changes");

        assertThat(start(AFTER)).doesNotContain("outdated");
    }

    @Test
    void anUnnamedFileWithTheServersFileNameLeavesItsSubscriptions() {
        start(AFTER);
        String before = state();

        assertThat(apply("sns: {topics: [{name: t}]}")).contains("= leave", "name: shop");

        assertThat(state()).isEqualTo(before);
        assertThat(start(AFTER)).contains("is outdated", "another application's file, add a name");
        assertThat(start(NAMED + AFTER)).contains("0 created, 0 changed");
    }

    @Test
    void takingOverQueuesShortensTheRetentionOfTheEmptyOnes() {
        String file = "sqs: {queues: [{name: a, %1$s}, {name: b, %1$s}]}\nmns: {queues: [{name: c, %1$s}]}";
        start(file.formatted("MessageRetentionPeriod: 600"));
        forgetRecords();
        sqs.sendMessage(
                message -> message.queueUrl(server.url() + "/000000000000/a").messageBody("m"));

        assertThat(apply(NAMED + file.formatted("MessageRetentionPeriod: 120")))
                .contains("= keep SQS queue a", "Applied: 0 created, 2 changed");

        assertThat(state()).containsOnlyOnce("MessageRetentionPeriod: 600");
    }

    @ParameterizedTest
    @CsvSource({"true, true", "false, false", "true, false"})
    void aTriggerThatWasDeletedToLetApplyReplaceItStaysReplaced(boolean gainsName, boolean keepsFunction) {
        String file =
                "sqs: {queues: [{name: a}, {name: b}]}\nlambda: {functions: [{name: %s, triggers: [{queue: %s}]}]}";
        String old = file.formatted("f", "a");
        String edited =
                (gainsName ? NAMED : "") + (keepsFunction ? file.formatted("f", "b") : file.formatted("g", "a"));
        start(old);
        assertThat(run(1, "apply", clientFile(edited), "--yes")).contains("delete that trigger");
        deleteTrigger("a", "f");

        assertThat(apply(edited).contains("is new to this server")).isEqualTo(gainsName && !keepsFunction);

        String after = state();
        assertThat(start(old)).contains("is outdated");
        assertThat(state()).isEqualTo(after).containsOnlyOnce("queue: ");
    }

    @Test
    void anUnnamedFilesValuesGoBackAndForthWithApplyButNotWithARestart() {
        String first = BEFORE.replace("{name: a}", "{name: a, DelaySeconds: 3}");
        start(first);
        start(AFTER);

        for (int round = 0; round < 2; round++) {
            assertThat(apply(first)).contains("DelaySeconds 5 -> 3", "= leave");
            assertThat(start(AFTER)).contains("is outdated");
            assertThat(start(first)).doesNotContain("is outdated");
            assertThat(state()).contains("DelaySeconds: 3", "queue: b");

            assertThat(apply(AFTER)).contains("DelaySeconds 3 -> 5");
            assertThat(start(first)).contains("is outdated");
            assertThat(state()).contains("DelaySeconds: 5");
        }

        apply(NAMED + AFTER);
        assertThat(apply(NAMED + first)).contains("Applied: 0 created, 1 changed, 1 removed");
        assertThat(start(first)).doesNotContain("is outdated");
    }

    @Test
    void aPlanMarksASubscriptionThatAwsCouldNoLongerServe() {
        String template = """
                Resources:
                  Q: {Type: AWS::SQS::Queue, Properties: {KmsMasterKeyId: alias/%s}}
                  T: {Type: AWS::SNS::Topic, Properties: {Subscription: [{Protocol: sqs, Endpoint: !GetAtt Q.Arn}]}}
                """;
        run(0, "apply", "app=" + clientFile(template.formatted("shop")), "--yes");

        assertThat(run(0, "apply", "app=" + clientFile(template.formatted("aws/sqs")), "--yes"))
                .contains("CAN LOSE MESSAGES: an endpoint that AWS could not reach");
        assertThat(run(0, "plan", "app=" + clientFile(template.formatted("shop"))))
                .contains("unreachable endpoints")
                .doesNotContain("LOSE");
    }

    @Test
    void aPlanDoesNotRevealTheServersTemplateParameters() {
        Path template = clientFile("""
                Parameters: {X: {Type: String, Default: plain}}
                Resources: {Q: {Type: AWS::SQS::Queue, Properties: {QueueName: !Ref X}}}
                """);
        MutablePropertySources settings =
                server.bean(ConfigurableEnvironment.class).getPropertySources();
        settings.addFirst(
                new MapPropertySource("secret", Map.of("polyqueue.aws.template-parameters", "X=hunter2 Y=z")));
        try {
            assertThat(run(1, "plan", template)).contains("--parameters X=").doesNotContain("hunter2");
            assertThat(run(0, "plan", template, "--parameters", "X=mine")).contains("SQS queue mine");
        } finally {
            settings.remove("secret");
        }
    }

    @Test
    void anApplyThatReachesTheDefinitionLimitChangesNothing() {
        start(NAMED + BEFORE);
        String before = state() + records();
        String text = IntStream.range(0, 100)
                .mapToObj("{name: q%d}"::formatted)
                .collect(Collectors.joining(", ", NAMED + "sqs: {queues: [", "]}"));
        JdbcTemplate jdbc = server.database().jdbc();
        long taken = server.bean(PolyqueueSettings.class).definitionLimitBytes()
                - jdbc.queryForObject("SELECT sum(bytes) FROM definition_size", Long.class)
                - 5_000;
        String add = "UPDATE definition_size SET bytes = bytes + ? WHERE id = 1";
        jdbc.update(add, taken);
        try {
            assertThat(run(1, "apply", clientFile(text), "--yes"))
                    .contains("Nothing was applied", "POLYQUEUE_DEFINITION_LIMIT");
            assertThat(state() + records()).isEqualTo(before);
            apply(NAMED + "sqs: {queues: [{name: q0}]}");
        } finally {
            jdbc.update(add, -taken);
        }
    }

    @Test
    void anApplyThatHasFailedCanBeRepeated() {
        start(NAMED + BEFORE);
        server.database().jdbc().execute("ALTER TABLE subscription ADD CONSTRAINT crash CHECK (false) NOT VALID");
        try {
            assertThat(run(1, "apply", clientFile(NAMED + AFTER), "--yes")).contains("Run apply again");
        } finally {
            server.database().jdbc().execute("ALTER TABLE subscription DROP CONSTRAINT crash");
        }

        assertThat(apply(NAMED + AFTER)).contains("Applied: 1 created, 1 changed");
        assertThat(state()).contains("DelaySeconds: 5", "queue: b");
    }

    @Test
    void templatesACdkDirectoryAndElasticMqsFileAreAppliedLikeQueueFiles() throws IOException {
        Path cdk = Files.createDirectory(folder.resolve("cdk.out"));
        String manifest = "{\"version\": \"1\", \"artifacts\": {%s}}";
        String stack =
                "\"%1$s\": {\"type\": \"aws:cloudformation:stack\", \"properties\": {\"templateFile\": \"%1$s.json\"}}";
        QueueFileFixture.file(cdk, "one.json", """
                Parameters: {Name: {Type: String}}
                Resources: {Q: {Type: AWS::SQS::Queue, Properties: {QueueName: !Ref Name}}}
                """);
        QueueFileFixture.file(cdk, "two.json", """
                Resources: {T: {Type: AWS::SNS::Topic, Properties: {Subscription: [{Protocol: sms, Endpoint: "+15550100"}]}}}
                """);
        QueueFileFixture.file(
                cdk, "manifest.json", manifest.formatted(stack.formatted("one") + "," + stack.formatted("two")));
        Path conf = file("elasticmq.conf", "queues.uploads.delay = 5s");

        assertThat(run(0, "apply", "app=" + cdk, conf, "--yes", "--parameters", "Name=named"))
                .contains("4 created");
        assertThat(state()).contains("name: named", "name: uploads", "DelaySeconds: 5");

        QueueFileFixture.file(cdk, "manifest.json", manifest.formatted(stack.formatted("one")));
        Path moved = Files.move(cdk, folder.resolve("moved.out"));
        assertThat(run(0, "apply", "app=" + moved, "--yes", "--parameters", "Name=named"))
                .contains("1 removed");
    }

    @Test
    void planningAnUnchangedFileNeedsNoStatementPerQueue() {
        String text = IntStream.range(0, 50)
                .mapToObj("{name: q%d, DelaySeconds: 1}"::formatted)
                .collect(Collectors.joining(", ", NAMED + "sqs: {queues: [", "]}"));
        apply(text);
        Statistics hibernate = server.bean(EntityManagerFactory.class)
                .unwrap(SessionFactory.class)
                .getStatistics();
        hibernate.setStatisticsEnabled(true);
        try {
            server.withoutJobs(() -> {
                hibernate.clear();
                plan(0, text);
                assertThat(hibernate.getPrepareStatementCount()).isLessThan(10);
            });
        } finally {
            hibernate.setStatisticsEnabled(false);
        }
    }
}
