package dev.polyqueue.admin.console;

import dev.polyqueue.admin.console.QueueCatalog.Entry;
import dev.polyqueue.engine.message.search.QueueDepths.Depth;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An order of the list of queues. Queues that it does not tell apart are sorted by name. */
enum QueueOrder {
    NAME("name"),
    /** By dead letters, then blocked message groups, then the age of the oldest message, then the backlog. */
    WORST("worst"),
    VISIBLE("visible"),
    IN_FLIGHT("inFlight"),
    DELAYED("delayed"),
    OLDEST("oldest");

    /** Ages count in steps, or the backlog would never decide, and busy queues would swap rows all the time. */
    private static final List<Duration> AGES =
            List.of(Duration.ofMinutes(1), Duration.ofMinutes(10), Duration.ofHours(1), Duration.ofDays(1));

    private final String label;

    QueueOrder(String label) {
        this.label = label;
    }

    /** @throws InvalidRequestException if there is none with that name */
    static QueueOrder of(String label) {
        return Arrays.stream(values())
                .filter(order -> order.label.equals(label))
                .findFirst()
                .orElseThrow(() -> new InvalidRequestException(
                        "sort must be name, worst, visible, inFlight, delayed or oldest, not " + label));
    }

    /**
     * @param depth null if the queue is not counted yet
     * @param now epoch milliseconds of the clock that {@link Depth#oldestSentAt} is a time of
     */
    Position position(Entry entry, @Nullable Depth depth, long now) {
        Queue queue = entry.queue();
        Depth counted = depth == null ? new Depth(queue.id(), queue.key(), 0, 0, 0, 0, 0, 0, -1) : depth;
        List<Long> ranks = switch (this) {
            case NAME -> List.of();
            case WORST ->
                List.of(
                        entry.sources().isEmpty() ? counted.deadLetters() : counted.total(),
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

    /** Delayed messages are meant to wait. */
    private static long ageStep(Depth depth, long now) {
        return depth.oldestSentAt() < 0 || depth.visible() + depth.inFlight() == 0
                ? 0
                : AGES.stream()
                        .filter(age -> now - depth.oldestSentAt() >= age.toMillis())
                        .count();
    }

    /**
     * Where a queue is in a list. Remains valid as the end of a page after the queue has changed or is deleted.
     *
     * @param ranks the queue with the higher value in the first that differs comes first
     */
    record Position(List<Long> ranks, String name, long id) implements Comparable<Position> {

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
            } catch (NumberFormatException tooLarge) {
                // refused below
            }
            throw new InvalidRequestException("after must be the value of next in an earlier response");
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
