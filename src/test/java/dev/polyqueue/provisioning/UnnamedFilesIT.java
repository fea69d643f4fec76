package dev.polyqueue.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.common.auth.SignVersion;
import com.aliyun.mns.model.Message;
import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.command.CommandRun;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** A file without a name creates, sets what it has changed, and replaces its functions' triggers. It loses nothing. */
class UnnamedFilesIT extends RestartFixture {

    private static final String ADD_A_NAME = "name: shop";

    private static final String SUBSCRIBER = """
            sqs: {queues: [{name: q, DelaySeconds: 0}]}
            sns: {topics: [{name: t, subscriptions: [{queue: q}]}]}
            mns: {topics: [{name: t, subscriptions: [{name: s, Endpoint: 'mail:x'}]}]}
            """;

    private static final String PUBLISHER = "sns: {topics: [{name: t}]}\nmns: {topics: [{name: t}]}\n";

    private static final String FUNCTIONS = "sqs: {queues: [{name: a}, {name: b}]}\nlambda: {functions: [%s]}\n";

    @AutoClose
    private final SqsClient sqs = SdkClients.sqs(server.url(), "x", "us-east-1");

    @AutoClose
    private final SnsClient sns = Sns.client(server.url(), "x", "x", "us-east-1");

    @AutoClose
    private final MNSClient mns = Mns.client(server.url(), SignVersion.V2);

    private String url() {
        return server.url() + "/000000000000/q";
    }

    private void setDelay(int seconds) {
        sqs.setQueueAttributes(queue ->
                queue.queueUrl(url()).attributes(Map.of(QueueAttributeName.DELAY_SECONDS, Integer.toString(seconds))));
    }

