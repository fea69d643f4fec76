package dev.polyqueue.platform.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.platform.settings.InvalidSettingException;
import dev.polyqueue.platform.settings.TlsSettings;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestCertificate;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;

/** A server with a certificate. */
@Slow
class TlsIT {

    @TempDir
    private static Path directory;

    private static TestCertificate certificate;
    private static TestServer server;
    private static int additionalPort;

    private static Path certificateFile() {
        return directory.resolve("tls.crt");
    }

    private static Path keyFile() {
        return directory.resolve("tls.key");
    }

    @BeforeAll
    static void start() throws Exception {
        certificate = TestCertificate.create(directory, "RSA");
        certificate.write(certificateFile(), keyFile());
        for (Path file : List.of(certificateFile(), keyFile())) { // as Windows PowerShell saves them
            Files.writeString(file, "\uFEFF" + Files.readString(file), StandardCharsets.UTF_16LE);
        }
        additionalPort = ServerProcess.freePort();
        server = TestServer.start(
                "polyqueue.tls.certificate=" + certificateFile(),
                "polyqueue.tls.key=" + keyFile(),
                "polyqueue.additional-ports=" + additionalPort);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static HttpResponse<String> get(SSLContext tls, String scheme, String path)
            throws IOException, InterruptedException {
        return get(tls, scheme, server.port(), path);
    }

    private static HttpResponse<String> get(SSLContext tls, String scheme, int port, String path)
            throws IOException, InterruptedException {
        return HttpClient.newBuilder()
                .sslContext(tls)
                .build()
                .send(
                        HttpRequest.newBuilder(URI.create(scheme + "://localhost:" + port + path))
                                .build(),
                        BodyHandlers.ofString());
    }

    @Test
    void clientsGetQueueUrlsWithHttps() {
        try (SqsClient sqs = SqsClient.builder()
                .endpointOverride(URI.create("https://localhost:" + server.port()))
                .region(Region.US_EAST_1)
                .credentialsProvider(AnonymousCredentialsProvider.create())
                .httpClientBuilder(UrlConnectionHttpClient.builder().tlsTrustManagersProvider(() -> trust(certificate)))
                .build()) {
            String queue =
                    sqs.createQueue(request -> request.queueName("encrypted")).queueUrl();
            String body = "x".repeat(500_000);

            sqs.sendMessage(request -> request.queueUrl(queue).messageBody(body));

            assertThat(queue).startsWith("https://localhost:" + server.port() + "/");
            assertThat(sqs.receiveMessage(request -> request.queueUrl(queue)).messages())
                    .singleElement()
                    .satisfies(message -> assertThat(message.body()).isEqualTo(body));
        }
    }

    private static TrustManager[] trust(TestCertificate trusted) {
        try {
            return trusted.trust();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void clientsThatOfferHttp2GetHttp1() throws Exception {
        HttpResponse<String> list = get(certificate.client(), "https", "/?Action=ListQueues");

        assertThat(list.statusCode()).isEqualTo(200);
        assertThat(list.version()).isEqualTo(Version.HTTP_1_1);
        assertThat(get(certificate.client(), "https", "/actuator/health/readiness")
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void plainHttpIsRefused() throws Exception {
        HttpResponse<String> refused = get(certificate.client(), "http", "/?Action=ListQueues");

        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(refused.body()).contains("requires TLS");
    }

    @Test
    void anAdditionalPortNeedsTlsToo() throws Exception {
        assertThat(get(certificate.client(), "http", additionalPort, "/?Action=ListQueues")
                        .body())
                .contains("requires TLS");
        assertThat(get(certificate.client(), "https", additionalPort, "/?Action=CreateQueue&QueueName=additional")
                        .body())
                .contains("<QueueUrl>https://localhost:" + additionalPort + "/");
    }

    @Test
    void theAlertsMetricShowsWhenTheCertificateExpires() throws Exception {
        String name = "ssl_chain_expiry_seconds{";
        Instant end = ((X509Certificate) certificate.certificate).getNotAfter().toInstant();
        long left = Duration.between(Instant.now(), end).toSeconds();

        String metrics =
                get(certificate.client(), "https", "/actuator/prometheus").body();

        assertThat(Path.of("docs/operations/grafana/alerts.yaml")).content().contains(name + "source=\"keystore\"}");
        assertThat(metrics.lines().filter(line -> line.startsWith(name) && line.contains("source=\"keystore\"")))
                .singleElement()
                .satisfies(line -> assertThat(Double.valueOf(line.substring(line.lastIndexOf(' ') + 1)))
                        .isBetween(left - 3_600.0, left + 1.0));
    }

    private static Certificate certificateOf(TestServer asked, TestCertificate trusted) throws Exception {
        try (SSLSocket socket =
                (SSLSocket) trusted.client().getSocketFactory().createSocket("localhost", asked.port())) {
            socket.startHandshake();
            return socket.getSession().getPeerCertificates()[0];
        }
    }

    @Test
    void clientsNeedACertificateIfAnAuthorityIsSetButProbesDoNot() throws Exception {
        int healthPort = ServerProcess.freePort();
        TestCertificate client = TestCertificate.create(directory, "RSA");
        Path authority = directory.resolve("clients.crt");
        client.write(authority, directory.resolve("clients.key"));
        try (TestServer strict = TestServer.start(
                "polyqueue.tls.certificate=" + certificateFile(),
                "polyqueue.tls.key=" + keyFile(),
                "polyqueue.tls.health-port=" + healthPort,
                "polyqueue.tls.client-ca=" + authority)) {
            URI url = URI.create("https://localhost:" + strict.port() + "/?Action=ListQueues");
            HttpRequest request = HttpRequest.newBuilder(url).build();

            assertThat(HttpClient.newBuilder()
                            .sslContext(client.clientOf(certificate))
                            .build()
                            .send(request, BodyHandlers.ofString())
                            .statusCode())
                    .isEqualTo(200);
            HttpClient stranger =
                    HttpClient.newBuilder().sslContext(certificate.client()).build();
            assertThatThrownBy(() -> stranger.send(request, BodyHandlers.ofString()))
                    .isInstanceOf(IOException.class);

            assertThat(probe(healthPort, "/actuator/health/readiness")).isEqualTo("200 ");
            assertThat(probe(healthPort, "/actuator/health/liveness")).isEqualTo("200 ");
            assertThat(probe(healthPort, "/actuator/prometheus")).isEqualTo("404 ");
            assertThat(probe(healthPort, "/")).isEqualTo("404 ");
            strict.bean(ApplicationAvailabilityBean.class)
                    .onApplicationEvent(new AvailabilityChangeEvent<>(this, ReadinessState.REFUSING_TRAFFIC));
            assertThat(probe(healthPort, "/actuator/health/readiness")).isEqualTo("503 ");
        }
    }

    /** The status and the body of the response to a plain request that also looks like a call of SQS. */
    private static String probe(int port, String path) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://localhost:" + port + path))
                .header("Content-Type", "application/x-amz-json-1.0")
                .header("X-Amz-Target", "AmazonSQS.ListQueues")
                .POST(HttpRequest.BodyPublishers.ofString("{}"))
                .build();
        HttpResponse<String> response = HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }

    @Test
    void mistakesInTheSettingsAreNamed() throws Exception {
        TestCertificate other = TestCertificate.create(directory, "EC");
        Path otherKey = directory.resolve("other.key");
        other.write(directory.resolve("other.crt"), otherKey);
        String crt = certificateFile().toString();

        refused(crt, null, "polyqueue.tls.key is missing. TLS needs both a certificate and its key");
        refused(null, otherKey.toString(), "polyqueue.tls.certificate is missing.");
        refused(crt, "none.key", "polyqueue.tls.key is none.key, but there is no such file");
        refused(crt, crt, "which contains no unencrypted private key in PEM format");
        refused(otherKey.toString(), otherKey.toString(), "which contains no certificate in PEM format");
        refused(crt, otherKey.toString(), "which does not match the first certificate in " + crt);
    }

    private static void refused(String crt, String key, String message) {
        assertThatThrownBy(() -> new TlsSettings(crt, key, null, null).check())
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aNewCertificateIsUsedWithoutARestartOnceItsKeyIsAvailable() throws Exception {
        Path other = Files.createDirectory(directory.resolve("renewed"));
        Path file = other.resolve("tls.crt");
        Path key = other.resolve("tls.key");
        certificate.write(file, key);
        TestCertificate next = TestCertificate.create(directory, "EC");
        try (TestServer renewed = TestServer.start(
                "polyqueue.tls.certificate=" + file,
                "polyqueue.tls.key=" + key,
                "spring.ssl.bundle.watch.file.quiet-period=100ms")) {
            next.write(file, other.resolve("elsewhere.key"));
            await().during(Duration.ofSeconds(1))
                    .until(() -> certificateOf(renewed, certificate).equals(certificate.certificate));

            next.write(file, key);
            await().ignoreExceptions()
                    .untilAsserted(
                            () -> assertThat(certificateOf(renewed, next)).isEqualTo(next.certificate));
        }
    }

    @Test
    void aSpringBootSslBundleWorksToo() throws Exception {
        Path crt = directory.resolve("bundle.crt"); // Spring Boot reads these itself, and knows no UTF-16
        Path key = directory.resolve("bundle.key");
        certificate.write(crt, key);
        try (TestServer own = TestServer.start(
                "server.ssl.bundle=own",
                "spring.ssl.bundle.pem.own.keystore.certificate=" + crt.toUri(),
                "spring.ssl.bundle.pem.own.keystore.private-key=" + key.toUri())) {
            assertThat(certificateOf(own, certificate)).isEqualTo(certificate.certificate);
        }
    }
}
