package dev.polyqueue.platform.tracing;

import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.settings.InvalidSettingException;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.otel.bridge.OtelPropagator;
import io.micrometer.tracing.propagation.Propagator;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.common.Clock;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Records a span for each request, as a child of the caller's span if the request names one. The span is created only
 * after the response, so it adds no latency and need not be passed between threads.
 */
final class OpenTelemetryTracer implements RequestTracer, AutoCloseable {

    /** Defaults for unset OpenTelemetry variables. The SDK's own defaults would export metrics and logs too. */
    private static final Map<String, String> DEFAULTS = Map.of(
            "otel.service.name", "polyqueue",
            "otel.exporter.otlp.protocol", "http/protobuf",
            "otel.metrics.exporter", "none",
            "otel.logs.exporter", "none");

    private static final int SERVER_ERROR = 500;
    private static final int MAX_SHUTDOWN_SECONDS = 2;

    private final OpenTelemetrySdk sdk;
    private final Propagator propagator;

    private OpenTelemetryTracer(OpenTelemetrySdk sdk) {
        this.sdk = sdk;
        Tracer tracer = sdk.getTracer("dev.polyqueue");
        this.propagator = new OtelPropagator(sdk.getPropagators(), tracer);
    }

    /** @throws InvalidSettingException if the {@code OTEL_*} variables are invalid */
    static OpenTelemetryTracer start() {
        try {
            return new OpenTelemetryTracer(AutoConfiguredOpenTelemetrySdk.builder()
                    .addPropertiesSupplier(() -> DEFAULTS)
                    .addSpanExporterCustomizer((exporter, _) -> new ReportingExporter(exporter))
                    .disableShutdownHook()
                    .build()
                    .getOpenTelemetrySdk());
        } catch (ConfigurationException refused) {
            throw new InvalidSettingException(
                    "polyqueue.tracing.enabled is true, but OpenTelemetry's own settings (OTEL_...) are invalid: "
                            + refused.getMessage()
                            + (refused.getCause() == null ? "" : ": " + ReportingExporter.reason(refused)));
        }
    }

    @Override
    public void trace(ObservedRequest observed) {
        ApiRequest request = observed.request();
        Span.Builder span = propagator
                .extract(request, ApiRequest::header)
                .name(observed.api() + " " + observed.action())
                .kind(Span.Kind.SERVER)
                .startTimestamp(Clock.getDefault().now() - observed.nanos(), TimeUnit.NANOSECONDS)
                .tag("polyqueue.api", observed.api())
                .tag("polyqueue.action", observed.action())
                .tag("http.request.method", request.method())
                .tag("http.response.status_code", observed.status())
                .tag("url.path", request.path());
        if (observed.destination() != null) {
            span.tag("messaging.destination.name", observed.destination());
        }
        if (observed.status() >= SERVER_ERROR) {
            span.tag("error.type", Integer.toString(observed.status()));
        }
        span.start().end();
    }

    /**
     * Sends the remaining spans. If the collector does not respond, they are lost rather than delaying the shutdown.
     */
    @Override
    public void close() {
        sdk.shutdown().join(MAX_SHUTDOWN_SECONDS, TimeUnit.SECONDS);
    }
}