    @Test
    void aPublisherAtTheSubscribersPathLosesNoMessage() {
        start(SUBSCRIBER);
        String before = state();

        for (int round = 0; round < 2; round++) {
            start(PUBLISHER);
            assertThat(state()).isEqualTo(before);
            assertThat(problems())
                    .hasSize(2)
                    .allSatisfy(problem -> assertThat(problem).contains("Left", "subscription", ADD_A_NAME));
        }
        sns.publish(message ->
                message.topicArn("arn:aws:sns:us-east-1:000000000000:t").message("m"));

        assertThat(sqs.receiveMessage(from -> from.queueUrl(url()).waitTimeSeconds(20))
                        .messages())
                .hasSize(1);
        assertThat(start(SUBSCRIBER)).contains("0 created, 0 changed");
        assertThat(problems()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void namesEndTheReportsAndLetEachApplicationRemoveItsOwn(boolean isSubscriberFirst) {
        List<String> named = List.of("name: billing\n" + SUBSCRIBER, NAMED + PUBLISHER);
        start(SUBSCRIBER);
        start(PUBLISHER);
        String before = state();

        (isSubscriberFirst ? named : named.reversed()).forEach(this::start);

        for (String file : named) {
            start(file);
            assertThat(problems()).isEmpty();
        }
        assertThat(state()).isEqualTo(before);
        assertThat(start("name: billing\n" + PUBLISHER)).contains("2 removed");
    }

    @Test
    void applyingThePublishersFileWithANameRemovesNoSubscription() {
        start(SUBSCRIBER);
        start(PUBLISHER);
        String before = state();

        for (int round = 0; round < 2; round++) {
            assertThat(apply(NAMED + PUBLISHER)).contains("= leave", "No changes");
            assertThat(state()).isEqualTo(before);
        }
    }

    @Test
    void aNameLetsEditsRemoveAndResetBesideALeftover() {
        String file = "sqs: {queues: [{name: q%s}]}\nsns: {topics: [{name: t, subscriptions: [%s]}]}";
        String current = file.formatted(", DelaySeconds: 5", "{queue: q}");
        start(file.formatted(", DelaySeconds: 5", "{queue: old}, {queue: q}"));
        start(current);
        start(NAMED + current);

        assertThat(start(NAMED + file.formatted("", ""))).contains("1 changed", "1 removed");

        assertThat(problems())
                .singleElement()
                .asString()
                .contains("Left SNS subscription", ":old")
                .doesNotContain(ADD_A_NAME);
        assertThat(start(current)).contains("is outdated");
        assertThat(state()).contains("queue: old").doesNotContain("queue: q", "DelaySeconds");
    }

    @Test
    void aNamedFileThatSharedALeftSubscriptionDoesNotRemoveIt() {
        String file = "sns: {topics: [{name: t, subscriptions: [%s]}]}";
        start(file.formatted("{queue: own}, {queue: shared}"));
        start(file.formatted(""));
        start(NAMED + file.formatted("{queue: shared}"));

        start(NAMED + file.formatted(""));

        assertThat(state()).contains("queue: own", "queue: shared");
    }

    @ParameterizedTest
    @ValueSource(strings = {NAMED, ""})
    void aLeftoverTriggerStillStopsItsCompetitorOnceTheFileHasAName(String name) {
        String old = FUNCTIONS.formatted("{name: old, triggers: [{queue: a}]}");
        start(old);
        start(PUBLISHER);
        start(NAMED + PUBLISHER);

        assertThatThrownBy(() -> start(name + old.replace("old", "new")))
                .hasMessageContaining("compete with the trigger from a to old");
    }

    @Test
    void aNamedFileGivesUpNothingThatAnotherApplicationLeftAtItsPath() {
        String file = """
                sqs: {queues: [{name: q, MessageRetentionPeriod: %d}, {name: %2$s}]}
                mns: {topics: [{name: t, subscriptions: [{name: s, Endpoint: 'mail:%2$s'}]}]}
                """;
        start(file.formatted(7200, "x"));
        sqs.sendMessage(message -> message.queueUrl(url()).messageBody("backlog"));
        start("mns: {topics: [{name: t}]}");

        start(NAMED + file.formatted(60, "y"));
        assertThat(state()).contains("MessageRetentionPeriod: 7200", "mail:x");

        start(NAMED + file.formatted(90, "z"));
        assertThat(state()).contains("MessageRetentionPeriod: 90", "mail:z");
    }

    @Test
    void addedValuesAreSetAndRemovedOnesAreLeftAndReportedInEveryApi() {
        String full = FileEditsIT.FULL.replace("        - queue: jobs\n", "");
        start(full);
        String created = state();
        emptyServer();
        start(FileEditsIT.BARE);
        start(full);
        assertThat(state()).isEqualTo(created);

        for (int round = 0; round < 2; round++) {
            assertThat(start(FileEditsIT.BARE)).contains("0 created, 0 changed");
            assertThat(state()).isEqualTo(created);
            assertThat(problems()).allMatch(problem -> problem.startsWith("Left ") && problem.contains(ADD_A_NAME));
            assertThat(String.join("\n", problems()))
                    .contains("of SQS queue orders", "of SNS topic events", "of SNS subscription", "of Lambda function")
                    .contains("of trigger from orders", "of OCI queue bills", "of OCI queue plain", "audit")
                    .contains("of MNS queue mails", "of MNS topic news", "of MNS subscription web")
                    .doesNotContain("hunter2");
        }
    }

    @Test
    void aValueThatWasLeftIsAProblemUntilItIsResetAndCanBeDeclaredAgain() {
        String with = "sqs: {queues: [{name: q, DelaySeconds: 5}]}";
        start(with);
        start("sqs: {queues: [{name: q}]}");
        assertThat(problems()).singleElement().asString().contains("Left DelaySeconds of SQS queue q");

        setDelay(0);
        assertThat(problems()).isEmpty();

        assertThat(start(with)).contains("DelaySeconds 0 -> 5");
    }

    @Test
    void aNameResetsOnlyWhatTheFileDropsFromThenOn() {
        String file = "sqs: {queues: [{name: q%s}]}";
        start(file.formatted(", DelaySeconds: 5"));
        start(file.formatted(", VisibilityTimeout: 77"));

        start(NAMED + file.formatted(", VisibilityTimeout: 77"));
        assertThat(problems()).isEmpty();
        start(NAMED + file.formatted(""));

        assertThat(state()).contains("DelaySeconds: 5").doesNotContain("VisibilityTimeout");
    }

    @Test
    void anEditThatWasLeftUndoneWorksOnceTheFileHasAName() {
        start(SUBSCRIBER);
        apply(PUBLISHER);
        apply(SUBSCRIBER);
        start(NAMED + SUBSCRIBER);
        assertThat(start(PUBLISHER)).contains("is outdated");

        assertThat(start(NAMED + PUBLISHER)).contains("2 removed");
    }

    @Test
    void namingOneOfTwoApplicationsResetsNothingOfTheOther() {
        start(SUBSCRIBER);
        start("sns: {topics: [{name: t, DisplayName: Shop}]}");

        start(NAMED + SUBSCRIBER);

        assertThat(state()).contains("DisplayName: Shop");
    }

    @Test
    void aValueThatWasSetByHandSurvivesAnotherApplicationsStart() {
        start(SUBSCRIBER);
        setDelay(7);
        start(PUBLISHER);

        start(SUBSCRIBER + "oci: {queues: [{displayName: more, compartmentId: c}]}");
        assertThat(state()).contains("DelaySeconds: 7", "displayName: more");

        assertThat(start(SUBSCRIBER.replace("Seconds: 0", "Seconds: 1"))).contains("DelaySeconds 7 -> 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {NAMED, ""})
    void withoutARecordOnlyANamedFileResetsAFunction(String name) {
        start("lambda: {functions: [{name: f, concurrency: 2}]}");
        forgetRecords();

        start(name + "lambda: {functions: [{name: f}]}");

        assertThat(state().contains("concurrency: 2")).isEqualTo(name.isEmpty());
    }

    @Test
    void aRetentionIsShortenedOnlyInAnEmptyQueue() throws Exception {
        String file = """
                sqs: {queues: [{name: q, MessageRetentionPeriod: %1$d}]}
                mns: {queues: [{name: q, MessageRetentionPeriod: %1$d}]}
                """;
        start(file.formatted(7200));
        assertThat(start(file.formatted(3600))).contains("2 changed");
        sqs.sendMessage(message -> message.queueUrl(url()).messageBody("backlog"));
        mns.getQueueRef("q").putMessage(new Message("backlog"));

        assertThat(start(file.formatted(60))).contains("0 changed");

        assertThat(problems())
                .hasSize(2)
                .allSatisfy(problem -> assertThat(problem).contains("is 3600 instead of 60", ADD_A_NAME));
        assertThat(apply(file.formatted(90))).contains("is 3600 instead of 90", "No changes");
        assertThat(start(file.formatted(9000))).contains("2 changed");
        assertThat(start(NAMED + file.formatted(120))).contains("2 changed");
    }

    @Test
    void anArchiveIsShortenedOnlyIfItIsEmpty() {
        String file = """
                sqs: {queues: [{name: q, archive: %1$s}]}
                oci: {compartmentId: shop, queues: [{displayName: q, archive: %1$s}]}
                mns: {queues: [{name: q, archive: %1$s}]}
                """;
        start(file.formatted("9d"));
        assertThat(start(file.formatted("7d"))).contains("3 changed");
        fillWeekLongArchives();

        assertThat(start(file.formatted("1h"))).contains("0 changed");

        assertThat(problems())
                .hasSize(3)
                .allSatisfy(problem -> assertThat(problem).contains("archive is 7d instead of 1h", ADD_A_NAME));
        assertThat(start(NAMED + file.formatted("2h"))).contains("3 changed");
    }

    @ParameterizedTest
    @ValueSource(strings = {NAMED, ""})
    void onlyANamedFileReplacesAnMnsSubscription(String name) {
        start(name + SUBSCRIBER);

        String log = start(name + SUBSCRIBER.replace("mail:x", "mail:y"));

        assertThat(state()).contains(name.isEmpty() ? "mail:x" : "mail:y");
        assertThat(log.contains(ADD_A_NAME)).isEqualTo(name.isEmpty());
    }

    @Test
    void aTemplateMovesItsTriggerAndLeavesTheRest() {
        String template = """
                Transform: AWS::Serverless-2016-10-31
                Resources:
                  A: {Type: AWS::SQS::Queue, Properties: {QueueName: a%s}}
                  B: {Type: AWS::SQS::Queue, Properties: {QueueName: b}}
                  T: {Type: AWS::SNS::Topic, Properties: {TopicName: t%s}}
                  F:
                    Type: AWS::Serverless::Function
                    Properties: {FunctionName: f, Events: {E: {Type: SQS, Properties: {Queue: !GetAtt %s.Arn}}}}
                """;
        start(template.formatted(
                ", DelaySeconds: 5", ", Subscription: [{Protocol: sqs, Endpoint: !GetAtt A.Arn}]", "A"));

        assertThat(start(template.formatted("", "", "B"))).contains("Removed trigger from a to f", "1 removed");

        assertThat(state()).contains("DelaySeconds: 5", "subscriptions", "queue: b");
        assertThat(problems()).hasSize(2).allMatch(problem -> problem.contains("shop=<path>"));
    }

    @Test
    void aFileThatElasticMqsFileIncludesSharesItsName() {
        for (String name : List.of("", "shop=")) {
            emptyServer();
            String setting = name + file("elasticmq.conf", "include \"more.conf\"\naws.region = us-east-1");
            file("more.conf", "queues.q { delay = 5 seconds }");
            startWith(setting);

            file("more.conf", "queues.q { }");
            startWith(setting);

            assertThat(state().contains("DelaySeconds: 5")).isEqualTo(name.isEmpty());
        }
    }

    @Test
    void onlyTheTriggersOfADeclaredFunctionAreReplaced() {
        start(FUNCTIONS.formatted("{name: f, triggers: [{queue: a}]}, {name: g, triggers: [{queue: b}]}"));

        assertThat(start(FUNCTIONS.formatted("{name: f}"))).contains("Removed trigger from a to f", "1 removed");

        assertThat(state()).contains("queue: b");
        assertThat(problems()).singleElement().asString().contains("Left trigger from b to g", ADD_A_NAME);
    }

    @Test
    void applyReplacesTriggersAsAStartDoes() {
        String old = FUNCTIONS.formatted("{name: f, triggers: [{queue: a}]}");
        start(old);

        assertThat(apply(old.replace("queue: a", "queue: b"))).contains("1 created, 0 changed, 1 removed");

        assertThat(start(old)).contains("is outdated");
        assertThat(state()).contains("queue: b").doesNotContain("queue: a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"start it with a name", "delete that trigger", "declare the function old here"})
    void eachRemedyForACompetingTriggerWorks(String remedy) {
        String old = FUNCTIONS.formatted("{name: old, triggers: [{queue: a}]}");
        String edited = old.replace("old", "new");
        start(old);
        start(PUBLISHER);
        String before = state();
        assertThatThrownBy(() -> start(edited)).hasMessageContainingAll("trigger from a to old", remedy);
        assertThat(state()).isEqualTo(before);

        if (remedy.startsWith("start")) {
            start(NAMED + old);
        } else if (remedy.startsWith("delete")) {
            start(FUNCTIONS.formatted("{name: new}"));
            deleteTrigger("a", "old");
        }
        start(remedy.startsWith("declare") ? edited.replace("functions: [", "functions: [{name: old}, ") : edited);

        assertThat(state().lines())
                .filteredOn(line -> line.contains("queue: a"))
                .hasSize(remedy.startsWith("start") ? 2 : 1);
        assertThat(problems()).isEmpty();
    }

    @Test
    void aRefusalOffersNoRemedyThatAnotherFileWouldDefeat() {
        String old = FUNCTIONS.formatted("{name: old, triggers: [{queue: a}]}");
        start(old);
        startWith(file("other.yaml", old));

        assertThatThrownBy(() -> start(old.replace("old", "new")))
                .hasMessageContaining("delete that trigger")
                .hasMessageNotContaining("declare the function");
    }

    /** An earlier release gave a doubtful file a record of its own, and stored a member that is no longer read. */
    @Test
    void severalStoredRecordsAtOnePathStillServeTheirFiles() {
        String worker = FUNCTIONS.formatted("{name: f, triggers: [{queue: a}]}");
        start(worker);
        startWith(file("other.yaml", SUBSCRIBER));
        setDelay(7);
        server.database().jdbc().update("""
                UPDATE applied_file SET path = ?, content = content::jsonb - 'left' - 'unnamed' || '{"guessed": []}'
                """, folder.resolve("q.yaml").toString());

        assertThat(start(worker.replace("queue: a", "queue: b"))).contains("1 created", "1 removed");
        assertThat(start(SUBSCRIBER)).contains("0 created, 0 changed");

        assertThat(state()).contains("DelaySeconds: 7", "queue: q", "queue: b", "mail:x");
    }

    private String apply(String text) {
        return CommandRun.of("apply", file("q.yaml", text), "--yes", "--url", server.url())
                .expect(0);
    }
}
