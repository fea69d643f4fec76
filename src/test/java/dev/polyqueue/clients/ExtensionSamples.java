package dev.polyqueue.clients;

import static dev.polyqueue.junit.Events.deleted;
import static dev.polyqueue.junit.Events.lateDelete;
import static dev.polyqueue.junit.Events.received;
import static dev.polyqueue.junit.Events.sent;
import static dev.polyqueue.junit.FaultSpec.error;
import static dev.polyqueue.junit.TriggerSpec.handler;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.amazonaws.auth.DefaultAWSCredentialsProviderChain;
import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.junit.PolyqueueTest;
import dev.polyqueue.junit.PolyqueueTest.Account;
import dev.polyqueue.testing.Sample;
import dev.polyqueue.testing.SampleFilter;
import io.awspring.cloud.autoconfigure.AwsSyncClientCustomizer;
import io.awspring.cloud.autoconfigure.core.AwsAutoConfiguration;
import io.awspring.cloud.autoconfigure.core.AwsClientBuilderConfigurer;
import io.awspring.cloud.autoconfigure.core.AwsConnectionDetails;
import io.awspring.cloud.autoconfigure.core.CredentialsProviderAutoConfiguration;
import io.awspring.cloud.autoconfigure.core.RegionProviderAutoConfiguration;
import io.awspring.cloud.autoconfigure.sns.SnsClientCustomizer;
import io.awspring.cloud.autoconfigure.sqs.SqsAutoConfiguration;
import io.awspring.cloud.sqs.annotation.SqsListener;
import io.awspring.cloud.sqs.operations.SqsTemplate;
import io.quarkus.test.junit.QuarkusIntegrationTest;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.services.lambda.LambdaClient;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sns.SnsClientBuilder;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.SqsClientBuilder;
import software.amazon.awssdk.services.sts.StsClient;

/** Tests as users write them, which {@link JUnitExtensionIT} runs in a JVM of their own, classes in parallel. */
@Sample
final class ExtensionSamples {

    private static final String QUEUES = "clients/queues.yaml";

    /** Accounts that must have been deleted when the tests have ended. */
    private static final Set<Polyqueue> finished = ConcurrentHashMap.newKeySet();

    private ExtensionSamples() {}

