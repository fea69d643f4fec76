package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.console.ArchivingQueue.Held;
import dev.polyqueue.admin.console.ArchivingQueue.Kind;
import dev.polyqueue.testing.Slow;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** If nothing changes meanwhile, an action does what its preview has said. */
@Slow
class PreviewPropertyIT {

    private static final long SEED = Long.getLong("preview.seed", 149);
    private static final int ROUNDS = Integer.getInteger("preview.rounds", 30);

    /** Nobody has asked for such messages, so a result does not count them as skipped. */
    private static final Set<String> NOT_MEANT = Set.of("removed", "replayed", "visible", "expired");

    /** A queue or its dead letters, or the archive of either. */
    private record Store(boolean dead, boolean archived) {}

    private static final Store QUEUE = new Store(false, false);
    private static final Store DEAD = new Store(true, false);
    private static final Store ARCHIVE = new Store(false, true);

    private final Random random = new Random(SEED);
    private final Set<String> seen = new TreeSet<>();
    private ArchivingQueue queue;
    private ConsoleClient client;
    private int sent;

    @ParameterizedTest
    @EnumSource
    void aBulkActionDoesWhatItsPreviewSays(Kind kind) {
        random.setSeed(SEED + kind.ordinal());
        try (ArchivingQueue opened = ArchivingQueue.withOneAttempt(kind)) {
            queue = opened;
            client = queue.client;
            for (int round = 0; round < ROUNDS; round++) {
                use(kind);
                queue.advance("1s"); // moves the dead letters that are due
                switch (round % 6) {
                    case 0 -> check("release", pick(QUEUE, DEAD));
                    case 1, 4 -> check("redrive", DEAD);
                    case 2, 5 -> check("replay", ARCHIVE);
                    default -> check("delete", pick(QUEUE, DEAD, ARCHIVE));
                }
            }
            long stored = list(DEAD).size();
            assertThat(client.post(path(DEAD, "/previews/purge"), "")
                            .get("messages")
                            .asLong())
                    .isEqualTo(stored);
            client.status("POST", path(DEAD, "/purge"));
            assertThat(list(DEAD)).isEmpty();
        }
        assertThat(seen).as("what the seed has covered").contains("delete", "redrive", "release", "replay", "left");
    }

    @SafeVarargs
    private <T> T pick(T... values) {
        return values[random.nextInt(values.length)];
    }

    /** Leaves messages in every state. */
    private void use(Kind kind) {
        for (int i = 1 + random.nextInt(3); i > 0; i--) {
            queue.sendTo("group" + random.nextInt(ROUNDS), body(), body());
        }
        for (int i = random.nextInt(3); i > 0; i--) {
            boolean finishes = random.nextBoolean();
            for (Held held : queue.receive()) {
                if (finishes && random.nextInt(4) > 0) {
                    held.delete().run();
                } else {
                    held.hide().accept(random.nextInt(3) == 0 ? 3_000 : 0);
                }
            }
        }
        if (random.nextInt(4) == 0) {
            queue.holdDeadLetters();
        }
        if ((kind == Kind.SQS || kind == Kind.MNS) && random.nextInt(3) == 0) {
            client.post(path(pick(QUEUE, DEAD), "/messages"), json(Map.of("body", body(), "delay", pick(0, 900))));
        }
    }

    private String body() {
        return pick("red-", "blue-") + sent++;
    }

    private void check(String action, Store from) {
        Store to = action.equals("delete") ? new Store(from.dead, true) : QUEUE;
        List<JsonNode> before = list(from);
        int beforeThere = list(to).size();
        List<String> keys = before.stream()
                .sorted(Comparator.comparing(message -> message.get("body").asString()))
                .filter(_ -> random.nextBoolean())
                .map(message -> message.get("key").asString())
                .toList();
        boolean byKeys = !keys.isEmpty() && random.nextInt(3) == 0;
        String request = json(
                byKeys
                        ? Map.of("action", action, "messages", keys, "evenIfReceived", random.nextBoolean())
                        : search(action, from));

        JsonNode preview = byKeys
                ? client.post(path(from, "/previews/actions"), request)
                : PreviewIT.preview(client, path(from, "/previews/tasks"), request);
        String what = "seed %d: %s in %s: %s".formatted(SEED, request, from, preview);
        assertThat(list(from)).as(what).isEqualTo(before);
        JsonNode result = byKeys
                ? client.post(path(from, "/actions"), request)
                : PreviewIT.start(
                        client, path(from, "/tasks"), preview.get("id").asString());

        long taken = preview.get("messages").asLong();
        long left = sum(preview.get("left"), kind -> !NOT_MEANT.contains(kind));
        long arriving = sum(preview.get("destinations"), _ -> true);
        assertThat(result.get("done").asLong()).as(what).isEqualTo(taken);
        assertThat(result.get("changed").asLong() + result.get("withoutSource").asLong())
                .as(what)
                .isEqualTo(left);
        if (action.equals("release")) {
            long others = sum(preview.get("warnings"), "restOfBatch"::equals);
            long released = hidden(before) - hidden(list(from));
            assertThat(released).as(what).isBetween(byKeys ? others : taken + others, taken + others);
        } else if (from.equals(to)) {
            long gone = origins(before) - origins(list(from));
            assertThat(gone).as(what).isBetween(byKeys ? Math.min(1, taken) : taken, taken);
        } else {
            assertThat(list(to)).as(what).hasSize(beforeThere + (int) arriving);
            assertThat(list(from)).as(what).hasSize(before.size() - (from.archived ? 0 : (int) taken));
        }
        seen.add(taken > 0 ? action : "");
        seen.add(left > 0 ? "left" : "");
    }

