package dev.polyqueue.clients;

import static dev.polyqueue.junit.Events.sent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.launcher.EngineFilter.includeEngines;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.client.MNSClientBuilder;
import com.aliyun.mns.model.Message;
import com.aliyun.teaopenapi.Client;
import com.aliyun.teaopenapi.models.Config;
import com.aliyun.teaopenapi.models.OpenApiRequest;
import com.aliyun.teaopenapi.models.Params;
import com.aliyun.teautil.models.RuntimeOptions;
import com.aliyuncs.auth.DefaultCredentialsProvider;
import com.amazonaws.ClientConfiguration;
import com.amazonaws.auth.AWSStaticCredentialsProvider;
import com.amazonaws.auth.BasicAWSCredentials;
import com.amazonaws.client.builder.AwsClientBuilder.EndpointConfiguration;
import com.amazonaws.services.sqs.AmazonSQS;
import com.amazonaws.services.sqs.AmazonSQSClientBuilder;
import com.oracle.bmc.auth.AuthenticationDetailsProvider;
import com.oracle.bmc.auth.ConfigFileAuthenticationDetailsProvider;
import com.oracle.bmc.http.client.ProxyConfiguration;
import com.oracle.bmc.http.client.StandardClientProperties;
import com.oracle.bmc.queue.QueueAdminAsyncClient;
import com.oracle.bmc.queue.QueueAdminClient;
import com.oracle.bmc.queue.QueueAsyncClient;
import com.oracle.bmc.queue.QueueClient;
import com.oracle.bmc.queue.model.PutMessagesDetails;
import com.oracle.bmc.queue.model.PutMessagesDetailsEntry;
import com.oracle.bmc.queue.requests.GetMessagesRequest;
import com.oracle.bmc.queue.requests.GetQueueRequest;
import com.oracle.bmc.queue.requests.PutMessagesRequest;
import com.oracle.bmc.retrier.RetryConfiguration;
import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.junit.PolyqueueTest;
import dev.polyqueue.testing.Sample;
import dev.polyqueue.testing.SampleFilter;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.core.env.Environment;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.lambda.LambdaClient;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * Applications with the clouds' endpoints and a developer's credentials, for {@link CloudsIT}. They run in a JVM of
 * their own, whose arguments name the classes.
 */
@Sample
final class CloudSample {

    static final String OCI_ADMIN = "messaging.eu-frankfurt-1.oci.oraclecloud.com";
    static final String OCI_CELL = "cell-1.queue." + OCI_ADMIN;
    static final String MNS = "1234567890.mns.cn-hangzhou.aliyuncs.com";
    static final String MNS_MANAGEMENT = "mns-open.cn-hangzhou.aliyuncs.com";
    static final String SQS = "sqs.us-east-1.amazonaws.com";
    static final String SNS = "sns.us-iso-east-1.c2s.ic.gov";
    static final String LAMBDA = "lambda.cn-north-1.amazonaws.com.cn";
    static final List<String> HOSTS = List.of(OCI_ADMIN, OCI_CELL, MNS, MNS_MANAGEMENT, SQS, SNS, LAMBDA);

    private CloudSample() {}

    public static void main(String[] args) {
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        var classes = Stream.of(args).map(name -> selectClass(CloudSample.class.getName() + "$" + name));
        var jupiter = request()
                .filters(includeEngines("junit-jupiter"))
                .configurationParameter("junit.jupiter.execution.parallel.enabled", "false");
        SampleFilter.launcherForSamples()
                .execute(jupiter.selectors(classes.toList()).build(), results);
        results.getSummary().printFailuresTo(new PrintWriter(System.out, true, StandardCharsets.UTF_8));
        System.out.println("passed: " + results.getSummary().getTestsSucceededCount());
        if (List.of(args).contains(AwsWithoutPolyqueue.class.getSimpleName())) {
            System.out.println("afterwards: " + catchThrowable(OwnAwsKeys::purge));
        }
        System.exit(results.getSummary().getTotalFailureCount() == 0 ? 0 : 1);
    }

