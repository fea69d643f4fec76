package dev.polyqueue.api.aws.sqs.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.polyqueue.provisioning.SdkClients;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.Snippet;
import dev.polyqueue.testing.TestEnvironment;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.Walkthrough;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** Requests for services of AWS other than SQS, SNS and STS (contract section 1.10). */
class OtherServicesIT {

    private static final String SCOPE = "Authorization: AWS4-HMAC-SHA256 Credential=x/20260101/us-east-1/";

    private final TestServer server = TestServer.shared();

    @TempDir
    private Path folder;

    @Test
    @Slow
    void boto3ReportsTheServiceAndTheWorkaroundWithoutRetries() throws Exception {
        assumeTrue(Walkthrough.works("python3 -c 'import boto3'"), "boto3 is not installed");
        String account = Long.toString(ThreadLocalRandom.current().nextLong(100_000_000_000L, 999_999_999_999L));
        try (SqsClient sqs = SdkClients.sqs(server.url(), account, "us-east-1")) {
            String queue = sqs.createQueue(wanted -> wanted.queueName("kept")).queueUrl();

            String printed = run("python3", "src/test/resources/other-aws-services.py", server.url(), account);

            assertThat(printed.lines())
                    .hasSize(15)
                    .allSatisfy(line -> assertThat(line)
                            .matches("(\\w+) ServiceNotSupported 0 This request is for the AWS service \\1, "
                                    + ".*AWS_ENDPOINT_URL_(SQS|LAMBDA).*"));
            assertThat(SdkClients.attributes(sqs, queue)).doesNotContainKey(QueueAttributeName.POLICY);
        }
    }

    /** The last column is a part of the response. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET /key                                     | Host: b.s3.localhost.localstack.cloud:4566 | service s3,
            GET /?Action=ListQueues                      | Host: b.s3.localhost:4566        | <ListQueuesResponse
            GET /?Action=ListQueues&Version=2010-05-08   | Accept: */*                      | service iam,
            GET /?Action=ListQueues                      | iam/aws4_request                 | service iam,
            GET /?Action=ListQueues&Version=2012-11-05   | execute-api/aws4_request         | <ListQueuesResponse
            GET /?Action=ListQueues&Version=2011-10-01   | Accept: */*                      | <ListQueuesResponse
            GET /key?X-Amz-Credential=x%2Fs3%2Faws4_request | Accept: */*                   | service s3,
            GET /?Action=ListQueues&QueueNamePrefix=x%2Fs3%2Faws4_request | Accept: */*     | <ListQueuesResponse
            DELETE /console/                             | s3/aws4_request                  | service s3,
            GET /health                                  | Host: localhost:4566             | "sqs": "running"
            """)
    void theServiceIsRecognizedWithoutAnSdk(String request, String header, String expected) throws IOException {
        String line = header.contains(": ") ? header : SCOPE + header;
        try (Socket socket = new Socket("localhost", server.port())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write((request + " HTTP/1.0\r\n" + line + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .contains(expected);
        }
    }

    @Test
    @Slow
    void theRecipeSendsSqsHereAndAllElseToMoto() throws Exception {
        assumeTrue(Walkthrough.works("command -v moto_server"), "moto is not installed");
        assumeTrue( // an older one would call Amazon
                Walkthrough.works("python3 -c 'import boto3; assert int(boto3.__version__.split(\".\")[1]) >= 28'"),
                "boto3 1.28 or later is not installed");
        String recipe = Snippet.of("docs/guides/moving.md").stream()
                .map(Snippet::code)
                .filter(code -> code.contains("export AWS_ENDPOINT_URL_SQS="))
                .findFirst()
                .orElseThrow();
        int port = ServerProcess.freePort();
        Process moto = TestEnvironment.process("moto_server", "-p", Integer.toString(port))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("moto.log").toFile())
                .start();
        try (SqsClient here = SdkClients.sqs(server.url(), "test", "us-east-1");
                SqsClient there = SdkClients.sqs("http://localhost:" + port, "test", "us-east-1")) {
            await().atMost(Duration.ofMinutes(3)).ignoreExceptions().until(() -> there.listQueues() != null);

            String printed = run(
                    "bash",
                    "-ec",
                    recipe.replace("localhost:5000", "localhost:" + port)
                            .replace("http://localhost:4566", server.url()));

            assertThat(printed).contains("uploads", server.url() + "/000000000000/beside-moto");
            assertThat(here.listQueues().queueUrls()).anyMatch(url -> url.endsWith("/beside-moto"));
            assertThat(there.listQueues().queueUrls()).isEmpty();
        } finally {
            moto.destroyForcibly();
        }
    }

    private String run(String... command) throws Exception {
        Path output = folder.resolve("output");
        Path errors = folder.resolve("errors");
        ProcessBuilder builder =
                TestEnvironment.process(command).redirectOutput(output.toFile()).redirectError(errors.toFile());
        Process process = builder.start();
        try {
            assertThat(process.waitFor(4, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(errors)).isZero();
            return Files.readString(output);
        } finally {
            process.destroyForcibly();
        }
    }
}
