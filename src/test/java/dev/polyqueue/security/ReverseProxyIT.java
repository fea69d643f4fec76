package dev.polyqueue.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.aliyun.mns.client.CloudQueue;
import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.common.auth.SignVersion;
import com.aliyun.mns.model.Message;
import com.aliyun.mns.model.QueueMeta;
import com.oracle.bmc.auth.SimpleAuthenticationDetailsProvider;
import com.oracle.bmc.queue.QueueAdminClient;
import com.oracle.bmc.queue.QueueClient;
import com.oracle.bmc.queue.model.CreateQueueDetails;
import com.oracle.bmc.queue.model.GetMessage;
import com.oracle.bmc.queue.model.PutMessagesDetails;
import com.oracle.bmc.queue.model.PutMessagesDetailsEntry;
import com.oracle.bmc.queue.model.QueueSummary;
import com.oracle.bmc.queue.requests.CreateQueueRequest;
import com.oracle.bmc.queue.requests.DeleteMessageRequest;
import com.oracle.bmc.queue.requests.GetMessagesRequest;
import com.oracle.bmc.queue.requests.ListQueuesRequest;
import com.oracle.bmc.queue.requests.PutMessagesRequest;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.oci.conformance.Clients;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.testing.Browser;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestEnvironment;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.TestUsers;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;
import org.openqa.selenium.support.ui.ExpectedConditions;
import org.openqa.selenium.support.ui.Select;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Everything works behind nginx, which removes a prefix from the paths. */
@Slow
class ReverseProxyIT {

    @TempDir
    private static Path directory;

    private static KeysFileFixture keys;
    private static OpenIdProvider provider;
    private static TestServer server;
    private static Nginx nginx;

