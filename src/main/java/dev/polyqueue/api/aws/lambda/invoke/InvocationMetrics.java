package dev.polyqueue.api.aws.lambda.invoke;

import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.platform.metrics.SeriesLimit;
import dev.polyqueue.platform.metrics.SeriesLimiter;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Timer;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;

/** Counts and times invocations, from queues and topics alike. */
@Component
class InvocationMetrics {

    private final SeriesLimit<FunctionKey> series;

    @Autowired
    InvocationMetrics(SeriesLimiter limiter, FunctionUsage usage) {
        this(limiter.create(InvocationMetrics::tags, usage::inUse));
    }

    InvocationMetrics(SeriesLimit<FunctionKey> series) {
        this.series = series;
    }

    static List<Tag> tags(FunctionKey function) {
        return List.of(
                Tag.of("function", function.name()),
                Tag.of("account", function.account()),
                Tag.of("region", function.region()));
    }

    /** Records an invocation that begins now. The result completes when it has been recorded. */
    CompletableFuture<Outcome> record(FunctionKey function, CompletableFuture<Outcome> invocation) {
        Timer.Sample sample = Timer.start();
        return invocation.thenApply(outcome -> {
            sample.stop(timer(function, outcome.kind().name().toLowerCase(Locale.ROOT)));
            return outcome;
        });
    }

    private Timer timer(FunctionKey function, String outcome) {
        return series.meter(
                function,
                outcome,
                Timer.class,
                (registry, tags) -> Timer.builder("polyqueue.function.invocations")
                        .description("attempts by this server to invoke the function")
                        .tags(tags.and("outcome", outcome))
                        .register(registry));
    }
}
