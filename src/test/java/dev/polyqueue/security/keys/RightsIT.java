package dev.polyqueue.security.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.common.ServiceException;
import com.aliyun.mns.common.auth.SignVersion;
import com.aliyun.mns.model.Message;
import com.aliyun.mns.model.QueueMeta;
import com.oracle.bmc.auth.SimpleAuthenticationDetailsProvider;
import com.oracle.bmc.auth.StringPrivateKeySupplier;
import com.oracle.bmc.model.BmcException;
import com.oracle.bmc.queue.QueueAdminClient;
import com.oracle.bmc.queue.model.CreateQueueDetails;
import com.oracle.bmc.queue.model.PurgeQueueDetails;
import com.oracle.bmc.queue.model.QueueSummary;
import com.oracle.bmc.queue.requests.CreateQueueRequest;
import com.oracle.bmc.queue.requests.DeleteQueueRequest;
import com.oracle.bmc.queue.requests.GetQueueRequest;
import com.oracle.bmc.queue.requests.ListQueuesRequest;
import com.oracle.bmc.queue.requests.PurgeQueueRequest;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.api.aws.sqs.conformance.RawSqs;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.oci.conformance.Clients;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.TestUsers;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sns.model.AuthorizationErrorException;
import software.amazon.awssdk.services.sns.model.SnsException;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.SqsException;
import software.amazon.awssdk.services.sts.StsClient;
import tools.jackson.databind.json.JsonMapper;

/** What callers may do with the queues of their account and of others, in all three APIs. */
@Slow
class RightsIT {

    private static final String KEYS = """
            sqs:
              - {id: OWNER, secret: one, name: owner, account: "111122223333"}
              - {id: TEAM, secret: two, account: "111122223333", queues: [team-*]}
              - {id: SENDER, secret: three, account: "111122223333", actions: [SendMessage, GetQueueUrl]}
              - {id: PUBLISHER, secret: eight, account: "111122223333", actions: [Publish, CreateTopic]}
              - {id: CREATOR, secret: seven, account: "111122223333", actions: [CreateQueue]}
              - {id: GUEST, secret: four, name: guest, account: "444455556666"}
              - {id: SLOW, secret: five, requestsPerSecond: 1}
              - {id: CREW, secret: six, account: "222233334444", queues: [crew-*]}
              - {id: SMALL, secret: hush-hush, account: "777788889999", maxMessages: 2}
              - {id: HERALD, secret: nine, account: "111122223333", actions: [Publish], queues: [quota, sns-quota], maxMessages: 2}
            oci:
              - {id: t/owner/f, publicKeyFile: oci.pem}
              - {id: t/team/f, publicKeyFile: oci.pem, queues: [team-*], actions: [Get*, List*, CreateQueue]}
              - {id: "ocid1.tenancy.oc1..111122223333/ocid1.user.oc1..tests/00:00", publicKeyFile: oci.pem}
              - {id: t/slow/f, publicKeyFile: oci.pem, requestsPerSecond: 1}
            mns:
              - {id: OWNER, secret: one, account: 42}
              - {id: SLOW, secret: one, requestsPerSecond: 1}
              - {id: "111122223333", secret: one}
              - {id: "444455556666", secret: one, account: 43}
              - {id: TEAM, secret: two, account: 42, queues: [team-*], actions: [Get*, List*, SendMessage, CreateQueue]}
            """;

    @TempDir
    private static Path directory;

    private static TestServer server;
    private static SqsClient owner;
    private static SqsClient guest;

    @BeforeAll
    static void start() throws IOException {
        Files.writeString(directory.resolve("oci.pem"), Clients.PUBLIC_KEY);
        Path file = Files.writeString(directory.resolve("keys.yaml"), KEYS + TestUsers.YAML);
        server = TestServer.start("polyqueue.keys-file=" + file);
        owner = sqs("OWNER", "one");
        guest = sqs("GUEST", "four");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static SqsClient sqs(String key, String secret) {
        return SqsClient.builder()
                .endpointOverride(URI.create(server.url()))
                .region(Region.EU_WEST_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(key, secret)))
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .overrideConfiguration(configuration -> configuration.retryStrategy(AwsRetryStrategy.doNotRetry()))
                .build();
    }

    private static String create(SqsClient client, String name) {
        return client.createQueue(request -> request.queueName(name)).queueUrl();
    }

    private static void send(SqsClient client, String queue) {
        client.sendMessage(request -> request.queueUrl(queue).messageBody("Hello"));
    }

    private static void refused(String reason, ThrowingCallable call) {
        SqsException refused = catchThrowableOfType(SqsException.class, call);
        assertThat(refused).as("a refusal " + reason).isNotNull();
        assertThat(refused.awsErrorDetails().errorCode()).isEqualTo("AccessDenied");
        assertThat(refused.statusCode()).isEqualTo(403);
        assertThat(refused.awsErrorDetails().errorMessage()).contains(reason);
    }