    @BeforeAll
    static void start() throws IOException {
        assumeTrue(Nginx.program().isPresent(), "no nginx here, so no test of a proxy: it needs the package nginx");
        keys = new KeysFileFixture(directory.resolve("keys.yaml"));
        provider = new OpenIdProvider();
        server = TestServer.start(
                Stream.concat(provider.settings(), Stream.of(keys.create(), "polyqueue.forwarded-headers=true"))
                        .toArray(String[]::new));
        nginx = new Nginx(directory, server.port());
        provider.allow(nginx.url());
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable part : Arrays.asList(nginx, server, provider)) {
            if (part != null) {
                part.close();
            }
        }
    }

    /** Returns the ID of a key that works: on an open API, one that the server does not know. */
    private static String requireKeys(boolean required) throws IOException {
        keys.open(server, required ? Set.of() : Set.of(Provider.values()));
        return required ? "all" : "anybody";
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void sqsWorks(boolean withKeys) throws IOException {
        try (SqsClient sqs = SqsClient.builder()
                .endpointOverride(URI.create(nginx.url() + "/"))
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(requireKeys(withKeys), Signatures.SECRET)))
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .build()) {
            String queue = sqs.createQueue(create -> create.queueName("sqs-" + withKeys))
                    .queueUrl();
            sqs.sendMessage(send -> send.queueUrl(queue).messageBody("Hello"));

            assertThat(queue).isEqualTo(nginx.url() + "/000000000000/sqs-" + withKeys);
            assertThat(sqs.receiveMessage(receive -> receive.queueUrl(queue).waitTimeSeconds(20))
                            .messages())
                    .map(message -> message.body())
                    .containsExactly("Hello");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ociQueueWorks(boolean withKeys) throws IOException {
        SimpleAuthenticationDetailsProvider caller = Signatures.ociCaller(requireKeys(withKeys));
        String compartment = "c-" + withKeys;
        try (QueueAdminClient admin = Clients.admin(nginx.url(), caller);
                QueueClient data = QueueClient.builder().endpoint(nginx.url()).build(caller)) {
            admin.createQueue(CreateQueueRequest.builder()
                    .createQueueDetails(CreateQueueDetails.builder()
                            .compartmentId(compartment)
                            .displayName("oci")
                            .build())
                    .build());
            QueueSummary queue = admin.listQueues(ListQueuesRequest.builder()
                            .compartmentId(compartment)
                            .build())
                    .getQueueCollection()
                    .getItems()
                    .get(0);
            data.putMessages(PutMessagesRequest.builder()
                    .queueId(queue.getId())
                    .putMessagesDetails(PutMessagesDetails.builder()
                            .messages(List.of(PutMessagesDetailsEntry.builder()
                                    .content("Hello")
                                    .build()))
                            .build())
                    .build());
            GetMessage message = data.getMessages(
                            GetMessagesRequest.builder().queueId(queue.getId()).build())
                    .getGetMessages()
                    .getMessages()
                    .get(0);
            data.deleteMessage(DeleteMessageRequest.builder()
                    .queueId(queue.getId())
                    .messageReceipt(message.getReceipt())
                    .build());

            assertThat(queue.getMessagesEndpoint()).isEqualTo(nginx.url());
            assertThat(message.getContent()).isEqualTo("Hello");
        }
    }

    @ParameterizedTest
    @CsvSource({"true, V2", "true, V4", "false, V4"})
    void mnsWorks(boolean withKeys, SignVersion version) throws Exception {
        MNSClient mns = Mns.client(nginx.url(), version, requireKeys(withKeys), Signatures.SECRET);
        try {
            QueueMeta meta = new QueueMeta();
            meta.setQueueName("mns-" + withKeys + version);
            CloudQueue queue = mns.createQueue(meta);
            queue.putMessage(new Message("Hello"));
            Message message = queue.popMessage(20);
            queue.deleteMessage(message.getReceiptHandle());

            assertThat(message.getMessageBody()).isEqualTo("Hello");
            assertThat(mns.listQueueURL(meta.getQueueName(), "", 1).getResult())
                    .containsExactly(nginx.url() + "/queues/" + meta.getQueueName());
        } finally {
            mns.close();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "node, node --version, node -e \"require('.').createAccount().close()\"",
        "python, python3 -c \"import pytest\", python3 -B -c \"import os; import pytest_polyqueue as p; p.Polyqueue(os.environ['POLYQUEUE_URL']).close()\""
    })
    void testToolClientsLogIn(String client, String check, String command) throws Exception {
        assumeTrue(run(client, check, TestUsers.OPERATOR).isEmpty(), check + " fails");

        assertThat(run(client, command, TestUsers.OPERATOR)).isEmpty();
        assertThat(run(client, command, TestUsers.VIEWER)).contains("operator role");
    }

    /** Returns what a command prints if it fails, else nothing. */
    private static String run(String client, String command, String user) throws Exception {
        ProcessBuilder builder = TestEnvironment.process("bash", "-c", command)
                .directory(Path.of("clients", client).toFile())
                .redirectErrorStream(true);
        builder.environment().put("POLYQUEUE_URL", urlWithLogin(user));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor() == 0 ? "" : "failed: " + output;
    }

    private static String urlWithLogin(String user) {
        return nginx.url()
                .replace("//", "//" + user + ":" + URLEncoder.encode(TestUsers.PASSWORD, StandardCharsets.UTF_8) + "@");
    }

    @Test
    void theJavaClientLogsIn() {
        Polyqueue polyqueue = Polyqueue.createAccount(URI.create(urlWithLogin(TestUsers.OPERATOR)));
        polyqueue.advance(Duration.ofHours(1));
        polyqueue.deleteAccount();

        assertThat(polyqueue.endpoint()).hasToString(nginx.url());
    }

    @Test
    void bothLoginsAndTheConsoleWorkInABrowser() {
        try (LoginPages pages = new LoginPages(nginx.url(), Browser.recordingRequests())) {
            pages.open("/");
            pages.logInAtProvider("admin");
            assertThat(pages.user()).containsExactly("admin", "operator");
            pages.logOut();
            pages.browser.complaints();
            pages.browser.requests();

            pages.open("/console");
            pages.logIn(TestUsers.OPERATOR, TestUsers.PASSWORD);
            pages.createQueue("proxied");
            pages.see(By.linkText("Test")).click();
            pages.press("Freeze");
            pages.press("Back to real time");

            assertThat(pages.browser.complaints()).isEmpty();
            assertThat(pages.browser.requests()).allMatch(url -> url.startsWith(nginx.url() + "/"));
        }
    }

    /** The test tools are a generated document, and need the session and its CSRF token. */
    @ParameterizedTest
    @CsvSource({"Amazon SQS, ListQueues", "Test tools, resetClock"})
    @Extended
    void swaggerUiWorksInABrowser(String document, String operation) throws IOException {
        requireKeys(false); // Swagger UI cannot sign
        try (LoginPages pages = new LoginPages(nginx.url(), Browser.recordingRequests())) {
            pages.open("/swagger-ui.html");
            pages.logIn(TestUsers.OPERATOR, TestUsers.PASSWORD);

            assertThat(tryOut(pages, document, operation)).startsWith("200");
            assertThat(pages.browser.requests()).allMatch(url -> url.startsWith(nginx.url() + "/"));
        }
    }

    /** Returns the status that Swagger UI shows. */
    private static String tryOut(LoginPages pages, String document, String operation) {
        pages.see(By.cssSelector(".opblock"));
        new Select(pages.see(By.id("select"))).selectByVisibleText(document);
        pages.browser
                .await()
                .until(ExpectedConditions.textToBePresentInElementLocated(
                        By.cssSelector(".info .title"), document.substring(1)));
        String block = ".opblock[id$='-" + operation + "'] ";
        for (String button : List.of(".opblock-summary-control", "button.execute")) {
            pages.browser.show(pages.see(By.cssSelector(block + button)));
            pages.see(By.cssSelector(block + button)).click();
        }
        return pages.see(By.cssSelector(block + ".live-responses-table tr.response .response-col_status"))
                .getText();
    }
}
