package dev.polyqueue.admin.testtools.journal;

import dev.polyqueue.admin.testtools.AccountState;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.admin.testtools.Redaction;
import dev.polyqueue.admin.testtools.fault.Fault;
import dev.polyqueue.admin.testtools.fault.FaultRegistry;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.journal.RequestView.Outcome;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.testtools.ServerState;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.platform.dispatch.ApiCall;
import dev.polyqueue.platform.dispatch.ApiError;
import dev.polyqueue.platform.dispatch.CallEntries;
import dev.polyqueue.platform.dispatch.CallListener;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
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
 * An in-memory journal of the latest requests to the queue APIs that this server has answered, including refused ones.
 * A request is listed under the caller's account and under the account that owns its queue.
 */
public final class RequestJournal implements CallListener, AccountState, ServerState {

    public static final String UNKNOWN_ACTION = "unknown";

    /** The most lines in a summary, and the most of them that describe requests that went wrong. */
    private static final int MAX_LINES = 8;

    private static final int MAX_UNUSUAL_LINES = 5;

    /** A receive that has not been answered yet. */
    private record Poll(
            String account, String owner, @Nullable String queue) {}

    private final History history;
    private final FaultRegistry faults;
    private final ClockRegistry clocks;
    private final Supplier<ApiRegistry> apis;
    private final RequestLog log;

    /** Bounded by the server's connection limit. */
    private final Map<ApiCall, Poll> polls = new HashMap<>();

    /** The addresses of the clients whose receives {@link #omit} has named, until those have ended. */
    private final Set<String> omitted = new HashSet<>();

    /** @param apis not called before the first request */
    RequestJournal(
            History history, FaultRegistry faults, ClockRegistry clocks, Supplier<ApiRegistry> apis, long maxBytes) {
        this.history = history;
        this.faults = faults;
        this.clocks = clocks;
        this.apis = apis;
        this.log = new RequestLog(maxBytes);
    }