    private Map<String, Object> search(String action, Store from) {
        String state = from.archived ? "archived" : pick("", "", "", "visible", "inFlight");
        Map<String, String> filter = new TreeMap<>(Map.of("state", state, "bodyContains", pick("", "", "red")));
        filter.values().removeIf(String::isEmpty);
        boolean skips = action.equals("replay") && random.nextInt(3) == 0;
        if (random.nextInt(3) > 0) {
            return Map.of("action", action, "filter", filter, "skipReplayed", skips);
        }
        String query = filter.entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .collect(Collectors.joining("&", "/selections?", ""));
        String id = client.post(path(from, query), "").get("id").asString();
        await().until(
                        () -> client.get(path(from, "/selections/" + id))
                                .get("status")
                                .asString(),
                        "selected"::equals);
        return Map.of("action", action, "selection", id, "skipReplayed", skips);
    }

    private static long sum(JsonNode effects, Predicate<String> kinds) {
        return effects.valueStream()
                .filter(effect -> kinds.test(effect.get("kind").asString()))
                .mapToLong(effect -> effect.get("messages").asLong())
                .sum();
    }

    private static long hidden(List<JsonNode> messages) {
        return messages.stream()
                .filter(message -> !message.get("state").asString().equals("visible"))
                .count();
    }

    /** A message and its replays have the same body. */
    private static long origins(List<JsonNode> messages) {
        return messages.stream().map(message -> message.get("body")).distinct().count();
    }

    private List<JsonNode> list(Store store) {
        return client.get(path(store, "/messages?limit=500" + (store.archived ? "&state=archived" : "")))
                .get("messages")
                .valueStream()
                .toList();
    }

    private String path(Store store, String rest) {
        String[] parts = rest.split("\\?");
        String path = store.dead ? queue.deadLetters(parts[0]) : queue.path(parts[0]);
        return parts.length == 1 ? path : path + (path.contains("?") ? "&" : "?") + parts[1];
    }

    private static String json(Object value) {
        return JsonMapper.shared().writeValueAsString(value);
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS_FIFO", "OCI", "MNS"})
    void aPauseAndAShorterArchiveDeleteWhatTheirPreviewsSay(Kind kind) {
        random.setSeed(SEED + kind.ordinal());
        try (ArchivingQueue opened = new ArchivingQueue(kind)) {
            queue = opened;
            client = queue.client;
            for (int i = 0; i < 8; i++) {
                queue.send(body());
                queue.consume();
                queue.advance(2 + random.nextInt(4) + "m");
            }
            String shorter = json(Map.of("archive", 6 + random.nextInt(9) + "m"));
            JsonNode shortened = client.post(queue.path("/previews/settings"), shorter);
            client.change("PATCH", queue.path(""), shorter);
            long kept = sum(shortened.get("warnings"), "archiveEarlier"::equals);
            assertThat(shortened.get("messages").asLong()).isBetween(1L, 7L).isEqualTo(8 - kept);
            await().until(() -> list(ARCHIVE).size() == kept);

            for (int i = 0; i < 8; i++) {
                queue.send(body());
                queue.advance(2 + random.nextInt(4) + "m");
            }
            String pause = json(Map.of("duration", 45 + random.nextInt(5) + "m"));
            JsonNode paused = client.post(queue.path("/previews/pause"), pause);
            long expiring = sum(paused.get("warnings"), "expireDuringPause"::equals);
            client.change("PUT", queue.path("/pause"), pause);
            queue.advance(JsonMapper.shared().readTree(pause).get("duration").asString());
            assertThat(paused.get("messages").asLong()).isEqualTo(8);
            assertThat(expiring).isBetween(1L, 7L);
            assertThat(client.listed("id", queue.path("/messages?state=visible")))
                    .hasSize(8 - (int) expiring);
        }
    }
}
