package dev.polyqueue.admin;

import java.util.Locale;

/** The stages in which LocalStack runs init scripts, in their order. */
enum InitStage {
    BOOT,
    START,
    READY,
    SHUTDOWN;

    String directoryName() {
        return name().toLowerCase(Locale.ROOT) + ".d";
    }
}