    private static AuthenticationDetailsProvider developer() throws IOException {
        return new ConfigFileAuthenticationDetailsProvider("DEFAULT");
    }

    /** The listener that {@link CloudsIT} puts in the place of the clouds and of a proxy. */
    private static int listenerPort() {
        return Integer.getInteger("listener.port");
    }

    private static MNSClient mnsClient(String endpoint) {
        return MNSClientBuilder.create()
                .accountEndpoint(endpoint)
                .region("cn-hangzhou")
                .accessKeyId("LTAIDEVELOPER")
                .accessKeySecret("secret")
                .build();
    }

    private static URI atListener(String host) {
        return URI.create("http://" + host + ":" + listenerPort());
    }

    private static <B extends AwsClientBuilder<B, ?>> B withOwnKeys(B builder, String host) {
        return builder.endpointOverride(atListener(host))
                .region(Region.US_EAST_1)
                .credentialsProvider(
                        StaticCredentialsProvider.create(AwsBasicCredentials.create("AKIADEVELOPER", "secret")));
    }

    private static URL url(String host) throws IOException {
        return URI.create("http://" + host + "/").toURL();
    }

    private static void assertRefused(String host, ThrowingCallable call) {
        assertThatThrownBy(call)
                .hasMessageContainingAll(
                        "blocked a request to " + host + ". Configure the application's", "polyqueue.endpoint()");
    }

    @PolyqueueTest(systemProperties = false)
    static class Refused {

        private final GetMessagesRequest receive = GetMessagesRequest.builder()
                .queueId("orders")
                .retryConfiguration(RetryConfiguration.SDK_DEFAULT_RETRY_CONFIGURATION)
                .build();

        /** Java would still have the first address of a name that has been looked up. */
        @AfterAll
        static void noNameWasLookedUp() throws IOException {
            String refusing = "dev.polyqueue.refusing-queue-hosts";
            String earlier = System.clearProperty(refusing);
            Files.writeString(
                    Path.of(System.getProperty("jdk.net.hosts.file")), "127.0.0.2 " + String.join(" ", HOSTS));
            for (String host : HOSTS) {
                assertThat(InetAddress.getByName(host).getHostAddress())
                        .as(host)
                        .isEqualTo("127.0.0.2");
            }
            System.setProperty(refusing, earlier);
        }

        @Test
        void oci() throws IOException {
            try (var admin = QueueAdminClient.builder().build(developer());
                    var async = QueueAsyncClient.builder()
                            .endpoint("http://" + OCI_CELL + ":" + listenerPort())
                            .build(developer())) {
                assertRefused(
                        OCI_ADMIN,
                        () -> admin.getQueue(
                                GetQueueRequest.builder().queueId("orders").build()));
                assertRefused(OCI_CELL, () -> async.getMessages(receive, null).get());
            }
        }

        @Test
        void ociWithItsOwnProxy() throws IOException {
            var proxy = ProxyConfiguration.builder()
                    .proxy(new Proxy(Proxy.Type.HTTP, new InetSocketAddress("127.0.0.1", listenerPort())))
                    .build();
            try (var client = QueueClient.builder()
                    .endpoint("https://" + OCI_CELL)
                    .additionalClientConfigurator(builder -> builder.property(StandardClientProperties.PROXY, proxy))
                    .build(developer())) {
                assertRefused(OCI_CELL, () -> client.getMessages(receive));
            }
        }

        @Test
        void alibabasGeneratedSdks() {
            Config config = new Config()
                    .setAccessKeyId("LTAIDEVELOPER")
                    .setAccessKeySecret("secret")
                    .setEndpoint(MNS_MANAGEMENT);
            Params operation = new Params()
                    .setAction("ListQueue")
                    .setVersion("2022-01-19")
                    .setProtocol("HTTPS")
                    .setPathname("/")
                    .setMethod("POST")
                    .setAuthType("AK")
                    .setStyle("RPC")
                    .setReqBodyType("formData")
                    .setBodyType("json");

            assertRefused(
                    MNS_MANAGEMENT,
                    () -> new Client(config).callApi(operation, new OpenApiRequest(), new RuntimeOptions()));
        }

