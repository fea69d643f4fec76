package dev.polyqueue.platform.dispatch;

import dev.polyqueue.platform.http.CallerAddress;
import dev.polyqueue.platform.tracing.ObservedRequest;
import dev.polyqueue.platform.tracing.RequestTracer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Records the duration of each call by API, action and outcome, traces it if tracing is on, and logs denied calls. */
@Component
final class RequestObserver implements MeterBinder {

    private static final Duration[] BUCKETS = LongStream.of(1, 2, 5, 10, 25, 50, 100, 250, 500, 1_000, 5_000, 20_000)
            .mapToObj(Duration::ofMillis)
            .toArray(Duration[]::new);

    private enum Outcome {
        SUCCESS,
        CLIENT_ERROR,
        SERVER_ERROR,
        DENIED;

        static Outcome of(int status) {
            if (status == 401 || status == 403) {
                return DENIED;
            }
            return status < 400 ? SUCCESS : status < 500 ? CLIENT_ERROR : SERVER_ERROR;
        }
    }

    private record TimerKey(String api, String action, Outcome outcome) {}

    private final Map<TimerKey, Timer> timers = new ConcurrentHashMap<>();
    private final Map<String, RefusalLog> refusalsByApi = new ConcurrentHashMap<>();
    private final @Nullable RequestTracer tracer;
    private volatile @Nullable MeterRegistry registry;

    RequestObserver(@Nullable RequestTracer tracer) {
        this.tracer = tracer;
    }

    @Override
    public void bindTo(MeterRegistry meters) {
        registry = meters;
    }

    /** Records a call whose response has been handed to the web server. */
    void responded(ObservedRequest request) {
        record(request, Outcome.of(request.status()));
    }

    /** Like {@link #responded}, and logs the failure if the caller was denied access. */
    void failed(ObservedRequest request, @Nullable String keyId, Throwable failure) {
        Outcome outcome = failure instanceof ApiError error && error.deniesAccess()
                ? Outcome.DENIED
                : Outcome.of(request.status());
        record(request, outcome);
        if (outcome == Outcome.DENIED) {
            refusalsByApi
                    .computeIfAbsent(request.api(), api -> new RefusalLog(api, System::nanoTime))
                    .refused(
                            request.action(),
                            CallerAddress.ofClient(request.request()),
                            keyId,
                            String.valueOf(failure.getMessage()));
        }
    }

    private void record(ObservedRequest request, Outcome outcome) {
        MeterRegistry meters = registry;
        if (meters != null) {
            timers.computeIfAbsent(new TimerKey(request.api(), request.action(), outcome), key -> timer(key, meters))
                    .record(request.nanos(), TimeUnit.NANOSECONDS);
        }
        if (tracer != null) {
            tracer.trace(request);
        }
    }

    private static Timer timer(TimerKey key, MeterRegistry meters) {
        return Timer.builder("polyqueue.requests")
                .description("time to handle a request, including the time that long polls wait")
                .tag("api", key.api())
                .tag("action", key.action())
                .tag("outcome", key.outcome().name().toLowerCase(Locale.ROOT))
                .serviceLevelObjectives(BUCKETS)
                .register(meters);
    }
}
