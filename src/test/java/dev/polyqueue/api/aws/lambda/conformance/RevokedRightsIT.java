package dev.polyqueue.api.aws.lambda.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.aws.AwsKeys;
import dev.polyqueue.api.aws.lambda.poll.PollerSupervisor;
import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.provisioning.AccountMapping;
import dev.polyqueue.provisioning.DeclaredQueues;
import dev.polyqueue.provisioning.Upload;
import dev.polyqueue.security.keys.KeyRing;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.lambda.LambdaClient;
import software.amazon.awssdk.services.sqs.model.Message;

/**
 * A mapping or a redrive policy works only while its key has the rights for it: see
 * {@code docs/operations/access-control.md}.
 */
@Slow
@Execution(ExecutionMode.SAME_THREAD)
class RevokedRightsIT {

    private static final String ACCOUNT = "000000000000";
    private static final String UNRESTRICTED = "{id: MAPPER, secret: secret}";
    private static final String DENY_MAPPER = """
            {"Statement":[{"Effect":"Deny","Action":"sqs:ReceiveMessage","Resource":"*",
              "Principal":{"AWS":"arn:aws:iam::000000000000:user/MAPPER"}}]}""";

    @TempDir
    private static Path directory;

    private static FunctionEndpoint function;
    private static TestServer server;

    private final Sns owner = Sns.on(server, "OWNER");
    private final String name = "q-" + Sns.newName();
    private String url;
    private String mapping;

    @BeforeAll
    static void start() throws IOException {
        function = new FunctionEndpoint();
        writeKeys(UNRESTRICTED);
        server = TestServer.start(
                "polyqueue.keys-file=" + directory.resolve("keys.yaml"),
                "polyqueue.lambda.endpoint=" + function.baseUrl(),
                "polyqueue.push.hosts=localhost,127.0.0.1");
    }

    @AfterAll
    static void stop() {
        server.close();
        function.close();
    }

    @BeforeEach
    void map() {
        function.forgetInvocations();
        url = owner.sqs.createQueue(request -> request.queueName(name)).queueUrl();
        mapping = as("MAPPER")
                .createEventSourceMapping(request -> request.functionName("billing")
                        .eventSourceArn("arn:aws:sqs:" + Sns.REGION + ":" + ACCOUNT + ":" + name)
                        .filterCriteria(
                                criteria -> criteria.filters(filter -> filter.pattern("{\"body\":[\"secret\"]}"))))
                .uuid();
        awaitIdle();
    }

    @AfterEach
    void unmap() throws IOException {
        as("OWNER").deleteEventSourceMapping(request -> request.uuid(mapping));
        changeKeys(UNRESTRICTED);
    }

    private static LambdaClient as(String key) {
        return Management.client(server, key, Sns.REGION);
    }

    /** Returns the ID of a key that only this version of the file has. */
    private static String writeKeys(String mapper) throws IOException {
        String marker = UUID.randomUUID().toString();
        Path draft = Files.writeString(
                directory.resolve("draft.yaml"),
                "sqs: [{id: OWNER, secret: secret}, {id: '%s', secret: secret}, %s]".formatted(marker, mapper));
        Files.move(draft, directory.resolve("keys.yaml"), StandardCopyOption.ATOMIC_MOVE);
        return marker;
    }

    private static void changeKeys(String mapper) throws IOException {
        String marker = writeKeys(mapper);
        await().until(() -> server.bean(AwsKeys.BEAN, KeyRing.class).find(marker) != null);
    }

    private void setPolicy(String policy) {
        owner.sqs.setQueueAttributes(request -> request.queueUrl(url).attributesWithStrings(Map.of("Policy", policy)));
    }

    private void send(String body) {
        owner.sqs.sendMessage(request -> request.queueUrl(url).messageBody(body));
    }

    private static void awaitIdle() {
        assertThat(server.bean(PollerSupervisor.class)
                        .awaitIdle(ACCOUNT, Duration.ofMinutes(1))
                        .join())
                .isTrue();
    }

    private void assertNeitherFiltersNorInvokes() {
        for (String body : new String[] {"unwanted", "secret"}) {
            send(body);
            awaitIdle();

            assertThat(function.invocations()).isEmpty();
            assertThat(owner.sqs
                            .receiveMessage(request -> request.queueUrl(url).visibilityTimeout(600))
                            .messages())
                    .extracting(Message::body)
                    .containsExactly(body);
        }
    }

    private void assertInvokes() {
        send("secret");
        assertThat(function.awaitInvocations(1).get(0).bodies()).containsExactly("secret");
    }

    @Test
    void aMappingDoesNotResumeWithANewQueueThatDeniesItsKey() {
        owner.sqs.deleteQueue(request -> request.queueUrl(url));
        owner.sqs.createQueue(request -> request.queueName(name).attributesWithStrings(Map.of("Policy", DENY_MAPPER)));

        assertNeitherFiltersNorInvokes();
    }

