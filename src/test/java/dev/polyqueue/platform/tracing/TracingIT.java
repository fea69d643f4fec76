package dev.polyqueue.platform.tracing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.polyqueue.testing.DataDirectory;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.ServerProcess;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Tests a server with tracing enabled and an OpenTelemetry collector. */
@Order(1)
@Extended
class TracingIT {

    private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";
    private static final String PARENT = "b7ad6b7169203331";

    @Test
    void everyRequestAddsASpanToTheTraceOfItsCallerWhileThereIsACollector() throws Exception {
        try (Collector collector = new Collector();
                ServerProcess server = ServerProcess.start(
                        DataDirectory.fresh(),
                        Map.of(
                                "POLYQUEUE_TRACING_ENABLED", "true",
                                "OTEL_EXPORTER_OTLP_ENDPOINT", collector.url(),
                                "OTEL_RESOURCE_ATTRIBUTES", "deployment.environment.name=test",
                                "OTEL_JAVA_EXPORTER_OTLP_RETRY_DISABLED", "true",
                                "OTEL_BSP_SCHEDULE_DELAY", "50"))) {
            int missing =
                    send(server.url() + "/", "{\"QueueUrl\":\"http://any/000000000000/traced\"}", "ReceiveMessage");
            assertThat(missing).isEqualTo(400);
            send(server.url() + "/queues/traced/messages", "", null);
            send(server.url() + "/20210201/queues/traced/messages", "{}", null);
            await().untilAsserted(() -> assertThat(collector.spans()).hasSize(3));

            assertThat(collector.spans())
                    .extracting(Span::getName)
                    .containsExactlyInAnyOrder("sqs ReceiveMessage", "mns SendMessage", "oci PutMessages");
            assertThat(collector.spans()).allSatisfy(span -> {
                assertThat(hex(span.getTraceId())).isEqualTo(TRACE);
                assertThat(hex(span.getParentSpanId())).isEqualTo(PARENT);
                assertThat(span.getKind()).isEqualTo(Span.SpanKind.SPAN_KIND_SERVER);
                assertThat(span.getEndTimeUnixNano()).isGreaterThanOrEqualTo(span.getStartTimeUnixNano());
                assertThat(attributes(span.getAttributesList()))
                        .containsEntry("http.request.method", "POST")
                        .containsEntry("messaging.destination.name", "traced")
                        .containsKeys("http.response.status_code", "url.path", "polyqueue.action", "polyqueue.api");
            });
            assertThat(collector.received())
                    .allSatisfy(sent -> assertThat(attributes(sent.getResource().getAttributesList()))
                            .containsEntry("service.name", "polyqueue")
                            .containsEntry("deployment.environment.name", "test"));

            collector.close();
            assertFailureIsLoggedOnce(server);
        }
    }

    private static void assertFailureIsLoggedOnce(ServerProcess server) {
        String failure = "Cannot send traces to the OpenTelemetry collector";
        await().until(() -> {
            send(server.url() + "/", "{}", "ListQueues");
            return server.output().contains(failure);
        });
        send(server.url() + "/", "{}", "ListQueues");

        server.stop();

        assertThat(server.output()).containsOnlyOnce(failure).doesNotContain("ERROR", "\tat ");
    }

    @Test
    void invalidOpenTelemetrySettingsPreventStartup() {
        Map<String, String> wrong =
                Map.of("POLYQUEUE_TRACING_ENABLED", "true", "OTEL_EXPORTER_OTLP_TIMEOUT", "a while");
        try (ServerProcess server = ServerProcess.launch(DataDirectory.fresh(), ServerProcess.freePort(), wrong)) {
            assertThat(server.awaitExit()).isEqualTo(1);
            assertThat(server.output())
                    .contains("Cannot start. polyqueue.tracing.enabled is true, but OpenTelemetry's own")
                    .contains("a while")
                    .doesNotContain("\tat ");
        }
    }

    /** @param action the SQS action, or null for the other APIs */
    private static int send(String url, String body, String action) {
        HttpRequest.Builder request = Http.request(url)
                .header("traceparent", "00-" + TRACE + "-" + PARENT + "-01")
                .POST(BodyPublishers.ofString(body));
        if (action != null) {
            request.header("X-Amz-Target", "AmazonSQS." + action).header("Content-Type", "application/x-amz-json-1.0");
        }
        return Http.send(request).statusCode();
    }

    private static String hex(ByteString bytes) {
        return HexFormat.of().formatHex(bytes.toByteArray());
    }

    private static Map<String, String> attributes(Iterable<KeyValue> pairs) {
        return java.util.stream.StreamSupport.stream(pairs.spliterator(), false)
                .collect(Collectors.toMap(
                        KeyValue::getKey, pair -> pair.getValue().getStringValue()));
    }
}
