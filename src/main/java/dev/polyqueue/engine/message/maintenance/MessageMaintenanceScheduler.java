package dev.polyqueue.engine.message.maintenance;

import dev.polyqueue.engine.time.Pacing;
import java.util.concurrent.TimeUnit;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Schedules the steps of {@link MessageMaintenanceService}. */
@Component
class MessageMaintenanceScheduler {

    private final MessageMaintenanceService service;

    MessageMaintenanceScheduler(MessageMaintenanceService service) {
        this.service = service;
    }

    @Scheduled(fixedDelay = 5, initialDelay = 5, timeUnit = TimeUnit.SECONDS)
    void removeExpired() {
        Pacing.BACKGROUND.repeat(service::removeExpired);
    }

    @Scheduled(fixedDelay = 5, initialDelay = 5, timeUnit = TimeUnit.SECONDS)
    void removeDiscarded() {
        Pacing.BACKGROUND.repeat(service::removeDiscarded);
    }

    @Scheduled(fixedDelay = 10, initialDelay = 10, timeUnit = TimeUnit.SECONDS)
    void removeExpiredFifoState() {
        Pacing.BACKGROUND.repeat(service::removeExpiredFifoState);
    }

    @Scheduled(fixedDelay = 60, initialDelay = 60, timeUnit = TimeUnit.SECONDS)
    void removeOldMoves() {
        Pacing.BACKGROUND.repeat(service::removeOldMoves);
    }

    @Scheduled(fixedDelay = 10, initialDelay = 1, timeUnit = TimeUnit.MINUTES)
    void removeOldDeadLetterAddresses() {
        Pacing.BACKGROUND.repeat(service::removeOldDeadLetterAddresses);
    }

    @Scheduled(fixedDelay = 30, initialDelay = 30, timeUnit = TimeUnit.SECONDS)
    void removeSettledPayloads() {
        Pacing.BACKGROUND.repeat(service::removeSettledPayloads);
    }
}
