package dev.polyqueue.security.keys;

import dev.polyqueue.engine.time.Pacing;
import org.springframework.scheduling.annotation.Scheduled;

/** Periodically reloads the keys file and recounts the messages for quotas. */
class KeysJobs {

    /** Lower than for other background work, because a key over its quota cannot send until the next count. */
    private static final int COUNT_PAUSE_FACTOR = 2;

    private final KeysFile file;
    private final MessageQuotas quotas;

    KeysJobs(KeysFile file, MessageQuotas quotas) {
        this.file = file;
        this.quotas = quotas;
    }

    @Scheduled(fixedDelay = 1_000)
    void readChangedFile() {
        file.refresh();
    }

    @Scheduled(fixedDelay = 1_000, initialDelay = 1_000)
    void countMessages() {
        Pacing.repeat(
                () -> {
                    quotas.refresh();
                    return 0;
                },
                COUNT_PAUSE_FACTOR);
    }
}
