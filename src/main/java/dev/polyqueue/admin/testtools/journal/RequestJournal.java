package dev.polyqueue.admin.testtools.journal;

import dev.polyqueue.admin.testtools.AccountState;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.admin.testtools.Redaction;
import dev.polyqueue.admin.testtools.fault.Fault;
import dev.polyqueue.admin.testtools.fault.Faults;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.journal.RequestView.Outcome;
import dev.polyqueue.api.ApiNames;
import dev.polyqueue.api.dispatch.ApiCall;
import dev.polyqueue.api.dispatch.ApiError;
import dev.polyqueue.api.dispatch.CallEntries;
import dev.polyqueue.api.dispatch.CallListener;
import dev.polyqueue.engine.testtools.ServerState;
import dev.polyqueue.engine.time.Clocks;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The latest requests to the queue APIs that this node has answered, refused ones included, in memory. A request belongs
 * to the account of its caller, and also to that of its queue.
 */
public final class RequestJournal implements CallListener, AccountState, ServerState {

    public static final String UNKNOWN_ACTION = "unknown";

    /** How many lines a summary has at most, and how many of them are for requests that went wrong. */
    private static final int MAX_LINES = 8;

    private static final int MAX_UNUSUAL_LINES = 5;

    /** A receive that has not been answered yet. */
    private record Poll(
            String account, String owner, @Nullable String queue) {}

    private final History history;
    private final Faults faults;
    private final Clocks clocks;
    private final Supplier<ApiNames> apis;
    private final RequestLog log;

    /** Bounded like the connections of the server. */
    private final Map<ApiCall, Poll> polls = new HashMap<>();

    /** @param apis not called before the first request */
    RequestJournal(History history, Faults faults, Clocks clocks, Supplier<ApiNames> apis, long maxBytes) {
        this.history = history;
        this.faults = faults;
        this.clocks = clocks;
        this.apis = apis;
        this.log = new RequestLog(maxBytes);
    }

    @Override
    public void pending(ApiCall call) {
        if (apis.get().isReceive(call.dialect(), call.action())) {
            String account = accountOf(call);
            Poll poll = new Poll(account, ownerOf(call, account), call.knownQueueName());
            synchronized (this) {
                log.use(poll.account, true);
                log.use(poll.owner, true);
                if (!call.hasEnded()) {
                    polls.put(call, poll);
                }
            }
        }
    }

    @Override
    public void ended(ApiCall call, int status, @Nullable ApiError responseError) {
        if (call.isPreflight()) {
            return;
        }
        String account = accountOf(call);
        String owner = ownerOf(call, account);
        List<Fault> hitBy = faults.thatHit(call);
        String fault = call.fault() != null || hitBy.isEmpty()
                ? call.fault()
                : hitBy.get(0).id();
        boolean isReceive = apis.get().isReceive(call.dialect(), call.action());
        CallEntries entries = call.entries();
        Integer count = entries.count();
        // MNS reports with an error that there is no message
        boolean foundNothing = isReceive && count != null && count == 0 && status != 0 && !isInjected(hitBy);
        ApiError error = foundNothing || status == 0
                ? null
                : responseError != null || entries.failures().isEmpty()
                        ? responseError
                        : entries.failures().get(0);
        String message = error == null ? null : Redaction.message(error);
        String queue = Redaction.name(call.knownQueueName());
        String topic = Redaction.name(call.topicName());
        Instant time = Instant.ofEpochMilli(clocks.now(account));
        synchronized (this) { // so that no request appears with a lower number than one that has been read
            long number = history.nextNumber();
            RequestView request = new RequestView(
                    number,
                    number,
                    time,
                    account,
                    call.dialect().name(),
                    Objects.requireNonNullElse(call.action(), UNKNOWN_ACTION),
                    queue,
                    topic,
                    call.request().address(),
                    status,
                    status == 0 ? Outcome.DROPPED : error == null ? Outcome.SUCCEEDED : Outcome.FAILED,
                    error == null ? null : error.code(),
                    message,
                    fault,
                    isReceive && error != null ? null : count,
                    count == null || isReceive
                            ? null
                            : Integer.valueOf(entries.failures().size()),
                    1,
                    TimeUnit.NANOSECONDS.toMillis(call.elapsedNanos()));
            polls.remove(call);
            boolean hasReceived = isReceive && (error == null || fault != null);
            log.use(account, hasReceived);
            log.use(owner, hasReceived);
            log.add(request, owner, foundNothing && fault == null);
        }
        hitBy.forEach(Fault::answered);
    }

    private static boolean isInjected(List<Fault> faults) {
        return faults.stream().anyMatch(fault -> fault.effect() == Fault.Effect.ERROR);
    }

    private String accountOf(ApiCall call) {
        try {
            return call.account();
        } catch (RuntimeException refused) { // the account that the request names is why it has failed
            return apis.get().of(call.dialect().owner()).defaultAccount();
        }
    }

    private static String ownerOf(ApiCall call, String account) {
        String owner = call.queueOwner();
        return owner == null || owner.equals(account) ? account : owner;
    }

    /** Hides the requests of some accounts so far from checks and lists. They remain for the console. */
    @Override
    public synchronized void reset(Set<String> accounts) {
        log.mark(accounts, history.lastNumber());
    }

    @Override
    public synchronized void clear() {
        log.clear();
    }

    @Override
    public synchronized boolean isBusy() {
        return !polls.isEmpty();
    }

    /**
     * The requests with higher numbers than the given one, in their order, whether or not there was a reset since. An entry
     * for several empty receives counts all of them.
     *
     * @param accounts null for all
     */
    public synchronized List<RequestView> after(long number, @Nullable Set<String> accounts) {
        List<RequestView> found = new ArrayList<>();
        log.forEach(number, (request, owner) -> {
            if (accounts == null || accounts.contains(request.account()) || accounts.contains(owner)) {
                found.add(request);
            }
        });
        return found;
    }

