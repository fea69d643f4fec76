package dev.polyqueue.command;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A time as a user writes it: a span such as {@code 24h}, a date, or a time with or without a date and a zone. */
sealed interface TimeArgument {

    String LABEL = "<time>";

    /**
     * @param zone for a time without its own
     * @param direction -1 if a span means the past, and 1 if it means the future
     */
    Instant resolve(Instant now, ZoneId zone, int direction);

    record Span(Duration length) implements TimeArgument {

        @Override
        public Instant resolve(Instant now, ZoneId zone, int direction) {
            return now.plus(length.multipliedBy(direction));
        }
    }

    /** @param date null for today */
    record OnCalendar(
            @Nullable LocalDate date,
            @Nullable LocalTime time,
            @Nullable ZoneId ownZone) implements TimeArgument {

        @Override
        public Instant resolve(Instant now, ZoneId zone, int direction) {
            ZoneId used = zoneOr(zone);
            LocalDate day = day(now, zone);
            if (time == null) {
                return day.atStartOfDay(used).toInstant();
            }
            LocalDateTime local = day.atTime(time);
            List<ZoneOffset> offsets = used.getRules().getValidOffsets(local);
            if (offsets.size() != 1) {
                throw new UsageException(local + (offsets.isEmpty() ? " does not exist in " : " occurs twice in ")
                        + used + ", because the clocks change. Add an offset, as in " + local
                        + used.getRules().getTransition(local).getOffsetBefore());
            }
            return local.toInstant(offsets.getFirst());
        }

        LocalDate day(Instant now, ZoneId zone) {
            return date == null ? LocalDate.ofInstant(now, zoneOr(zone)) : date;
        }

        private ZoneId zoneOr(ZoneId zone) {
            return ownZone == null ? zone : ownZone;
        }
    }

    final class Converter implements ITypeConverter<TimeArgument> {

        private static final String SPAN = "(?:(\\d{1,5})d)?((?:\\d{1,6}h)?(?:\\d{1,9}m)?(?:\\d{1,9}s)?)";
        private static final String CALENDAR =
                "(?=\\d)(\\d{4}-\\d\\d-\\d\\d)?(?:(?:^|[T ])(\\d\\d:[\\d:.]+))? ?([-+A-Za-z].*)?";

        @Override
        public TimeArgument convert(String text) {
            if (text.equals("now")) {
                return new Span(Duration.ZERO);
            }
            Matcher span = Pattern.compile(SPAN).matcher(text);
            if (!text.isEmpty() && span.matches()) {
                return new Span(
                        Duration.parse("P" + Objects.toString(span.group(1), "0") + "DT" + orZero(span.group(2))));
            }
            Matcher calendar = Pattern.compile(CALENDAR).matcher(text);
            try {
                if (calendar.matches()) {
                    return new OnCalendar(
                            calendar.group(1) == null ? null : LocalDate.parse(calendar.group(1)),
                            calendar.group(2) == null ? null : LocalTime.parse(calendar.group(2)),
                            calendar.group(3) == null ? null : ZoneId.of(calendar.group(3)));
                }
            } catch (DateTimeException _) {
                throw invalid(text);
            }
            throw invalid(text);
        }

        private static String orZero(String time) {
            return time.isEmpty() ? "0s" : time;
        }

        private static TypeConversionException invalid(String text) {
            return new TypeConversionException(
                    "'" + text + "' is not a time like 24h, 09:00, 2027-01-05, 2027-01-05T09:00 or 2027-01-05T09:00Z");
        }
    }
}
