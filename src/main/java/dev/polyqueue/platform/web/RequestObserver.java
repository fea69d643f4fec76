package dev.polyqueue.platform.web;

import dev.polyqueue.engine.queue.Dialect;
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

/**
 * Observes a dialect's requests. Records their duration as metrics, by action and outcome, and each request as a trace if
 * tracing is on. Metrics are recorded only once the registry exists.
 */
public final class RequestObserver implements MeterBinder {

    private static final Duration[] BUCKETS = LongStream.of(1, 2, 5, 10, 25, 50, 100, 250, 500, 1_000, 5_000, 20_000)
            .mapToObj(Duration::ofMillis)
            .toArray(Duration[]::new);
    private static final String[] OUTCOMES = {"success", "client_error", "server_error", "denied"};
    private static final int DENIED = 3;

    private final Dialect api;
    private final String dialect;
    private final RefusalLog refusals;
    private final Map<String, @Nullable Timer[]> timers = new ConcurrentHashMap<>();
    private volatile @Nullable MeterRegistry registry;
    private volatile @Nullable Tracer tracer;

    public RequestObserver(Dialect api) {
        this.api = api;
        this.dialect = api.name().toLowerCase(Locale.ROOT);
        this.refusals = new RefusalLog(dialect, System::nanoTime);
    }

    @Override
    public void bindTo(MeterRegistry meters) {
        registry = meters;
    }

    Dialect dialect() {
        return api;
    }

    /** Traces requests from now on. */
    public void trace(Tracer newTracer) {
        tracer = newTracer;
    }

    /** Records a request whose answer has been handed to the web server. */
    void answered(ObservedRequest request) {
        record(request, outcome(request.status));
    }

    private void record(ObservedRequest request, int outcome) {
        MeterRegistry meters = registry;
        if (meters != null) {
            timer(meters, request.action, outcome).record(request.nanos, TimeUnit.NANOSECONDS);
        }
        Tracer traces = tracer;
        if (traces != null) {
            traces.answered(dialect, request);
        }
    }

    void failed(ObservedRequest request, Throwable failure) {
        int outcome = failure instanceof ApiError error && error.deniesAccess() ? DENIED : outcome(request.status);
        record(request, outcome);
        if (outcome == DENIED) {
            refusals.refused(request.action, request.request.remoteHost(), String.valueOf(failure.getMessage()));
        }
    }

    /** Returns an index in {@link #OUTCOMES}. */
    private static int outcome(int status) {
        if (isDenied(status)) {
            return DENIED;
        }
        return status < 400 ? 0 : status < 500 ? 1 : 2;
    }

    /** Whether the caller is unknown, or not allowed to make the request. */
    private static boolean isDenied(int status) {
        return status == 401 || status == 403;
    }

    /** Finds or creates a timer. Threads that do so at the same time get the same one from the registry. */
    private Timer timer(MeterRegistry meters, String action, int outcome) {
        @Nullable Timer[] actionTimers = timers.get(action);
        if (actionTimers == null) {
            actionTimers = timers.computeIfAbsent(action, missing -> new Timer[OUTCOMES.length]);
        }
        Timer timer = actionTimers[outcome];
        if (timer == null) {
            timer = Timer.builder("polyqueue.requests")
                    .description("time to handle a request, including the wait of long polls")
                    .tags("dialect", dialect, "action", action, "outcome", OUTCOMES[outcome])
                    .serviceLevelObjectives(BUCKETS)
                    .register(meters);
            actionTimers[outcome] = timer;
        }
        return timer;
    }

    public interface Tracer {

        /** @param dialect the name in lower case, such as {@code sqs} */
        void answered(String dialect, ObservedRequest request);
    }

    /**
     * A request that has been answered.
     *
     * @param action one of a bounded set of names
     * @param destination the name of the queue or topic, if the request names one
     * @param nanos the time from the request to the answer, including the wait of a long poll
     */
    public record ObservedRequest(
            ApiRequest request, String action, @Nullable String destination, int status, long nanos) {}
}
