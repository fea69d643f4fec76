package dev.polyqueue.platform.metrics;

import dev.polyqueue.engine.message.archive.ArchiveGapRecorder;
import dev.polyqueue.engine.message.archive.ArchivePolicy;
import dev.polyqueue.engine.message.archive.ArchiveService;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.stereotype.Component;

/** The meters for all archives together, since they share one size limit. */
@Component
final class ArchiveMetrics implements MeterBinder {

    private final ArchiveService archives;
    private final ArchivePolicy policy;
    private final ArchiveGapRecorder gaps;

    ArchiveMetrics(ArchiveService archives, ArchivePolicy policy, ArchiveGapRecorder gaps) {
        this.archives = archives;
        this.policy = policy;
        this.gaps = gaps;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("polyqueue.archive.messages", () -> archives.totals().messages())
                .description("messages in all archives")
                .register(registry);
        Gauge.builder("polyqueue.archive.used", () -> archives.totals().bytes())
                .description("size of all archives")
                .baseUnit(BaseUnits.BYTES)
                .register(registry);
        Gauge.builder("polyqueue.archive.limit", () -> archives.totals().limit())
                .description("size limit for all archives, which is lowered when the disk runs short")
                .baseUnit(BaseUnits.BYTES)
                .register(registry);
        Gauge.builder("polyqueue.archive.shortened", () -> archives.totals().shortened())
                .description("archives that lack messages from their period, because there was no room for them")
                .register(registry);
        Gauge.builder("polyqueue.archive.suspended", () -> policy.isSuspended() ? 1 : 0)
                .description("1 if the disk has no space for archiving messages, otherwise 0")
                .register(registry);
        FunctionCounter.builder("polyqueue.archive.evicted.messages", archives, ArchiveService::evicted)
                .description("archived messages that this server deleted early, to make room")
                .register(registry);
        FunctionCounter.builder("polyqueue.archive.dropped.messages", gaps, ArchiveGapRecorder::dropped)
                .description("finished messages that this server did not archive, because the disk was too full")
                .register(registry);
    }
}