    private static SnsClient sns(String key, String secret) {
        return SnsClient.builder()
                .endpointOverride(URI.create(server.url()))
                .region(Region.EU_WEST_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(key, secret)))
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .overrideConfiguration(configuration -> configuration.retryStrategy(AwsRetryStrategy.doNotRetry()))
                .build();
    }

    private static String topic(SnsClient client, String name) {
        return client.createTopic(request -> request.name(name)).topicArn();
    }

    private static void publish(SnsClient client, String topic) {
        client.publish(request -> request.topicArn(topic).message("Hello"));
    }

    private static void refusedBySns(String reason, ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(AuthorizationErrorException.class).hasMessageContaining(reason);
    }

    @Test
    void sqsKeysSignForSnsAndStsAndLimitActionsAndTopics() {
        try (SnsClient all = sns("OWNER", "one");
                SnsClient team = sns("TEAM", "two");
                SnsClient publisher = sns("PUBLISHER", "eight");
                SnsClient sender = sns("SENDER", "three");
                SnsClient wrong = sns("OWNER", "wrong");
                StsClient sts = Sns.sts(server.url(), "SENDER", "three")) {
            String secret = topic(all, "secret");
            String own = topic(team, "team-news");

            assertThat(sts.getCallerIdentity().arn()).isEqualTo("arn:aws:iam::111122223333:user/SENDER");
            assertThatThrownBy(wrong::listTopics).hasMessageContaining("signature we calculated does not match");
            assertThat(team.listTopics().topics())
                    .extracting(topic -> topic.topicArn())
                    .containsExactly(own);
            refusedBySns("SNS:Publish on resource: " + secret + " because no identity", () -> publish(team, secret));
            refusedBySns(
                    "SNS:Publish on resource: *",
                    () -> team.publish(
                            request -> request.phoneNumber("+15550100").message("Hello")));
            refusedBySns("SNS:CreateTopic", () -> topic(team, "other"));
            refusedBySns("SNS:DeleteTopic", () -> team.deleteTopic(request -> request.topicArn(secret)));
            refusedBySns("SNS:Publish", () -> publish(sender, secret));
            publisher.publishBatch(request -> request.topicArn(secret)
                    .publishBatchRequestEntries(entry -> entry.id("a").message("Hello")));
            refusedBySns("SNS:ListTopics on resource: *", publisher::listTopics);
            refusedBySns(
                    "SNS:TagResource",
                    () -> publisher.createTopic(request ->
                            request.name("tagged").tags(tag -> tag.key("a").value("1"))));
        }
    }

    @Test
    void aTopicPolicyAllowsOtherAccountsAndADenialWins() {
        try (SnsClient ours = sns("OWNER", "one");
                SnsClient theirs = sns("GUEST", "four")) {
            String topic = topic(ours, "shared");
            Consumer<String> setStatement = statement -> ours.setTopicAttributes(request -> request.topicArn(topic)
                    .attributeName("Policy")
                    .attributeValue("{\"Statement\":{\"Principal\":\"*\",\"Resource\":\"*\"," + statement + "}}"));
            Consumer<String> subscribe = number -> theirs.subscribe(
                    request -> request.topicArn(topic).protocol("sms").endpoint(number));

            refusedBySns("user/guest is not authorized to perform: SNS:Publish", () -> publish(theirs, topic));
            refusedBySns("no resource-based policy", () -> theirs.deleteTopic(request -> request.topicArn(topic)));
            ours.addPermission(request -> request.topicArn(topic)
                    .label("guest")
                    .awsAccountIds("444455556666")
                    .actionNames("Publish"));
            publish(theirs, topic);
            refusedBySns("SNS:Subscribe", () -> subscribe.accept("+15550100"));

            setStatement.accept("""
                    "Effect":"Allow","Action":"sns:Subscribe","Condition":{"StringLike":{"sns:Endpoint":"+1*"}}""");
            subscribe.accept("+15550100");
            refusedBySns("SNS:Subscribe", () -> subscribe.accept("+495550100"));

            setStatement.accept("\"Effect\":\"Deny\",\"Action\":\"*\"");
            refusedBySns("explicit deny", () -> publish(ours, topic));
            setStatement.accept("\"Effect\":\"Allow\",\"Action\":\"*\"");
            publish(ours, topic);
        }
    }

    @Test
    void aQueueGetsMessagesFromATopicOnlyIfItsPolicyAllowsIt() {
        try (SnsClient ours = sns("OWNER", "one")) {
            String topic = topic(ours, "guarded");
            String allow = """
                    {"Effect":"Allow","Principal":{"Service":"sns.amazonaws.com"},"Action":"SQS:SendMessage",
                    "Resource":"*","Condition":{"ArnEquals":{"aws:SourceArn":"%s"}}}""";
            String deny = "{\"Effect\":\"Deny\",\"Principal\":\"*\",\"Action\":\"sqs:SendMessage\",\"Resource\":\"*\"}";
            String allowed = queueWithStatements("sns-allowed", allow.formatted(topic));
            String dead = queueWithStatements("sns-dead", allow.formatted(topic));
            String otherSource = queueWithStatements("sns-other", allow.formatted(topic + "-other"));
            String denied = queueWithStatements("sns-denied", allow.formatted(topic) + "," + deny);
            String without = owner.createQueue(request -> request.queueName("sns-without"))
                    .queueUrl();
            String arn = "arn:aws:sqs:eu-west-1:111122223333:sns-";
            Map.of("allowed", "dead", "other", "dead", "denied", "dead", "without", "other")
                    .forEach((queue, deadLetters) -> ours.subscribe(request -> request.topicArn(topic)
                            .protocol("sqs")
                            .endpoint(arn + queue)
                            .attributes(Sns.redrivingTo(arn + deadLetters, true))));

            publish(ours, topic);

            assertThat(Stream.of(allowed, dead, otherSource, denied, without))
                    .map(url -> owner.receiveMessage(
                                    request -> request.queueUrl(url).maxNumberOfMessages(10))
                            .messages()
                            .size())
                    .containsExactly(1, 2, 0, 0, 0);
        }
    }

    private static String queueWithStatements(String name, String statements) {
        return owner.createQueue(request -> request.queueName(name)
                        .attributesWithStrings(Map.of("Policy", "{\"Statement\":[" + statements + "]}")))
                .queueUrl();
    }

    /** The queue of another account has to confirm, so it gets the links. */
    @Test
    void aSubscriptionIsAccessibleToTheTopicOwnerAndTheSubscriber() {
        try (SnsClient ours = sns("OWNER", "one");
                SnsClient team = sns("TEAM", "two");
                SnsClient subscriber = sns("GUEST", "four");
                SnsClient stranger = sns("SMALL", "hush-hush")) {
            String topic = topic(ours, "subscribed");
            ours.addPermission(request -> request.topicArn(topic)
                    .label("guest")
                    .awsAccountIds("444455556666")
                    .actionNames("Subscribe"));
            Function<SnsClient, String> subscribe = client -> client.subscribe(
                            request -> request.topicArn(topic).protocol("sms").endpoint(client == ours ? "1" : "2"))
                    .subscriptionArn();
            String own = subscribe.apply(ours);
            String theirs = subscribe.apply(subscriber);
            BiConsumer<SnsClient, String> set = (client, arn) -> client.setSubscriptionAttributes(request ->
                    request.subscriptionArn(arn).attributeName("FilterPolicy").attributeValue("{}"));

            for (SnsClient refused : List.of(team, stranger)) {
                refusedBySns(
                        "SNS:GetSubscriptionAttributes",
                        () -> refused.getSubscriptionAttributes(request -> request.subscriptionArn(theirs)));
                refusedBySns("SNS:SetSubscriptionAttributes", () -> set.accept(refused, theirs));
                refusedBySns("nsubscribe", () -> refused.unsubscribe(request -> request.subscriptionArn(theirs)));
            }
            refusedBySns("SNS:SetSubscriptionAttributes", () -> set.accept(subscriber, own));
            assertThat(team.listSubscriptions().subscriptions()).noneMatch(each -> topic.equals(each.topicArn()));

            set.accept(ours, theirs);
            set.accept(subscriber, theirs);
            subscriber.unsubscribe(request -> request.subscriptionArn(theirs));
            assertThat(ours.listSubscriptionsByTopic(request -> request.topicArn(topic))
                            .subscriptions())
                    .extracting(each -> each.subscriptionArn())
                    .containsExactly(own);
            assertThatThrownBy(() -> ours.subscribe(
                            request -> request.topicArn(topic).protocol("http").endpoint("http://127.0.0.1:1/")))
                    .hasMessageContaining("Pushing messages to the host 127.0.0.1 is not allowed");
        }
    }

    @Test
    void aKeyCanLetATopicSendOnlyToTheQueuesInItsEntry() {
        try (SnsClient crew = sns("CREW", "six")) {
            String topic = topic(crew, "crew-fan-out");
            String prefix = "arn:aws:sqs:eu-west-1:222233334444:";
            String redrive = "{\"deadLetterTargetArn\":\"" + prefix + "bills\"}";

            refusedBySns("the queue bills", () -> subscribe(crew, topic, "sqs", prefix + "bills", Map.of()));
            refusedBySns(
                    "the queue bills",
                    () -> subscribe(crew, topic, "sqs", prefix + "crew-a", Map.of("RedrivePolicy", redrive)));
            String arn = subscribe(crew, topic, "sqs", prefix + "crew-a", Map.of());
            refusedBySns(
                    "the queue bills",
                    () -> crew.setSubscriptionAttributes(request -> request.subscriptionArn(arn)
                            .attributeName("RedrivePolicy")
                            .attributeValue(redrive)));
        }
    }

    @Test
    void theRightToSubscribeGivesNoControlOverTheSubscriptionsOfOthers() {
        try (SnsClient ours = sns("OWNER", "one");
                SnsClient theirs = sns("GUEST", "four")) {
            String topic = topic(ours, "contested");
            String queue = "arn:aws:sqs:eu-west-1:111122223333:contested";
            ours.addPermission(request -> request.topicArn(topic)
                    .label("guest")
                    .awsAccountIds("444455556666")
                    .actionNames("Subscribe"));
            subscribe(theirs, topic, "sqs", queue, Map.of("FilterPolicy", "{\"never\":[1]}"));

            String own = subscribe(ours, topic, "sqs", queue, Map.of());

            assertThat(ours.getSubscriptionAttributes(request -> request.subscriptionArn(own))
                            .attributes())
                    .containsEntry("Owner", "111122223333")
                    .doesNotContainKey("FilterPolicy");
            assertThatThrownBy(() -> subscribe(theirs, topic, "sqs", queue, Map.of()))
                    .hasMessageContaining("Subscription already exists");
        }
    }

    /** A policy can repeat the endpoint thousands of times, as a variable. */
    @Test
    void anOverlongEndpointIsRefusedBeforeThePolicySeesIt() {
        try (SnsClient ours = sns("OWNER", "one");
                SnsClient theirs = sns("GUEST", "four")) {
            String topic = topic(ours, "bounded");

            Sns.assertInvalid("Endpoint", () -> subscribe(theirs, topic, "sms", "1".repeat(4_097), Map.of()));
            subscribe(ours, topic, "sms", "1".repeat(4_096), Map.of());
        }
    }

    private static String subscribe(
            SnsClient client, String topic, String protocol, String endpoint, Map<String, String> attributes) {
        return client.subscribe(request -> request.topicArn(topic)
                        .protocol(protocol)
                        .endpoint(endpoint)
                        .attributes(attributes))
                .subscriptionArn();
    }

    @Test
    void linksInSnsMessagesWorkWithoutASignature() {
        try (SnsClient ours = sns("OWNER", "one")) {
            String topic = topic(ours, "linked");
            String queue = guest.createQueue(
                            request -> request.queueName("linked").attributesWithStrings(Map.of("Policy", """
                                    {"Statement":{"Effect":"Allow","Principal":{"Service":"sns.amazonaws.com"},
                                    "Action":"sqs:SendMessage","Resource":"*"}}""")))
                    .queueUrl();
            ours.subscribe(request ->
                    request.topicArn(topic).protocol("sqs").endpoint("arn:aws:sqs:eu-west-1:444455556666:linked"));

            followLink(queue, "SubscribeURL");
            publish(ours, topic);
            followLink(queue, "UnsubscribeURL");

            assertThat(ours.listSubscriptionsByTopic(request -> request.topicArn(topic))
                            .subscriptions())
                    .isEmpty();
        }
    }

    @Test
    void anArnCannotStandInForTheUnsubscribeLink() {
        try (SnsClient ours = sns("OWNER", "one");
                SnsClient stranger = sns("SMALL", "hush-hush")) {
            String topic = topic(ours, "unsubscribing");
            List<String> queues = new ArrayList<>();
            List<String> arns = new ArrayList<>();
            for (String name : List.of("guarded", "guarded-too", "guarded-pending")) {
                queues.add(guest.createQueue(
                                request -> request.queueName(name).attributesWithStrings(Map.of("Policy", """
                                {"Statement":{"Effect":"Allow","Principal":{"Service":"sns.amazonaws.com"},
                                "Action":"sqs:SendMessage","Resource":"*"}}""")))
                        .queueUrl());
                arns.add(ours.subscribe(request -> request.topicArn(topic)
                                .protocol("sqs")
                                .endpoint("arn:aws:sqs:eu-west-1:444455556666:" + name)
                                .returnSubscriptionArn(true))
                        .subscriptionArn());
            }
            followLink(queues.get(0), "SubscribeURL");
            followLink(queues.get(1), "SubscribeURL");
            publish(ours, topic);
            String otherLink = link(queues.get(1), "UnsubscribeURL");

            for (String arn : List.of(arns.get(0), arns.get(2))) {
                String bare = "/?Action=Unsubscribe&SubscriptionArn=" + arn;
                assertThat(List.of(bare, bare + "&Token=", otherLink.replace(arns.get(1), arn)))
                        .allSatisfy(forged -> assertThat(
                                        new RawSqs(server).get(forged).body())
                                .contains("AuthorizationError"));
                refusedBySns("nsubscribe", () -> stranger.unsubscribe(request -> request.subscriptionArn(arn)));
            }

            assertThat(ours.listSubscriptionsByTopic(request -> request.topicArn(topic))
                            .subscriptions())
                    .hasSize(3);
        }
    }

    @Test
    void requestsThatNeedNoSignatureGiveAccessToNothingElse() {
        RawSqs http = new RawSqs(server);

        for (String target : List.of(
                "/?Action=Unsubscribe&Action=ListTopics",
                "/?Action=ListTopics&Action=Unsubscribe",
                "/?%41ction=ListTopics&Action=Unsubscribe",
                "/actions/ListTopics?Action=Unsubscribe",
                "/SimpleNotificationService-a.pem?Action=ListTopics")) {
            assertThat(http.get(target).body()).as(target).doesNotContain("ListTopicsResult");
        }
        assertThat(http.get("/actuator/prometheus?Action=Unsubscribe").body()).contains("SubscriptionArn Reason");
        assertThat(http.get("/_polyqueue/queues/SimpleNotificationService-a.pem")
                        .status())
                .isEqualTo(401);
    }

    private static void followLink(String queue, String member) {
        RawSqs.Answer answer = new RawSqs(server).get(link(queue, member));
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    }

    /** The path and query of a link in the queue's next message. */
    private static String link(String queue, String member) {
        String body = guest.receiveMessage(
                        request -> request.queueUrl(queue).waitTimeSeconds(20).visibilityTimeout(600))
                .messages()
                .get(0)
                .body();
        String link = JsonMapper.shared().readTree(body).get(member).stringValue();
        return link.substring(server.url().length());
    }

    /** Only on an open API do an MNS access key or an OCI tenancy of 12 digits select an account. */
    @Test
    void keysDecideTheAccountEvenIfTheirIdsLookLikeAccountNumbers() {
        String name = "numbered";
        for (String key : List.of("111122223333", "444455556666")) {
            MNSClient mns = Mns.client(server.url(), SignVersion.V2, key, "one");
            QueueMeta queue = new QueueMeta();
            queue.setQueueName(name);
            mns.createQueue(queue);
            mns.close();
        }
        try (QueueAdminClient oci = Clients.admin(server.url(), Clients.caller("ocid1.tenancy.oc1..111122223333"))) {
            oci.createQueue(CreateQueueRequest.builder()
                    .createQueueDetails(CreateQueueDetails.builder()
                            .displayName(name)
                            .compartmentId(name)
                            .build())
                    .build());
        }

        assertThat(server.bean(QueueService.class).outlines(null))
                .filteredOn(
                        queue -> server.bean(ApiRegistry.class).queueName(queue).equals(name))
                .map(queue -> queue.key().provider().queueApi() + " " + queue.account())
                .containsExactly("MNS " + Mns.ACCOUNT, "MNS 43", "OCI oc1");
    }

    @Test
    void aKeyCanUseOnlyTheQueuesInItsEntry() {
        String bills = create(owner, "bills");
        try (SqsClient team = sqs("TEAM", "two")) {
            String orders = create(team, "team-orders");
            send(team, orders);

            assertThat(orders).endsWith("/111122223333/team-orders");
            assertThat(team.listQueues().queueUrls()).containsExactly(orders);
            assertThat(owner.listQueues().queueUrls()).contains(orders, bills);
            String reason = "because no identity-based policy allows the sqs:";
            refused(reason + "createqueue action", () -> create(team, "bills-2"));
            refused(reason + "sendmessage action", () -> send(team, bills));
            refused(reason + "deletequeue action", () -> team.deleteQueue(request -> request.queueUrl(bills)));
            refused(reason + "getqueueurl action", () -> team.getQueueUrl(request -> request.queueName("bills")));
        }
    }

    @Test
    void aKeyCannotReachOtherQueuesThroughADeadLetterQueue() {
        try (SqsClient crew = sqs("CREW", "six")) {
            String queue = create(crew, "crew-orders");
            create(crew, "crew-failed");

            refused(
                    "because no identity-based policy allows the sqs:createqueue action",
                    () -> crew.createQueue(
                            request -> request.queueName("crew-trap").attributes(deadLettersTo("hidden"))));
            refused(
                    "because no identity-based policy allows the sqs:setqueueattributes action",
                    () -> crew.setQueueAttributes(
                            request -> request.queueUrl(queue).attributes(deadLettersTo("hidden"))));
            crew.setQueueAttributes(request -> request.queueUrl(queue).attributes(deadLettersTo("crew-failed")));
        }
    }

    private static Map<QueueAttributeName, String> deadLettersTo(String queue) {
        return Map.of(
                QueueAttributeName.REDRIVE_POLICY,
                "{\"deadLetterTargetArn\":\"arn:aws:sqs:eu-west-1:222233334444:" + queue + "\",\"maxReceiveCount\":1}");
    }

    @Test
    void aKeyCanUseOnlyTheActionsInItsEntryAndTheirBatches() {
        String queue = create(owner, "sent");
        try (SqsClient sender = sqs("SENDER", "three")) {
            send(sender, queue);
            sender.sendMessageBatch(request ->
                    request.queueUrl(queue).entries(entry -> entry.id("a").messageBody("Hello")));

            refused(
                    "User: arn:aws:iam::111122223333:user/SENDER is not authorized to perform: sqs:receivemessage on resource:"
                            + " arn:aws:sqs:eu-west-1:111122223333:sent",
                    () -> sender.receiveMessage(request -> request.queueUrl(queue)));
            refused("sqs:listqueues", sender::listQueues);
        }
    }

    @Test
    void otherAccountsCanDoWhatThePolicyGrants() {
        String queue = create(owner, "granted");
        refused("because no resource-based policy allows the sqs:sendmessage action", () -> send(guest, queue));

        owner.addPermission(request -> request.queueUrl(queue)
                .label("guests")
                .awsAccountIds("444455556666")
                .actions("SendMessage", "GetQueueUrl"));

        send(guest, queue);
        assertThat(guest.getQueueUrl(request -> request.queueName("granted").queueOwnerAWSAccountId("111122223333"))
                        .queueUrl())
                .isEqualTo(queue);
        refused("sqs:receivemessage", () -> guest.receiveMessage(request -> request.queueUrl(queue)));
        owner.removePermission(request -> request.queueUrl(queue).label("guests"));
        refused("sqs:sendmessage", () -> send(guest, queue));
    }

    @Test
    void aPolicyCannotGrantWhatOnlyOwnersCanDo() {
        String queue = create(owner, "wildcard");
        setPolicy(queue, statement("Allow", "*", "sqs:*"));

        send(guest, queue);
        guest.purgeQueue(request -> request.queueUrl(queue));
        refused("sqs:deletequeue", () -> guest.deleteQueue(request -> request.queueUrl(queue)));
        refused(
                "sqs:setqueueattributes",
                () -> guest.setQueueAttributes(
                        request -> request.queueUrl(queue).attributes(Map.of(QueueAttributeName.POLICY, ""))));
    }

    @Test
    void aDenialWinsAndTheOwnerCanRepairThePolicy() {
        String queue = create(owner, "denied");
        setPolicy(queue, statement("Allow", "*", "sqs:*"), statement("Deny", "*", "sqs:*"));

        refused("with an explicit deny in a resource-based policy", () -> send(guest, queue));
        refused("with an explicit deny in a resource-based policy", () -> send(owner, queue));
        owner.setQueueAttributes(request -> request.queueUrl(queue).attributes(Map.of(QueueAttributeName.POLICY, "")));
        send(owner, queue);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'Action':'*','Resource':'*'",
                "'Principal':{},'Action':'*','Resource':'*'",
                "'Principal':'*','Action':'*'",
                "'Principal':'*','Action':'*','Resource':'incomplete'",
                "'Principal':'*','Action':'sns:*','Resource':'*'",
                "'Principal':'*','Action':'*','Resource':'*','Condition':{'StringLike':{'aws:username':[]}}"
            })
    void aStatementThatNamesNobodyOrNothingNeitherGrantsNorDenies(String elements) {
        String queue = create(owner, "incomplete");
        String statement = ("{'Effect':'%s'," + elements + "}").replace('\'', '"');

        setPolicy(queue, statement.formatted("Allow"));
        refused("because no resource-based policy allows the sqs:sendmessage action", () -> send(guest, queue));

        setPolicy(queue, statement.formatted("Deny"), statement("Allow", "*", "sqs:SendMessage"));
        send(guest, queue);
        send(owner, queue);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'NotPrincipal':{},'Action':'*','Resource':'*'",
                "'NotPrincipal':{'AWS':[]},'Action':'*','Resource':'*'",
                "'Principal':'*','Action':'*','Resource':'*incomplete'",
                "'Principal':'*','Action':'*','NotResource':'other'",
                "'Principal':'*','Action':'*','NotResource':[]"
            })
    void aStatementThatIncludesAQueueOnlyByMistakeGrantsNothingButDenies(String elements) {
        String queue = create(owner, "incomplete");
        String statement = ("{'Effect':'%s'," + elements + "}").replace('\'', '"');

        setPolicy(queue, statement.formatted("Allow"));
        refused("because no resource-based policy allows the sqs:sendmessage action", () -> send(guest, queue));

        setPolicy(queue, statement.formatted("Deny"));
        refused("with an explicit deny in a resource-based policy", () -> send(owner, queue));
    }

    @Test
    void creatingAQueueWithTagsNeedsTheRightToTagIt() {
        try (SqsClient creator = sqs("CREATOR", "seven")) {
            refused(
                    "because no identity-based policy allows the sqs:tagqueue action",
                    () -> creator.createQueue(queue -> queue.queueName("tagged").tags(Map.of("k", "v"))));
            create(creator, "untagged");
        }
        owner.createQueue(queue -> queue.queueName("tagged").tags(Map.of("k", "other")));
    }

    private static void setPolicy(String queue, String... statements) {
        String policy = "{\"Version\":\"2012-10-17\",\"Statement\":[" + String.join(",", statements) + "]}";
        owner.setQueueAttributes(
                request -> request.queueUrl(queue).attributes(Map.of(QueueAttributeName.POLICY, policy)));
    }

    private static String statement(String effect, String principal, String action) {
        return "{\"Effect\":\"%s\",\"Principal\":\"%s\",\"Action\":\"%s\",\"Resource\":\"*\"}"
                .formatted(effect, principal, action);
    }

    @Test
    void ociQueueKeysAreRestrictedByQueueName() {
        try (QueueAdminClient all = oci("owner");
                QueueAdminClient team = oci("team")) {
            create(all, "bills");
            create(team, "team-orders");

            assertThat(list(team)).extracting(QueueSummary::getDisplayName).containsExactly("team-orders");
            List<QueueSummary> queues = list(all);
            assertThat(queues).hasSize(2);
            for (QueueSummary queue : queues) {
                if (queue.getDisplayName().equals("bills")) {
                    refusedByOci(() -> team.getQueue(
                            GetQueueRequest.builder().queueId(queue.getId()).build()));
                } else {
                    refusedByOci(() -> team.purgeQueue(PurgeQueueRequest.builder()
                            .queueId(queue.getId())
                            .purgeQueueDetails(PurgeQueueDetails.builder()
                                    .purgeType(PurgeQueueDetails.PurgeType.Normal)
                                    .build())
                            .build()));
                }
            }
            refusedByOci(() -> create(team, "bills-2"));
        }
    }

    @Test
    void anOciListDoesNotReadTheDeletedQueuesThatAKeyMayNotUse() {
        try (QueueAdminClient all = oci("owner");
                QueueAdminClient team = oci("team")) {
            create(all, "gone", "secret");
            create(all, "gone", "team-gone");
            list(all, "gone")
                    .forEach(queue -> all.deleteQueue(
                            DeleteQueueRequest.builder().queueId(queue.getId()).build()));
            server.database().jdbc().update("UPDATE deleted_resource SET last_state = '?' WHERE name = 'secret'");

            assertThat(list(team, "gone"))
                    .extracting(QueueSummary::getDisplayName)
                    .containsExactly("team-gone");
        }
    }

    private static QueueAdminClient oci(String user) {
        return Clients.admin(
                server.url(),
                SimpleAuthenticationDetailsProvider.builder()
                        .tenantId("t")
                        .userId(user)
                        .fingerprint("f")
                        .privateKeySupplier(new StringPrivateKeySupplier(Clients.KEY))
                        .build());
    }

    private static void create(QueueAdminClient client, String name) {
        create(client, "c", name);
    }

    private static void create(QueueAdminClient client, String compartment, String name) {
        client.createQueue(CreateQueueRequest.builder()
                .createQueueDetails(CreateQueueDetails.builder()
                        .compartmentId(compartment)
                        .displayName(name)
                        .build())
                .build());
    }

    private static List<QueueSummary> list(QueueAdminClient client) {
        return list(client, "c");
    }

    private static List<QueueSummary> list(QueueAdminClient client, String compartment) {
        return client.listQueues(
                        ListQueuesRequest.builder().compartmentId(compartment).build())
                .getQueueCollection()
                .getItems();
    }

    private static void refusedByOci(ThrowingCallable call) {
        BmcException refused = catchThrowableOfType(BmcException.class, call);
        assertThat(refused).isNotNull();
        assertThat(refused.getStatusCode()).isEqualTo(404);
        assertThat(refused.getServiceCode()).isEqualTo("NotAuthorizedOrNotFound");
        assertThat(refused.getMessage()).containsAnyOf("this key may not use ", "not found: queue ocid1");
    }

    @Test
    void mnsKeysAreRestrictedToTheirAccountQueuesAndOperations() throws Exception {
        MNSClient all = Mns.client(server.url(), SignVersion.V4, "OWNER", "one");
        MNSClient team = Mns.client(server.url(), SignVersion.V2, "TEAM", "two");
        try {
            all.createQueue(queue("bills"));
            team.createQueue(queue("team-orders")).batchPutMessage(List.of(new Message("Hello")));

            assertThat(team.listQueue("", "", 10).getResult())
                    .extracting(QueueMeta::getQueueName)
                    .containsExactly("team-orders");
            refusedByMns(() -> team.getQueueRef("bills").putMessage(new Message("Hello")));
            refusedByMns(() -> team.getQueueRef("team-orders").popMessage(0));
            assertThat(all.getQueueRef("team-orders").popMessage(0)).isNotNull();
            assertThat(server.bean(QueueService.class).ofAccount("42"))
                    .extracting(queue -> queue.key().name())
                    .containsExactlyInAnyOrder("bills", "team-orders");
        } finally {
            all.close();
            team.close();
        }
    }

    private static QueueMeta queue(String name) {
        QueueMeta meta = new QueueMeta();
        meta.setQueueName(name);
        return meta;
    }

    private static void refusedByMns(ThrowingCallable call) {
        assertThatThrownBy(call).asString().contains("[Error Code]:AccessDenied");
    }

    @Test
    void tooManyRequestsASecondAreThrottled() {
        try (SqsClient slow = sqs("SLOW", "five");
                SnsClient slowSns = sns("SLOW", "five");
                QueueAdminClient slowOci = oci("slow")) {
            SqsException sqs = firstFailure(SqsException.class, slow::listQueues);
            assertThat(sqs.awsErrorDetails().errorCode()).isEqualTo("RequestThrottled");
            assertThat(sqs.awsErrorDetails().errorMessage())
                    .contains("The key SLOW is limited to 1 requests per second");

            SnsException sns = firstFailure(SnsException.class, slowSns::listTopics);
            assertThat(sns.statusCode()).isEqualTo(400);
            assertThat(sns.awsErrorDetails().errorCode()).isEqualTo("Throttling");
            assertThat(sns.awsErrorDetails().errorMessage()).startsWith("Rate exceeded");

            BmcException oci = firstFailure(BmcException.class, () -> list(slowOci));
            assertThat(oci.getServiceCode()).isEqualTo("TooManyRequests");
            assertThat(oci.getStatusCode()).isEqualTo(429);
        }
        MNSClient slowMns = Mns.client(server.url(), SignVersion.V4, "SLOW", "one");
        try {
            ServiceException mns = firstFailure(ServiceException.class, () -> slowMns.listQueue("", "", 10));
            assertThat(mns.getErrorCode()).isEqualTo("QpsLimitExceeded");
        } finally {
            slowMns.close();
        }
    }

    private static <E extends Exception> E firstFailure(Class<E> type, ThrowingCallable call) {
        return Stream.generate(() -> catchThrowableOfType(type, call))
                .limit(100)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aKeyCanStoreOnlyItsQuotaOfMessages() {
        try (SqsClient small = sqs("SMALL", "hush-hush")) {
            String queue = create(small, "small");
            send(small, queue);
            send(small, queue);

            await().untilAsserted(() -> assertThat(catchThrowableOfType(SqsException.class, () -> send(small, queue)))
                    .isNotNull()
                    .hasMessageContaining("The key SMALL is limited to 2 stored messages, and "));
            small.purgeQueue(request -> request.queueUrl(queue));
            await().ignoreExceptions().untilAsserted(() -> send(small, queue));
        }
    }

    @Test
    void aKeyCanPublishOnlyUntilItsQueuesReachItsMessageQuota() {
        try (SnsClient ours = sns("OWNER", "one");
                SnsClient herald = sns("HERALD", "nine")) {
            String topic = topic(ours, "quota");
            queueWithStatements("sns-quota", """
                    {"Effect":"Allow","Principal":{"Service":"sns.amazonaws.com"},"Action":"SQS:SendMessage","Resource":"*"}""");
            ours.subscribe(request ->
                    request.topicArn(topic).protocol("sqs").endpoint("arn:aws:sqs:eu-west-1:111122223333:sns-quota"));
            publish(herald, topic);
            publish(herald, topic);

            await().untilAsserted(() -> assertThatThrownBy(() -> publish(herald, topic))
                    .hasMessageContaining("The key HERALD is limited to 2 stored messages, and "));
        }
    }

    @Test
    void noServerPageShowsASecret() {
        String links = get("/actuator");
        List<String> pages = Pattern.compile("\"href\":\"[^\"]*(/actuator[^\"{]*)\"")
                .matcher(links)
                .results()
                .map(link -> link.group(1))
                .toList();

        assertThat(pages).contains("/actuator/health", "/actuator/prometheus");
        for (String page : pages) {
            assertThat(get(page)).as(page).doesNotContain("hush-hush");
        }
    }

    private static String get(String path) {
        return Http.send(Http.request(server.url() + path).header("Authorization", TestUsers.basic(TestUsers.OPERATOR)))
                .body();
    }

    @Test
    void onlyAnUnlimitedKeyOfTheAccountReadsItsTextMessages() {
        try (SnsClient publisher = sns("PUBLISHER", "eight")) {
            publisher.publish(request -> request.phoneNumber("+15550100").message("Code 42"));
        }
        String path = "/_aws/sns/sms-messages?accountId=111122223333&region=eu-west-1";

        assertThat(new RawSqs(server).get(path).body()).contains("MissingAuthenticationToken");
        assertThat(signedGet(path, "OWNER", "one")).contains("Code 42");
        Map.of("GUEST", "four", "TEAM", "two", "PUBLISHER", "eight")
                .forEach((key, secret) ->
                        assertThat(signedGet(path, key, secret)).contains("AuthorizationError"));
    }

    private static String signedGet(String path, String key, String secret) {
        RawSqs http = new RawSqs(server);
        HttpRequest.Builder request = http.request(path);
        AwsV4HttpSigner.create()
                .sign(sign -> sign.identity(AwsBasicCredentials.create(key, secret))
                        .request(SdkHttpRequest.builder()
                                .method(SdkHttpMethod.GET)
                                .uri(URI.create(server.url() + path))
                                .build())
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "sns")
                        .putProperty(AwsV4HttpSigner.REGION_NAME, "eu-west-1"))
                .request()
                .forEachHeader((name, values) -> {
                    if (!name.equalsIgnoreCase("Host")) {
                        request.header(name, values.get(0));
                    }
                });
        return http.send(request).body();
    }
}