    @Test
    void aMappingPausesWhileThePolicyDeniesItsKey() {
        setPolicy(DENY_MAPPER);
        assertNeitherFiltersNorInvokes();
        assertThat(server.bean(PollerSupervisor.class).latestFailure(UUID.fromString(mapping)))
                .hasValueSatisfying(failure -> assertThat(failure.reason()).contains("MAPPER", "explicit deny"));

        setPolicy("");
        assertInvokes();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{id: ANOTHER, secret: secret}",
                "{id: MAPPER, secret: secret, actions: [ReceiveMessage]}",
                "{id: MAPPER, secret: secret, queues: [billing]}",
                "{id: MAPPER, secret: secret, queues: [q-*]}",
                "{id: MAPPER, secret: secret, account: '777777777777'}"
            })
    void aMappingPausesWhileItsKeyIsRemovedOrLacksARight(String entry) throws IOException {
        changeKeys(entry);
        assertNeitherFiltersNorInvokes();

        changeKeys(UNRESTRICTED);
        assertInvokes();
    }

    @Test
    void anotherKeyTakesAMappingOverByUpdatingItButNotByTaggingIt() {
        setPolicy(DENY_MAPPER);
        String arn = as("OWNER")
                .getEventSourceMapping(request -> request.uuid(mapping))
                .eventSourceMappingArn();

        as("OWNER").tagResource(request -> request.resource(arn).tags(Map.of("team", "shop")));
        assertNeitherFiltersNorInvokes();

        as("OWNER").updateEventSourceMapping(request -> request.uuid(mapping));
        assertInvokes();
    }

    @Test
    void aMappingKeepsWorkingThroughTheManualsKeyRotation() throws IOException {
        String next = "{id: NEW, name: MAPPER, secret: secret}";
        changeKeys(UNRESTRICTED + ", " + next);
        as("NEW").updateEventSourceMapping(request -> request.uuid(mapping));
        changeKeys(next);

        assertInvokes();
    }

    @Test
    void rotatingAKeyNeitherLiftsADenyNorStopsItsRedrivePolicy() throws IOException {
        changeKeys("{id: OLD, name: MAPPER, secret: secret}");
        String source = deniedRedrive("OLD");

        changeKeys("{id: NEW, name: MAPPER, secret: secret}");
        assertThat(canReceive(source)).isTrue();

        owner.sqs.setQueueAttributes(
                request -> request.queueUrl(source + "-dead").attributesWithStrings(Map.of("Policy", "")));
        assertThat(canReceive(source)).isFalse();
        assertThat(canReceive(source + "-dead")).isTrue();
    }

    @Test
    void aRedrivePolicyThatAFileDeclaresDependsOnNoKey() {
        String source = deniedRedrive("MAPPER");
        assertThat(canReceive(source)).isTrue();

        DeclaredQueues files = server.bean(DeclaredQueues.class);
        files.apply(files.of(Upload.of("""
                sqs:
                  queues:
                    - {name: %1$s-source, region: %2$s, deadLetterQueue: {name: %1$s-source-dead, maxReceiveCount: 1}}
                """.formatted(name, Sns.REGION)), AccountMapping.AS_DECLARED)
                .declarations());

        assertThat(canReceive(source)).isFalse();
        assertThat(canReceive(source + "-dead")).isTrue();
    }

    /** Returns the URL of a queue with an exhausted message, whose dead-letter queue denies the key that chose it. */
    private String deniedRedrive(String key) {
        String target = owner.sqs
                .createQueue(request -> request.queueName(name + "-source-dead"))
                .queueUrl();
        String policy = "{\"deadLetterTargetArn\":\"arn:aws:sqs:%s:%s:%s-source-dead\",\"maxReceiveCount\":1}"
                .formatted(Sns.REGION, ACCOUNT, name);
        String source = Sns.on(server, key)
                .sqs
                .createQueue(request ->
                        request.queueName(name + "-source").attributesWithStrings(Map.of("RedrivePolicy", policy)))
                .queueUrl();
        owner.sqs.setQueueAttributes(request -> request.queueUrl(target)
                .attributesWithStrings(Map.of("Policy", DENY_MAPPER.replace("ReceiveMessage", "SendMessage"))));
        owner.sqs.sendMessage(request -> request.queueUrl(source).messageBody("poison"));
        assertThat(canReceive(source)).isTrue();
        return source;
    }

    private boolean canReceive(String queue) {
        return !owner.sqs
                .receiveMessage(request -> request.queueUrl(queue).visibilityTimeout(0))
                .messages()
                .isEmpty();
    }

    @Test
    void conditionsSeeTheRequestThatCreatedTheMapping() {
        setPolicy("""
                {"Statement":[{"Effect":"Deny","Principal":"*","Action":"sqs:ReceiveMessage","Resource":"*",
                  "Condition":{"NotIpAddress":{"aws:SourceIp":["127.0.0.0/8","::1"]}}}]}""");

        assertInvokes();
    }
}
