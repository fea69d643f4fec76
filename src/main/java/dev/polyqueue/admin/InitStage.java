package dev.polyqueue.admin;

import java.util.List;

/** The stages in which LocalStack and floci run init scripts, in their order. */
enum InitStage {
    BOOT,
    START,
    READY,
    SHUTDOWN;

    List<String> directoryNames() {
        return switch (this) {
            case BOOT -> List.of("boot.d");
            case START -> List.of("start.d");
            case READY -> List.of("ready.d");
            case SHUTDOWN -> List.of("stop.d", "shutdown.d");
        };
    }
}