        @Test
        void aws() {
            try (var sqs = withOwnKeys(SqsAsyncClient.builder(), SQS).build();
                    var sns = withOwnKeys(SnsClient.builder(), SNS).build();
                    var lambda = withOwnKeys(LambdaClient.builder(), LAMBDA).build()) {
                assertRefused(SQS, () -> sqs.listQueues().get());
                assertRefused(SNS, sns::listTopics);
                assertRefused(LAMBDA, lambda::listFunctions);
            }
        }

        @Test
        void awsVersion1WithItsOwnProxy() {
            AmazonSQS sqs = AmazonSQSClientBuilder.standard()
                    .withEndpointConfiguration(new EndpointConfiguration("http://" + SQS, "us-east-1"))
                    .withCredentials(
                            new AWSStaticCredentialsProvider(new BasicAWSCredentials("AKIADEVELOPER", "secret")))
                    .withClientConfiguration(
                            new ClientConfiguration().withProxyHost("127.0.0.1").withProxyPort(listenerPort()))
                    .build();

            assertRefused(SQS, sqs::listQueues);
        }

        @Test
        void onlyTheQueueHosts() throws IOException {
            for (String host : CloudsIT.hosts("refuse")) {
                assertRefused(host, () -> url(host).openStream());
            }
            for (String host : CloudsIT.hosts("allow")) {
                url(host).openStream().close();
            }
        }
    }

    @PolyqueueTest
    static class RefusedLookup {

        @Test
        void mns() {
            MNSClient client = mnsClient("http://" + MNS + ":" + listenerPort());

            assertRefused(MNS, () -> client.getQueueRef("orders").popMessage());
        }
    }

    /** An application whose client, with its open connection, outlives each test. */
    abstract static class OwnAwsKeys {

        private static final SqsClient CLIENT =
                withOwnKeys(SqsClient.builder(), SQS).build();

        static void purge() {
            CLIENT.purgeQueue(request -> request.queueUrl("https://" + SQS + "/111122223333/orders"));
        }
    }

    @PolyqueueTest
    static class AwsWithPolyqueue extends OwnAwsKeys {

        @Test
        void isRefused() {
            assertRefused(SQS, OwnAwsKeys::purge);
        }
    }

    static class AwsWithoutPolyqueue extends OwnAwsKeys {

        @Test
        void isAllowedUnlikeMns() {
            purge();
            assertRefused(MNS, () -> atListener(MNS).toURL().openStream());
        }
    }

    static class AwsBesideAnApplication extends OwnAwsKeys {

        @Test
        void isRefused() {
            assertThatThrownBy(OwnAwsKeys::purge)
                    .hasMessageContainingAll("blocked a request to " + SQS, "add @DirtiesContext");
        }
    }

    @PolyqueueTest(systemProperties = false)
    static class AwsWithoutSystemProperties extends AwsWithPolyqueue {}

    @PolyqueueTest
    static class DefaultCredentials {

        @Test
        void belongToTheAccount(Polyqueue polyqueue) throws Exception {
            var ofMnsSdk = new DefaultCredentialsProvider().getCredentials();
            var ofGeneratedSdks = new com.aliyun.credentials.Client().getCredential();

            assertThat(List.of(ofMnsSdk.getAccessKeyId(), ofGeneratedSdks.getAccessKeyId()))
                    .containsOnly(polyqueue.accessKeyId());
            assertThat(List.of(ofMnsSdk.getAccessKeySecret(), ofGeneratedSdks.getAccessKeySecret()))
                    .containsOnly(polyqueue.secretAccessKey());
            assertThat(ofGeneratedSdks.getSecurityToken()).isNull();
        }
    }

    /** An application whose thread pool and credentials provider outlive each test. */
    abstract static class LastingPool {

        private static final Executor POOL =
                Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());

