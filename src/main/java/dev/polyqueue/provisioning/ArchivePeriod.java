package dev.polyqueue.provisioning;

import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.platform.settings.ArchiveSettings;
import dev.polyqueue.platform.yaml.Section;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DurationFormat.Style;
import org.springframework.format.annotation.DurationFormat.Unit;
import org.springframework.format.datetime.standard.DurationFormatterUtils;

/**
 * The value of the key {@code archive}, which the queues of all APIs have.
 *
 * @param period zero for {@code off}, and null for the server's default
 */
public record ArchivePeriod(@Nullable Duration period) {

    public static final String KEY = "archive";

    public static final ArchivePeriod DEFAULT = new ArchivePeriod(null);

    private static final String OFF = "off";

    private static final Pattern TEXT = Pattern.compile("([1-9][0-9]{0,8})([dhms])");

    /** From the largest to the smallest. */
    private static final List<Unit> UNITS = List.of(Unit.DAYS, Unit.HOURS, Unit.MINUTES, Unit.SECONDS);

    public static ArchivePeriod of(QueueDefinition queue) {
        return new ArchivePeriod(queue.archive());
    }

    /** Returns null if a queue's section lacks the key. An invalid value is added to the problems. */
    public static @Nullable ArchivePeriod read(Section queue) {
        String rule = "be off, or a period from 1s to " + ArchiveSettings.MAX_DAYS + "d, such as 30m, 12h or 7d";
        return queue.value(KEY) == null ? null : parse(queue.text(KEY, "", text -> parse(text) != null, rule));
    }

    /**
     * Removes the key from the body of a console request, and returns its value; null if it is absent.
     *
     * @throws dev.polyqueue.platform.http.InvalidRequestException if the value is invalid
     */
    public static @Nullable ArchivePeriod take(Map<String, @Nullable Object> body) {
        return body.containsKey(KEY)
                ? new RequestDeclaration(Collections.singletonMap(KEY, body.remove(KEY)))
                        .read((value, problems) -> read(new Section(value, "a queue", List.of(KEY), problems)))
                : null;
    }

    private static @Nullable ArchivePeriod parse(String text) {
        if (text.isEmpty()) {
            return DEFAULT;
        }
        if (text.equals(OFF) || text.equals("false")) { // tools that know only YAML 1.1 rewrite off as false
            return new ArchivePeriod(Duration.ZERO);
        }
        Duration period = TEXT.matcher(text).matches() ? DurationFormatterUtils.parse(text, Style.SIMPLE) : null;
        return period == null || period.compareTo(Duration.ofDays(ArchiveSettings.MAX_DAYS)) > 0
                ? null
                : new ArchivePeriod(period);
    }

    public QueueDefinition applyTo(QueueDefinition queue) {
        return queue.withArchive(period);
    }

    /** The value in a file; null for the server's default. */
    public @Nullable String text() {
        if (period == null || period.isZero()) {
            return period == null ? null : OFF;
        }
        long seconds = period.toSeconds();
        Unit unit = UNITS.stream()
                .filter(each -> seconds % each.asChronoUnit().getDuration().toSeconds() == 0)
                .findFirst()
                .orElseThrow();
        return unit.print(period);
    }
}
