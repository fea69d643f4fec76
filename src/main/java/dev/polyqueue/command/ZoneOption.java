package dev.polyqueue.command;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The zone in which a command reads and prints times. */
final class ZoneOption {

    @Option(
            names = "--zone",
            paramLabel = "<zone>",
            description = "The time zone, such as UTC or Europe/Berlin. Default: this machine's")
    @Nullable
    ZoneId given;

    ZoneId get() {
        return given == null ? ZoneId.systemDefault() : given;
    }

    String name() {
        return get().normalized().equals(ZoneOffset.UTC) ? "UTC" : get().getId();
    }

    /** For a column whose heading names the zone. */
    String cell(Instant time) {
        LocalDateTime local = LocalDateTime.ofInstant(time, get()).withNano(0);
        return local.toLocalDate() + " " + DateTimeFormatter.ISO_LOCAL_TIME.format(local);
    }

    /** For a sentence. */
    String text(Instant time) {
        return cell(time) + " " + name();
    }
}