    @Override
    public void pending(ApiCall call) {
        if (apis.get().isReceive(call.api(), call.action())) {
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
        String fault = call.notes().faultId() != null || hitBy.isEmpty()
                ? call.notes().faultId()
                : hitBy.getFirst().id();
        boolean isReceive = apis.get().isReceive(call.api(), call.action());
        CallEntries entries = call.notes().entries();
        Integer count = entries.count();
        // MNS reports an empty receive as an error.
        boolean foundNothing = isReceive && count != null && count == 0 && status != 0 && !isInjected(hitBy);
        ApiError error = foundNothing || status == 0
                ? null
                : responseError != null || entries.failures().isEmpty()
                        ? responseError
                        : entries.failures().getFirst();
        String message = error == null ? null : Redaction.message(error);
        String queue = Redaction.name(call.knownQueueName());
        String shownQueue = Redaction.name(call.shownQueueName());
        String consumerGroup = Redaction.name(call.consumerGroupName());
        String region = Redaction.name(regionOf(call));
        String topic = Redaction.name(call.topicName());
        Instant time = Instant.ofEpochMilli(clocks.now(account));
        synchronized (this) { // keeps entries in number order, so that cursors miss none
            long number = history.nextNumber();
            RequestView request = new RequestView(
                    number,
                    number,
                    time,
                    account,
                    region,
                    call.api().name(),
                    Objects.requireNonNullElse(call.action(), UNKNOWN_ACTION),
                    shownQueue,
                    queue,
                    consumerGroup,
                    call.isOnPlainQueue(),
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
            boolean isEmptyReceive = foundNothing && fault == null;
            boolean isOmitted =
                    !omitted.isEmpty() && omitted.remove(call.request().address());
            if (!(isOmitted && isEmptyReceive)) {
                log.add(request, owner, isEmptyReceive);
            }
        }
        hitBy.forEach(Fault::answered);
    }

    /** Leaves out a receive that the test tools are about to end early, unless a fault hits it. */
    public synchronized void omit(Receive receive) {
        omitted.add(receive.caller().address());
    }

    private static boolean isInjected(List<Fault> faults) {
        return faults.stream().anyMatch(fault -> fault.effect() == Fault.Effect.ERROR);
    }

    private String accountOf(ApiCall call) {
        try {
            return call.account();
        } catch (RuntimeException _) { // the request failed because its account is invalid
            return apis.get().of(call.api().provider()).defaultAccount();
        }
    }

    private static @Nullable String regionOf(ApiCall call) {
        try {
            return call.region();
        } catch (RuntimeException _) { // as in accountOf
            return null;
        }
    }

    private static String ownerOf(ApiCall call, String account) {
        String owner = call.notes().queueOwner();
        return owner == null || owner.equals(account) ? account : owner;
    }

    /** Hides the accounts' earlier requests from checks and lists. The console still shows them. */
    @Override
    public synchronized void reset(Set<String> accounts) {
        log.mark(accounts, history.lastNumber());
    }

    @Override
    public synchronized void clear() {
        log.clear();
        omitted.clear();
    }

    @Override
    public synchronized boolean isBusy() {
        return !polls.isEmpty();
    }

    /**
     * Lists the requests after the given number, oldest first, ignoring resets. An entry for several empty receives
     * keeps its full count.
     *
     * @param accounts null for all accounts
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
     * Whether any request after the given number was dropped for lack of memory.
     *
     * @param accounts null for all accounts
     */
    public synchronized boolean isIncomplete(long number, @Nullable Set<String> accounts) {
        return accounts == null
                ? log.droppedUntil() > number
                : log.usages(accounts).anyMatch(usage -> usage.droppedUntil > number);
    }

    /**
     * The result of {@link #select}.
     *
     * @param cursor all later requests have higher numbers
     * @param incomplete whether some requests were dropped for lack of memory
     */
    public record Selection(List<RequestView> requests, long cursor, boolean incomplete) {}

    /**
     * Lists the accounts' requests, oldest first.
     *
     * @param after only requests after this number; null to start at each account's last reset
     */
    public synchronized Selection select(Set<String> accounts, @Nullable Long after) {
        Map<String, Long> numbers = new HashMap<>();
        accounts.forEach(account -> numbers.put(account, after == null ? log.mark(account) : after));
        boolean incomplete = numbers.entrySet().stream()
                .anyMatch(start ->
                        log.usages(Set.of(start.getKey())).anyMatch(usage -> usage.droppedUntil > start.getValue()));
        return new Selection(log.after(numbers), history.lastNumber(), incomplete);
    }

    /** The journal's position at the accounts' creation or last reset, the earliest if they differ; 0 if unknown. */
    public synchronized long mark(Set<String> accounts) {
        return accounts.stream().mapToLong(log::mark).min().orElse(0);
    }

    /** Whether any client has ever called one of the accounts, including receives that are still waiting. */
    public synchronized boolean isUsed(Set<String> accounts) {
        return log.usages(accounts).findAny().isPresent();
    }

    /**
     * Whether any client has ever made a receive in one of the accounts that was not refused, including one that is
     * still waiting.
     */
    public synchronized boolean hasReceived(Set<String> accounts) {
        return log.usages(accounts).anyMatch(usage -> usage.received);
    }

    /** Whether a client has called the account within the given time. */
    public synchronized boolean wasUsedWithin(String account, Duration time) {
        long now = System.nanoTime();
        return log.usages(Set.of(account)).anyMatch(usage -> now - usage.lastUseNanos < time.toNanos());
    }

    /**
     * Finds the other accounts in which a matching queue or topic had a request after the given number, or has a
     * waiting receive.
     */
    public synchronized SortedSet<String> otherAccounts(
            Set<String> accounts, Predicate<String> queues, Predicate<String> topics, long after) {
        SortedSet<String> others = new TreeSet<>();
        log.forEach(after, (request, owner) -> {
            if (request.plainName() != null && queues.test(request.plainName())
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

    /** Whether one of the accounts' receives failed after the given number, not counting injected faults. */
    public boolean hasRefusedReceive(Set<String> accounts, long after) {
        return after(after, accounts).stream()
                .anyMatch(request -> request.outcome() == Outcome.FAILED
                        && request.fault() == null
                        && apis.get().isReceive(request.calledApi(), request.action()));
    }

    /** The queue name of each receive that is waiting in one of the accounts. */
    public synchronized List<String> polledQueues(Set<String> accounts) {
        return polls.values().stream()
                .filter(poll -> accounts.contains(poll.account) || accounts.contains(poll.owner))
                .flatMap(poll -> Stream.ofNullable(Redaction.name(poll.queue)))
                .toList();
    }

    /**
     * Summarizes the accounts' latest requests since their reset, for a failure message. Requests that failed, got no
     * response or were hit by a fault come first. Identical requests share a line.
     */
    public String summary(Set<String> accounts) {
        List<RequestView> requests = select(accounts, null).requests;
        List<String> polled =
                polledQueues(accounts).stream().distinct().sorted().toList();
        if (requests.isEmpty() && polled.isEmpty()) {
            return "There have been no requests since the account was created or last reset.";
        }
        Map<Boolean, List<RequestView>> byUnusual = requests.stream()
                .collect(Collectors.partitioningBy(
                        request -> request.outcome() != Outcome.SUCCEEDED || request.fault() != null));
        List<String> lines = new ArrayList<>(lines(byUnusual.getOrDefault(true, List.of()), MAX_UNUSUAL_LINES));
        String heading = lines.isEmpty() ? "Latest requests:" : "Latest requests (problems first):";
        lines.addAll(lines(byUnusual.getOrDefault(false, List.of()), MAX_LINES - lines.size()));
        if (!polled.isEmpty()) {
            lines.add("A client is waiting for messages from " + FailureTexts.list(polled));
        }
        return heading + "\n- " + String.join("\n- ", lines);
    }

    /**
     * Describes the latest of the given requests in at most {@code max} lines, oldest first. Identical requests share a
     * line.
     */
    public static List<String> lines(List<RequestView> requests, int max) {
        Map<String, RequestView> latestFirst = new LinkedHashMap<>();
        for (RequestView request : requests.reversed()) {
            String line = request.repeated(0, 1).describe();
            if (latestFirst.size() < max || latestFirst.containsKey(line)) {
                latestFirst.merge(line, request, (one, other) -> one.repeated(0, one.count() + other.count()));
            }
        }
        List<String> lines = new ArrayList<>();
        latestFirst.values().forEach(request -> lines.addFirst(request.describe()));
        return lines;
    }
}
