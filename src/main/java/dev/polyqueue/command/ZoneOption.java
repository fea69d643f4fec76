package dev.polyqueue.command;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The zone in which a command reads and prints times. */
final class ZoneOption {

    @Option(
            names = "--zone",
            paramLabel = "<zone>",
            converter = Converter.class,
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

    static final class Converter implements ITypeConverter<ZoneId> {

        @Override
        public ZoneId convert(String text) {
            try {
                return ZoneId.of(text);
            } catch (DateTimeException _) {
                throw new TypeConversionException(
                        "'" + text + "' is not a time zone like UTC, America/New_York or -05:00");
            }
        }
    }
}