    /**
     * Whether requests with higher numbers than the given one were dropped, because there was no memory for them.
     *
     * @param accounts null for all
     */
    public synchronized boolean isIncomplete(long number, @Nullable Set<String> accounts) {
        return accounts == null
                ? log.droppedUntil() > number
                : log.usages(accounts).anyMatch(usage -> usage.droppedUntil > number);
    }

    /**
     * Some requests.
     *
     * @param cursor all later requests have higher numbers
     * @param incomplete whether some were dropped, because there was no memory for them
     */
    public record Selection(List<RequestView> requests, long cursor, boolean incomplete) {}

    /** @param after the number after which to begin; null for the last reset of each account */
    public synchronized Selection select(Set<String> accounts, @Nullable Long after) {
        Map<String, Long> numbers = new HashMap<>();
        accounts.forEach(account -> numbers.put(account, after == null ? log.mark(account) : after));
        boolean incomplete = numbers.entrySet().stream()
                .anyMatch(start ->
                        log.usages(Set.of(start.getKey())).anyMatch(usage -> usage.droppedUntil > start.getValue()));
        return new Selection(log.after(numbers), history.lastNumber(), incomplete);
    }

    /** The number at the last reset of some accounts, the earliest if they differ; 0 if there was none. */
    public synchronized long mark(Set<String> accounts) {
        return accounts.stream().mapToLong(log::mark).min().orElse(0);
    }

    /** Whether any client has ever called one of some accounts, even if it has not been answered yet. */
    public synchronized boolean isUsed(Set<String> accounts) {
        return log.usages(accounts).findAny().isPresent();
    }

    /** Whether any client has ever asked for messages of one of some accounts and was not refused, even if it still waits. */
    public synchronized boolean hasReceived(Set<String> accounts) {
        return log.usages(accounts).anyMatch(usage -> usage.received);
    }

    /** Whether a client has called an account lately. */
    public synchronized boolean wasUsedWithin(String account, Duration time) {
        long now = System.nanoTime();
        return log.usages(Set.of(account)).anyMatch(usage -> now - usage.lastUseNanos < time.toNanos());
    }

    /** The accounts but the given ones with a request for some queues or topics that came after a number, or that still waits. */
    public synchronized SortedSet<String> otherAccounts(
            Set<String> accounts, Predicate<String> queues, Predicate<String> topics, long after) {
        SortedSet<String> others = new TreeSet<>();
        log.forEach(after, (request, owner) -> {
            if (request.queue() != null && queues.test(request.queue())
                    || request.topic() != null && topics.test(request.topic())) {
                others.add(owner);
            }
        });
        polls.values().stream()
                .filter(poll -> poll.queue != null && queues.test(poll.queue))
                .forEach(poll -> others.add(poll.owner));
        others.removeAll(accounts);
        return others;
    }

    /** Whether a receive in some accounts was refused after a number, other than by a fault. */
    public boolean hasRefusedReceive(Set<String> accounts, long after) {
        return after(after, accounts).stream()
                .anyMatch(request -> request.outcome() == Outcome.FAILED
                        && request.fault() == null
                        && apis.get().isReceive(request.dialect(), request.action()));
    }

    /** The queue of each receive in some accounts that has begun and not been answered yet. */
    public synchronized List<String> polledQueues(Set<String> accounts) {
        return polls.values().stream()
                .filter(poll -> accounts.contains(poll.account) || accounts.contains(poll.owner))
                .flatMap(poll -> Stream.ofNullable(Redaction.name(poll.queue)))
                .toList();
    }

    /**
     * The latest requests of some accounts since their reset, in a few lines for the text of a failed check. Those that
     * failed, got no response or were hit by a fault come first. Equal ones share a line.
     */
    public String summary(Set<String> accounts) {
        List<RequestView> requests = select(accounts, null).requests;
        List<String> polled =
                polledQueues(accounts).stream().distinct().sorted().toList();
        if (requests.isEmpty() && polled.isEmpty()) {
            return mark(accounts) > 0 ? "There were no requests since the last reset." : "There were no requests.";
        }
        Map<Boolean, List<RequestView>> byUnusual = requests.stream()
                .collect(Collectors.partitioningBy(
                        request -> request.outcome() != Outcome.SUCCEEDED || request.fault() != null));
        List<String> lines = new ArrayList<>(lines(byUnusual.getOrDefault(true, List.of()), MAX_UNUSUAL_LINES));
        String heading = lines.isEmpty() ? "Latest requests:" : "Latest requests, those that went wrong first:";
        lines.addAll(lines(byUnusual.getOrDefault(false, List.of()), MAX_LINES - lines.size()));
        if (!polled.isEmpty()) {
            lines.add("A client is waiting for messages from " + FailureTexts.list(polled));
        }
        return heading + "\n- " + String.join("\n- ", lines);
    }

    /** Describes the latest of some requests, in their order. Equal ones share a line. */
    public static List<String> lines(List<RequestView> requests, int max) {
        Map<String, RequestView> latestFirst = new LinkedHashMap<>();
        for (int i = requests.size() - 1; i >= 0; i--) {
            RequestView request = requests.get(i);
            String line = request.repeated(0, 1).describe();
            if (latestFirst.size() < max || latestFirst.containsKey(line)) {
                latestFirst.merge(line, request, (one, other) -> one.repeated(0, one.count() + other.count()));
            }
        }
        List<String> lines = new ArrayList<>();
        latestFirst.values().forEach(request -> lines.add(0, request.describe()));
        return lines;
    }
}