    /** Prints a line for each test, and for each class that fails. With the argument Version1, runs only that. */
    public static void main(String[] args) throws IOException {
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.WARN);
        if (List.of(args).contains(Version1.class.getSimpleName())) {
            run(Version1.class);
            return;
        }
        run(
                OwnAccounts.class,
                Parallel.class,
                PerClass.class,
                OneInstance.class,
                PerTestAccountWithOneInstance.class,
                DefaultAccounts.class,
                Failing.class,
                Warned.class,
                WithoutQueueFile.class,
                SeparateProcess.class,
                Version1.class,
                StartedByAnExtension.class,
                OtherEmulator.class,
                OtherServices.class);
        System.out.println("keys afterwards: " + System.getProperty("aws.accessKeyId") + " "
                + System.getProperty("aws.bearerTokenBedrock"));
        run(SharedByInvocations.class, OwnInInvocations.class, SlowConsumer.class);
        run(OneAfterAnother.class);
        run(
                TeardownSamples.StoppedAfterEach.class,
                TeardownSamples.ClosedByJUnit.class,
                TeardownSamples.ClosedBeforeTheReset.class,
                TeardownSamples.StoppedAfterAll.class,
                TeardownSamples.StoppedByALaterExtension.class,
                TeardownSamples.StoppedBySpring.class);
        System.out.println("requests: " + TeardownSamples.requestsOf(() -> run(TeardownSamples.WithoutTeardown.class)));
        run(Unrelated.class);
        run(FirstInContext.class, SecondInContext.class);
        run(TriggeredForTheClass.class);
        run(TriggeredForATest.class);
        run(FromTemplate.class, WithOtherParameters.class, FromSeveralFiles.class);
        System.setProperty("aws.endpointUrlLambda", "http://lambda.example");
        run(OwnLambdaEndpoint.class);
        run(InitializedEarly.class);
        run(WithCachedContext.class);
        run(BesideCachedContext.class);
        run(OwnKeysBesideCachedContext.class);
        for (Polyqueue account : finished) {
            try {
                System.out.println("left: " + account.queueUrl("orders"));
            } catch (RuntimeException | AssertionError deleted) {
                System.out.println("deleted: " + account.account());
            }
        }
        ProcessHandle.current().descendants().forEach(process -> System.out.println("process: " + process.pid()));
        System.out.println("exiting");
        System.exit(0);
    }

    private static void run(Class<?>... classes) {
        TestExecutionListener printer = new TestExecutionListener() {
            @Override
            public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                String name = test.getUniqueId().replaceAll(".*Samples\\$(\\w+)](.*method:(\\w+))?.*", "$1.$3");
                if (result.getThrowable().isPresent()) {
                    Throwable failure = result.getThrowable().get();
                    String text = failure + " " + failure.getCause() + " " + List.of(failure.getSuppressed());
                    System.out.println("failed: " + name + " " + text.replaceAll("\\R", " "));
                } else if (test.isTest()) {
                    System.out.println("passed: " + name);
                }
            }
        };
        SampleFilter.launcherForSamples()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClasses(classes))
                                .filters(EngineFilter.includeEngines("junit-jupiter"))
                                .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "false")
                                .configurationParameter("junit.jupiter.execution.parallel.enabled", "true")
                                .configurationParameter(
                                        "junit.jupiter.execution.parallel.config.fixed.max-pool-size", "20")
                                .build(),
                        printer);
    }

    /** Without an endpoint, a region or credentials. */
    private static SqsClientBuilder withDefaults() {
        return SqsClient.builder().httpClientBuilder(UrlConnectionHttpClient.builder());
    }

    /** Shows that the client is in the account, and that nothing is left of another test. */
    private static void sendTheOnlyOrder(SqsClient sqs, Polyqueue polyqueue) {
        String orders = sqs.getQueueUrl(queue -> queue.queueName("orders")).queueUrl();
        sqs.sendMessage(send -> send.queueUrl(orders).messageBody("42"));
        assertThat(polyqueue.events(sent("orders"))).hasSize(1);
    }

    @PolyqueueTest(queues = QUEUES)
    @Execution(CONCURRENT)
    static class OwnAccounts {

        final SqsClient sqs = withDefaults().build();
        final Polyqueue ofConstructor;

        OwnAccounts(Polyqueue polyqueue) {
            ofConstructor = polyqueue;
            assertThat(finished.add(polyqueue)).isTrue();
        }

        @BeforeAll
        static void noClientWouldCallAws() {
            assertThat(System.getProperty("aws.endpointUrlSqs")).endsWith(".invalid");
        }

        @RepeatedTest(2)
        void hasItsOwnAccount(Polyqueue polyqueue) {
            assertThat(polyqueue).isSameAs(ofConstructor);
            sendTheOnlyOrder(sqs, polyqueue);
        }

        @Test
        @Disabled("its account must be deleted too")
        void isDisabled() {}

        @Nested
        class Inner {

            @Test
            void hasItsOwnAccount(Polyqueue polyqueue) {
                sendTheOnlyOrder(sqs, polyqueue);
            }
        }
    }

    @PolyqueueTest(queues = "src/test/resources/" + QUEUES, account = Account.PER_TEST, systemProperties = false)
    @Execution(CONCURRENT)
    static class Parallel {

        static final CyclicBarrier BOTH = new CyclicBarrier(2);

        @RepeatedTest(2)
        void runsBesideAnother(Polyqueue polyqueue) throws Exception {
            BOTH.await(2, MINUTES);
            assertThat(System.getProperty("aws.accessKeyId")).isNotEqualTo(polyqueue.accessKeyId());
            sendTheOnlyOrder(JUnitClientIT.client(polyqueue), polyqueue);
        }
    }

    @PolyqueueTest(queues = QUEUES, systemProperties = false)
    @Execution(CONCURRENT)
    static class PerClass {

        static SqsClient sqs;

        @BeforeAll
        static void start(Polyqueue polyqueue) {
            sqs = JUnitClientIT.client(polyqueue);
            finished.add(polyqueue);
        }

        @RepeatedTest(2)
        void sharesAnAccount(Polyqueue polyqueue) {
            sendTheOnlyOrder(sqs, polyqueue);
        }

        @Nested
        class Inner {

            @Test
            void sharesAnAccount(Polyqueue polyqueue) {
                sendTheOnlyOrder(sqs, polyqueue);
            }
        }
    }

    @PolyqueueTest(queues = QUEUES)
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class OneInstance {

        final SqsClient sqs = withDefaults().build();

        @RepeatedTest(2)
        void sharesAnAccount(Polyqueue polyqueue) {
            sendTheOnlyOrder(sqs, polyqueue);
        }
    }

    @PolyqueueTest(queues = QUEUES)
    @ParameterizedClass
    @ValueSource(ints = {1, 2})
    static class SharedByInvocations {

        static SqsClient sqs;

        @Parameter
        int invocation;

        @BeforeAll
        static void start(Polyqueue polyqueue) {
            sqs = JUnitClientIT.client(polyqueue);
        }

        @Test
        void sharesAnAccount(Polyqueue polyqueue) {
            sendTheOnlyOrder(sqs, polyqueue);
        }

        @Nested
        class Inner {

            @Test
            void sharesAnAccount(Polyqueue polyqueue) {
                sendTheOnlyOrder(sqs, polyqueue);
            }
        }
    }

    @PolyqueueTest(queues = QUEUES)
    @ParameterizedClass
    @ValueSource(ints = {1, 2})
    static class OwnInInvocations {

        static final Set<String> ACCOUNTS = ConcurrentHashMap.newKeySet();

        @Parameter
        int invocation;

        @Test
        void hasItsOwnAccount(Polyqueue polyqueue) {
            assertThat(ACCOUNTS.add(polyqueue.account())).isTrue();
            sendTheOnlyOrder(withDefaults().build(), polyqueue);
        }
    }

    @PolyqueueTest(queues = "clients/dead-letters.yaml")
    static class SlowConsumer {

        final SqsClient sqs = withDefaults().build();
        String receiptHandle;

        @BeforeEach
        void holdAMessageUntilItIsDeadLettered(Polyqueue polyqueue) {
            sendTheOnlyOrder(sqs, polyqueue);
            receiptHandle = sqs.receiveMessage(receive -> receive.queueUrl(polyqueue.queueUrl("orders")))
                    .messages()
                    .get(0)
                    .receiptHandle();
            polyqueue.advance(Duration.ofMinutes(1));
            sqs.receiveMessage(receive -> receive.queueUrl(polyqueue.queueUrl("orders")));
            polyqueue.advanceUntilDeadLettered("orders");
        }

        @AfterEach
        void finish(Polyqueue polyqueue) {
            sqs.deleteMessage(
                    delete -> delete.queueUrl(polyqueue.queueUrl("orders")).receiptHandle(receiptHandle));
        }

        @Test
        void deletesWhileItStops() {}

        @Test
        void isExpected(Polyqueue polyqueue) {
            finish(polyqueue);
            polyqueue.expect(lateDelete("orders"));
        }
    }

    @PolyqueueTest(account = Account.PER_TEST)
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class PerTestAccountWithOneInstance {

        @Test
        void test() {}
    }

    static class Starter implements BeforeAllCallback {

        static SqsClient sqs;

        @Override
        public void beforeAll(ExtensionContext context) {
            sqs = withDefaults().build();
        }
    }

    @ExtendWith(Starter.class)
    @PolyqueueTest(queues = QUEUES, account = Account.SHARED)
    static class StartedByAnExtension {

        @Test
        void hasTheAccount(Polyqueue polyqueue) {
            finished.add(polyqueue);
            assertThat(Starter.sqs.serviceClientConfiguration().endpointOverride())
                    .contains(polyqueue.endpoint());
            sendTheOnlyOrder(Starter.sqs, polyqueue);
        }
    }

    /** Comes before Polyqueue's extension, and so runs before the next test's keys are set. */
    static class BeforeTheNextAccount implements TestInstancePreConstructCallback {

        @Override
        public void preConstructTestInstance(TestInstanceFactoryContext instance, ExtensionContext context) {
            OneAfterAnother.nothingIsLeft();
        }
    }

    @ExtendWith(BeforeTheNextAccount.class)
    @PolyqueueTest(queues = QUEUES)
    static class OneAfterAnother {

        static final Set<Polyqueue> EARLIER = ConcurrentHashMap.newKeySet();

        @AfterAll
        static void nothingIsLeft() {
            EARLIER.forEach(
                    account -> assertThatIllegalArgumentException().isThrownBy(() -> account.queueUrl("orders")));
        }

        @RepeatedTest(3)
        void hasItsQueues(Polyqueue polyqueue) {
            assertThat(polyqueue.queueUrl("orders")).contains(polyqueue.account());
            polyqueue.trigger("orders", handler((event, context) -> "done"));
            EARLIER.add(polyqueue);
        }
    }

    /** JUnit reads the extension's field, which initializes the class, before it reports the start of the class. */
    @PolyqueueTest
    static class InitializedEarly {

        @RegisterExtension
        static final Extension EXTENSION = new Extension() {};

        static final String ENDPOINT = System.getProperty("aws.endpointUrlSqs");
        static final String ACCESS_KEY = System.getProperty("aws.accessKeyId");

        @Test
        void wasRedirected() {
            assertThat(ENDPOINT).endsWith(".invalid");
            assertThat(ACCESS_KEY).isEqualTo("polyqueue");
        }
    }

    @PolyqueueTest
    @SpringJUnitConfig(OwnCredentials.class)
    static class WithCachedContext {

        static volatile String accessKey;

        @RepeatedTest(2)
        void hasTheProperties(Polyqueue polyqueue, RepetitionInfo repetition) {
            accessKey = polyqueue.accessKeyId();
            assertThat(System.getProperty("aws.accessKeyId")).isEqualTo(polyqueue.accessKeyId());
            if (repetition.getCurrentRepetition() == 1) {
                System.setProperty("aws.accessKeyId", "original"); // the second run must not get this key
            }
        }
    }

    static class BesideCachedContext {

        @RepeatedTest(2)
        void keepsOnlyTheApplicationsKeys() {
            assertThat(System.getProperty("aws.accessKeyId")).isEqualTo(WithCachedContext.accessKey);
            assertThat(System.getProperty("alibabacloud.accessKeyId")).isEqualTo(WithCachedContext.accessKey);
            assertThat(System.getProperty("aws.bearerTokenBedrock")).isEqualTo("polyqueue");
            assertThat(System.getProperty("aws.endpointUrlSqs")).isNull();
            assertThat(System.getProperty("aws.region")).isEqualTo("eu-north-1");
            System.clearProperty("aws.accessKeyId"); // the second run must not fall back to the environment's
        }

        @Test
        void needsRealKeys() {
            throw new IllegalStateException("InvalidAccessKeyId");
        }
    }

    static class OwnKeysBesideCachedContext {

        @BeforeAll
        static void chooseKeys() {
            System.setProperty("aws.accessKeyId", "minio");
        }

        @Test
        void areKept() {
            assertThat(System.getProperty("aws.accessKeyId")).isEqualTo("minio");
        }
    }

    /** Runs when all earlier contexts have been closed. */
    static class Unrelated {

        @RegisterExtension
        static final Extension EXTENSION = new Extension() {};

        static {
            System.setProperty("aws.region", "eu-north-1");
        }

        @Test
        void hasItsOwnProperties() {
            assertThat(System.getProperty("aws.accessKeyId")).isEqualTo("original");
            assertThat(System.getProperty("aws.endpointUrlSqs")).isNull();
            assertThat(System.getProperty("aws.bearerTokenBedrock")).isNull();
            assertThat(System.getProperty("aws.region")).isEqualTo("eu-north-1");
        }
    }

    @PolyqueueTest
    static class Version1 {

        @Test
        void getsDummyKeys(Polyqueue polyqueue) {
            assertThat(new DefaultAWSCredentialsProviderChain().getCredentials().getAWSAccessKeyId())
                    .isEqualTo(polyqueue.accessKeyId());
            assertThat(System.getProperty("aws.bearerTokenBedrock")).isEqualTo("polyqueue");
        }
    }

    @QuarkusIntegrationTest
    @PolyqueueTest
    static class SeparateProcess {

        @Test
        void test() {}
    }

    @PolyqueueTest(queues = QUEUES, account = Account.DEFAULT)
    static class DefaultAccounts {

        @RepeatedTest(2)
        void seesAnyCredentials(Polyqueue polyqueue) {
            sendTheOnlyOrder(
                    withDefaults().credentialsProvider(fixedCredentials()).build(), polyqueue);
        }
    }

    private static AwsCredentialsProvider fixedCredentials() {
        return StaticCredentialsProvider.create(AwsBasicCredentials.create("fixed", "fixed"));
    }

    @PolyqueueTest(queues = QUEUES)
    static class Failing {

        @BeforeEach
        void send(Polyqueue polyqueue) {
            sendTheOnlyOrder(withDefaults().build(), polyqueue);
            finished.add(polyqueue);
        }

        @Test
        void faultWithoutHit(Polyqueue polyqueue) {
            polyqueue.inject(error("PurgeQueue"));
        }

        @Test
        void exception(Polyqueue polyqueue) {
            polyqueue.inject(error("PurgeQueue"));
            throw new IllegalStateException("a bug");
        }

        @Test
        void check(Polyqueue polyqueue) {
            polyqueue.expect(deleted("orders"), Duration.ofMillis(1));
        }
    }

    @PolyqueueTest(queues = QUEUES, account = Account.SHARED)
    static class Warned {

        @RepeatedTest(2)
        void lacksAPolicy(Polyqueue polyqueue, RepetitionInfo repetition) {
            SnsClient sns = SnsClient.builder()
                    .httpClientBuilder(UrlConnectionHttpClient.builder())
                    .build();
            String topic = sns.createTopic(create -> create.name("unwelcome" + repetition.getCurrentRepetition()))
                    .topicArn();
            String queue = "arn:aws:sqs:" + polyqueue.region() + ":" + polyqueue.account() + ":orders";
            sns.subscribe(subscribe -> subscribe.topicArn(topic).protocol("sqs").endpoint(queue));
            sns.publish(publish -> publish.topicArn(topic).message("one"));

            Polyqueue other = Polyqueue.createAccount(polyqueue.endpoint());
            assertThat(other.warnings()).isEmpty();
            other.deleteAccount();
        }
    }

    @PolyqueueTest(queues = "missing.yaml")
    static class WithoutQueueFile {

        @Test
        void test() {}
    }

    @ImportAutoConfiguration({
        RegionProviderAutoConfiguration.class,
        CredentialsProviderAutoConfiguration.class,
        AwsAutoConfiguration.class,
        SqsAutoConfiguration.class
    })
    static class SpringCloudAws {}

    static class Billing implements DisposableBean {

        @Autowired
        SqsTemplate sqs;

        @SqsListener("orders")
        void bill(String order) {
            sqs.send("invoices", order); // which caches the URL of the queue
        }

        @Override
        public void destroy() {
            sqs.send("invoices", "last");
            System.out.println("the application has stopped before the server");
        }
    }

    @SpringJUnitConfig({SpringCloudAws.class, Billing.class})
    @PolyqueueTest(queues = QUEUES, systemProperties = false, resetTimeout = "1m")
    @TestPropertySource(
            properties = {
                "spring.cloud.aws.sqs.endpoint=http://localhost:1",
                "spring.cloud.aws.region.static=eu-north-1",
                "spring.cloud.aws.credentials.access-key=production",
                "spring.cloud.aws.credentials.secret-key=production"
            })
    @Execution(CONCURRENT)
    abstract static class InContext {

        static final Set<Polyqueue> ACCOUNTS = ConcurrentHashMap.newKeySet();

        @Autowired
        SqsTemplate sqs;

        @Test
        void sharesAnAccount(Polyqueue polyqueue, @Autowired AwsCredentialsProvider credentials) {
            ACCOUNTS.add(polyqueue);
            assertThat(ACCOUNTS).hasSize(1);
            assertThat(credentials.resolveCredentials().accessKeyId()).isEqualTo(polyqueue.accessKeyId());

            sqs.send("orders", "42");

            assertThat(polyqueue.expect(sent("invoices"), Duration.ofMinutes(1)))
                    .hasSize(1);
            assertThat(polyqueue.events(sent("orders"))).hasSize(1);
        }
    }

    static class FirstInContext extends InContext {}

    static class SecondInContext extends InContext {}

    /** Its subclasses share a context, whose account outlives each of them. */
    @PolyqueueTest(queues = QUEUES)
    @SpringJUnitConfig(OwnCredentials.class)
    abstract static class Triggered {

        static void send(Polyqueue polyqueue) {
            withDefaults()
                    .build()
                    .sendMessage(
                            send -> send.queueUrl(polyqueue.queueUrl("orders")).messageBody("42"));
        }
    }

    static class TriggeredForTheClass extends Triggered {

        @BeforeAll
        static void attach(Polyqueue polyqueue) {
            polyqueue.trigger("orders", handler((event, context) -> "done"));
        }

        @RepeatedTest(2)
        void isTriggered(Polyqueue polyqueue) {
            send(polyqueue);
            polyqueue.awaitIdle("orders", Duration.ofMinutes(1));
        }
    }

    static class TriggeredForATest extends Triggered {

        @RepeatedTest(2)
        void findsNoEarlierTrigger(Polyqueue polyqueue) {
            send(polyqueue);
            polyqueue.expectNone(received("orders").allowPending());

            polyqueue.trigger("orders", handler((event, context) -> "done"));

            polyqueue.awaitIdle("orders", Duration.ofMinutes(1));
            LambdaClient lambda = LambdaClient.builder()
                    .httpClientBuilder(UrlConnectionHttpClient.builder())
                    .build();
            assertThat(System.getProperty("aws.endpointUrlLambda"))
                    .isEqualTo(polyqueue.endpoint().toString());
            assertThat(lambda.listEventSourceMappings().eventSourceMappings()).hasSize(1);
        }
    }

    @PolyqueueTest(queues = "clients/template.yaml", parameters = "Stage=one")
    @SpringJUnitConfig(OwnCredentials.class)
    static class FromTemplate {

        @BeforeAll
        static void attach(Polyqueue polyqueue) {
            polyqueue.trigger("Billing", handler((event, context) -> "done"));
        }

        @RepeatedTest(2)
        void isTriggered(Polyqueue polyqueue) {
            String url = polyqueue.environment("Billing").get("QUEUE_URL");
            assertThat(url).endsWith("/orders-one");
            withDefaults().build().sendMessage(send -> send.queueUrl(url).messageBody("42"));
            polyqueue.expect(deleted("Orders"), Duration.ofMinutes(1));
        }
    }

    @PolyqueueTest(
            queues = "clients/template.yaml",
            parameters = {"Stage=two", "table=a=b"})
    @SpringJUnitConfig(OwnCredentials.class)
    static class WithOtherParameters {

        @Test
        void hasAnotherContext(Polyqueue polyqueue) {
            assertThat(Map.copyOf(polyqueue.environment("Billing")))
                    .isEqualTo(Map.of("QUEUE_URL", polyqueue.queueUrl("orders-two"), "TABLE", "a=b"));
        }
    }

    @PolyqueueTest(queues = {"templates/cdk-app", "templates/serverless.template.json"})
    static class FromSeveralFiles {

        @Test
        void hasTheQueuesOfAllStacks(Polyqueue polyqueue) {
            assertThat(polyqueue.environment("Biller").get("ORDERS_URL")).isEqualTo(polyqueue.queueUrl("Orders"));
            assertThat(polyqueue.queueUrl("serverless.OrdersQueue")).isNotEqualTo(polyqueue.queueUrl("Orders"));
        }
    }

    @PolyqueueTest
    static class OwnLambdaEndpoint {

        @Test
        void isKept() {
            assertThat(System.getProperty("aws.endpointUrlLambda")).isEqualTo("http://lambda.example");
        }
    }

    static class OwnCredentials {

        @Bean
        AwsCredentialsProvider credentials() {
            return fixedCredentials();
        }
    }

    @PolyqueueTest
    @SpringJUnitConfig({OwnCredentials.class, SpringCloudAws.class})
    @DirtiesContext
    static class OtherServices {

        /** Builds a client as Spring Cloud AWS does for S3, with an endpoint that is not among Spring's properties. */
        @Test
        void keepTheirEndpointsAndGetDummyKeys(Polyqueue polyqueue, ApplicationContext context) {
            URI other = URI.create("http://localhost:1");
            StsClient client = context.getBean(AwsClientBuilderConfigurer.class)
                    .configureSyncClient(
                            StsClient.builder()
                                    .endpointOverride(other)
                                    .httpClientBuilder(UrlConnectionHttpClient.builder()),
                            null,
                            context.getBean(AwsConnectionDetails.class),
                            null,
                            context.getBeanProvider(AwsSyncClientCustomizer.class)
                                    .orderedStream())
                    .build();

            assertThat(client.serviceClientConfiguration().endpointOverride()).contains(other);
            assertThat(client.serviceClientConfiguration()
                            .credentialsProvider()
                            .resolveIdentity()
                            .join()
                            .accessKeyId())
                    .isEqualTo(polyqueue.accessKeyId());
        }
    }

    @PolyqueueTest(queues = QUEUES)
    @SpringJUnitConfig({OwnCredentials.class, SpringCloudAws.class})
    @TestPropertySource(
            properties = {
                "spring.cloud.aws.s3.endpoint=http://localhost:1",
                "spring.cloud.aws.sns.endpoint=http://localhost:1",
                "shop.orders=${polyqueue.queue-url.orders}"
            })
    @DirtiesContext(classMode = DirtiesContext.ClassMode.AFTER_EACH_TEST_METHOD)
    static class OtherEmulator {

        @RepeatedTest(2)
        void keepsItsServices(
                Polyqueue polyqueue,
                ApplicationContext context,
                @Autowired SqsTemplate sqs,
                @Value("${shop.orders}") String orders) {
            assertThat(finished.add(polyqueue)).isTrue();
            assertThat(context.getBean(AwsConnectionDetails.class).getEndpoint())
                    .isNull();
            assertThat(orders).isEqualTo(polyqueue.queueUrl("orders"));

            sendTheOnlyOrder(withDefaults().build(), polyqueue);
            sqs.send("invoices", "42");
            polyqueue.expect(sent("invoices"));

            SnsClientBuilder sns = SnsClient.builder().httpClientBuilder(UrlConnectionHttpClient.builder());
            assertThat(sns.build().createTopic(topic -> topic.name("news")).topicArn())
                    .contains(polyqueue.account());
            sns.endpointOverride(URI.create("http://localhost:1")).credentialsProvider(fixedCredentials());
            context.getBean(SnsClientCustomizer.class).customize(sns);
            assertThat(sns.build().listTopics().topics()).hasSize(1);
            StsClient sts = StsClient.builder()
                    .httpClientBuilder(UrlConnectionHttpClient.builder())
                    .build();
            assertThat(sts.getCallerIdentity().account()).isEqualTo(polyqueue.account());
        }
    }
}
