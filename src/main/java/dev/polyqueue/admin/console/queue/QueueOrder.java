package dev.polyqueue.admin.console.queue;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.admin.console.catalog.QueueCatalog.Entry;
import dev.polyqueue.engine.message.search.QueueDepths.Depth;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A sort order of the queue list. Ties are sorted by name. */
public enum QueueOrder {
    @JsonProperty("name")
    NAME,
    /**
     * By dead letters, then dropped messages, then blocked message groups, then the age of the oldest message, then the
     * backlog.
     */
    @JsonProperty("worst")
    WORST,
    @JsonProperty("visible")
    VISIBLE,
    @JsonProperty("inFlight")
    IN_FLIGHT,
    @JsonProperty("delayed")
    DELAYED,
    @JsonProperty("oldest")
    OLDEST;

    /** Ages are compared in these steps. Exact ages would never tie, and busy queues would keep swapping rows. */
    private static final List<Duration> AGES =
            List.of(Duration.ofMinutes(1), Duration.ofMinutes(10), Duration.ofHours(1), Duration.ofDays(1));

    /**
     * @param depth null if the queue has not been counted yet
     * @param dropped how many of its messages went to no consumer group
     * @param now epoch milliseconds, on the same clock as {@link Depth#oldestSentAt}
     */
    Position position(Entry entry, @Nullable Depth depth, long dropped, long now) {
        Queue queue = entry.queue();
        Depth counted = depth == null ? new Depth(queue.id(), queue.key(), 0, 0, 0, 0, 0, 0, -1, Map.of()) : depth;
        List<Long> ranks = switch (this) {
            case NAME -> List.of();
            case WORST ->
                List.of(
                        entry.sources().isEmpty() ? counted.deadLetters() : counted.total(),
                        dropped,
                        counted.blockedMessageGroups(),
                        ageStep(counted, now),
                        counted.visible(),
                        counted.total());
            case VISIBLE -> List.of(counted.visible());
            case IN_FLIGHT -> List.of(counted.inFlight());
            case DELAYED -> List.of(counted.delayed());
            case OLDEST -> List.of(counted.oldestSentAt() < 0 ? 0 : Long.MAX_VALUE - counted.oldestSentAt());
        };
        return new Position(ranks, entry.name().toLowerCase(Locale.ROOT), queue.id());
    }

    /** The age does not count if all messages are delayed, because those are meant to wait. */
    private static long ageStep(Depth depth, long now) {
        return depth.oldestSentAt() < 0 || depth.visible() + depth.inFlight() == 0
                ? 0
                : AGES.stream()
                        .filter(age -> now - depth.oldestSentAt() >= age.toMillis())
                        .count();
    }

    /**
     * The sort key of a queue. It remains valid as a page cursor after the queue has changed or been deleted.
     *
     * @param ranks compared one by one; the higher value comes first
     */
    public record Position(List<Long> ranks, String name, long id) implements Comparable<Position> {

        private static final Pattern CURSOR = Pattern.compile("((?:[0-9]+\\.){0,9})([0-9]+):(.*)", Pattern.DOTALL);

        /** @throws InvalidRequestException unless it is the result of {@link #cursor} */
        static Position parse(String cursor) {
            Matcher parts = CURSOR.matcher(cursor);
            try {
                if (parts.matches()) {
                    List<Long> ranks = Arrays.stream(parts.group(1).split("\\."))
                            .filter(rank -> !rank.isEmpty())
                            .map(Long::valueOf)
                            .toList();
                    return new Position(ranks, parts.group(3), Long.parseLong(parts.group(2)));
                }
            } catch (NumberFormatException _) {
                // refused below
            }
            throw new InvalidRequestException("after must be the next value from an earlier response");
        }

        String cursor() {
            return ranks.stream().map(rank -> rank + ".").collect(Collectors.joining()) + id + ":" + name;
        }

        @Override
        public int compareTo(Position other) {
            for (int i = 0; i < Math.min(ranks.size(), other.ranks.size()); i++) {
                int order = other.ranks.get(i).compareTo(ranks.get(i));
                if (order != 0) {
                    return order;
                }
            }
            int order = name.compareTo(other.name);
            return order != 0 ? order : Long.compare(id, other.id);
        }
    }
}
