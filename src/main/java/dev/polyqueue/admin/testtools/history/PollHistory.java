package dev.polyqueue.admin.testtools.history;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.admin.testtools.AccountState;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Remembers which consumer groups a client or a trigger has polled on this server. An SQS or MNS queue is one consumer
 * group. A reset forgets the polls, so that one test's reads do not fail the next, except for the long polls that are
 * still waiting: their consumers outlive the test.
 */
public final class PollHistory implements MessageObserver, AccountState {

    /** An entry takes about 100 bytes. */
    private static final int MAX_GROUPS = 50_000;

    /** How long a consumer may pause after an empty poll. Celery takes a second. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(2);

    /** Has the group's name, because a purge changes its ID. A queue's ID is never reused. */
    private record Group(String account, long queueId, String name) {

        Group(Queue queue, ConsumerGroup group) {
            this(queue.account(), queue.id(), group.name());
        }
    }

    /** Says for each group whether a client's poll was a long one, as does the next map. */
    private final Map<Group, Boolean> sinceReset =
            bounded().<Group, Boolean>build().asMap();

    private final Map<Group, Boolean> everByClients =
            bounded().<Group, Boolean>build().asMap();
    private final Map<Group, Boolean> recentlyInterrupted =
            bounded().expireAfterWrite(MAX_PAUSE).<Group, Boolean>build().asMap();
    private final Supplier<ReceiverRegistry> receivers;

    /** @param receivers not called before the first reset */
    PollHistory(Supplier<ReceiverRegistry> receivers) {
        this.receivers = receivers;
    }

    private static Caffeine<Object, Object> bounded() {
        return Caffeine.newBuilder().executor(Runnable::run).maximumSize(MAX_GROUPS);
    }

    @Override
    public void polled(Receive request) {
        Group group = new Group(request.queue(), request.consumerGroup());
        boolean byClient = !request.caller().isInternal();
        boolean isLong = byClient && request.waitMillis() > 0;
        note(sinceReset, group, isLong);
        if (byClient) {
            note(everByClients, group, isLong);
        }
    }

    private static void note(Map<Group, Boolean> polled, Group group, boolean isLong) {
        if (Boolean.FALSE.equals(polled.putIfAbsent(group, isLong)) && isLong) {
            polled.put(group, true);
        }
    }

    /**
     * Notes that a teardown has ended a long poll. Its consumer may outlive the test, and yet be pausing during the
     * reset, so the group counts as polled until that consumer would be back.
     */
    public void interrupted(Receive request) {
        recentlyInterrupted.put(new Group(request.queue(), request.consumerGroup()), true);
    }

    /** Whether any of the source's consumer groups has been polled since the last reset, or during it. */
    public boolean hasBeenPolled(InQueue source) {
        return containsAny(sinceReset.keySet(), source) || containsAny(recentlyInterrupted.keySet(), source);
    }

    /** Whether a group in the accounts counts as polled only because it was {@linkplain #interrupted interrupted}. */
    public boolean awaitsConsumer(Set<String> accounts) {
        return recentlyInterrupted.keySet().stream()
                .anyMatch(group -> accounts.contains(group.account) && !sinceReset.containsKey(group));
    }

    /** The {@linkplain #key keys} of the account's consumer groups that a client has long-polled. */
    public Set<Object> longPolled(String account, boolean evenBeforeReset) {
        return (evenBeforeReset ? everByClients : sinceReset)
                .entrySet().stream()
                        .filter(entry ->
                                entry.getValue() && entry.getKey().account.equals(account))
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet());
    }

    /** Is equal for the polls of one consumer group. */
    public static Object key(Receive request) {
        return new Group(request.queue(), request.consumerGroup());
    }

    /** Whether a client has polled any of the source's consumer groups, even before a reset. */
    public boolean hasEverBeenPolledByClient(InQueue source) {
        return containsAny(everByClients.keySet(), source);
    }

    private static boolean containsAny(Set<Group> groups, InQueue source) {
        return source.consumerGroups().stream().anyMatch(group -> groups.contains(new Group(source.queue(), group)));
    }

    @Override
    public void reset(Set<String> accounts) {
        sinceReset.keySet().removeIf(group -> accounts.contains(group.account));
        receivers.get().waitingIn(accounts::contains).stream()
                .filter(request -> !request.caller().isInternal()) // the server knows whether a trigger still exists
                .forEach(this::polled);
    }
}