        @SuppressWarnings("deprecation") // many applications call it
        static String accessKey() {
            var provider = software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider.create();
            return CompletableFuture.supplyAsync(provider::resolveCredentials, POOL)
                    .join()
                    .accessKeyId();
        }
    }

    static class PoolBefore extends LastingPool {

        @Test
        void hasTheDevelopersKey() {
            assertThat(accessKey()).isEqualTo("AKIDDEVELOPER");
        }
    }

    @PolyqueueTest
    static class PoolWithPolyqueue extends LastingPool {

        @RepeatedTest(2)
        void hasTheAccountsKey(Polyqueue polyqueue) {
            assertThat(accessKey()).isEqualTo(polyqueue.accessKeyId());
        }
    }

    static class PoolAfter extends PoolBefore {}

    static class Beans {

        /** Proxied, like Spring Cloud OCI's. */
        @Bean
        @Scope(proxyMode = ScopedProxyMode.TARGET_CLASS)
        QueueClient client() throws IOException {
            return QueueClient.builder().endpoint("https://" + OCI_CELL).build(developer());
        }

        @Bean
        QueueAsyncClient asyncClient() throws IOException {
            return QueueAsyncClient.builder().build(developer());
        }

        @Bean
        QueueAdminClient adminClient() throws IOException {
            return QueueAdminClient.builder().build(developer());
        }

        @Bean
        QueueAdminAsyncClient adminAsyncClient() throws IOException {
            return QueueAdminAsyncClient.builder().build(developer());
        }

        @Bean(destroyMethod = "close")
        MNSClient mns() {
            return mnsClient("http://" + MNS + ":" + listenerPort());
        }
    }

    @PolyqueueTest(queues = "clients/clouds.yaml")
    @SpringJUnitConfig(Beans.class)
    @TestPropertySource(properties = "spring.cloud.oci.config.type=INSTANCE_PRINCIPAL")
    static class InSpring {

        @Value("${polyqueue.queue-id.orders}")
        String queueId;

        @Test
        void ociMessageClients(
                @Autowired QueueClient client,
                @Autowired QueueAsyncClient async,
                @Value("${polyqueue.consumer-group-id.orders/billing}") String billing,
                Polyqueue polyqueue)
                throws Exception {
            var message = PutMessagesDetailsEntry.builder().content("42").build();
            client.putMessages(PutMessagesRequest.builder()
                    .queueId(queueId)
                    .putMessagesDetails(PutMessagesDetails.builder()
                            .messages(List.of(message))
                            .build())
                    .build());
            async.getMessages(
                            GetMessagesRequest.builder()
                                    .queueId(queueId)
                                    .visibilityInSeconds(0)
                                    .build(),
                            null)
                    .get();

            polyqueue.expect(sent("orders").body("42"));
            assertThat(billing).isEqualTo(polyqueue.consumerGroupId("orders", "billing"));
        }

        @Test
        void ociAdminClients(@Autowired QueueAdminClient client, @Autowired QueueAdminAsyncClient async)
                throws Exception {
            GetQueueRequest get = GetQueueRequest.builder().queueId(queueId).build();

            assertThat(client.getQueue(get).getQueue().getDisplayName()).isEqualTo("orders");
            assertThat(async.getQueue(get, null).get().getQueue().getDisplayName())
                    .isEqualTo("orders");
        }

        @Test
        void mns(@Autowired MNSClient mns, Polyqueue polyqueue) throws Exception {
            mns.getQueueRef("mails").putMessage(new Message("hello"));

            polyqueue.expect(sent("mails").body("hello"));
        }

        record OciCredentials(String type, String file, String profile) {}

        @Test
        void springCloudOciCredentials(@Autowired Environment environment, Polyqueue polyqueue) {
            assertThat(Binder.get(environment)
                            .bind("spring.cloud.oci.config", OciCredentials.class)
                            .get())
                    .isEqualTo(
                            new OciCredentials("FILE", polyqueue.ociConfigFile().toString(), "DEFAULT"));
        }
    }
}
