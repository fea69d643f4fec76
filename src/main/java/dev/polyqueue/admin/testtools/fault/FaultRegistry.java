package dev.polyqueue.admin.testtools.fault;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.admin.testtools.AccountState;
import dev.polyqueue.admin.testtools.fault.Fault.Effect;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.aws.lambda.poll.MappingObserver;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.testtools.ServerState;
import dev.polyqueue.engine.transaction.FailureLog;
import dev.polyqueue.platform.dispatch.ApiCall;
import dev.polyqueue.platform.dispatch.ConnectionDroppedException;
import dev.polyqueue.platform.dispatch.FaultInjector;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The faults of all accounts on this server. If several match a request, the oldest one applies. */
public final class FaultRegistry implements FaultInjector, MappingObserver, AccountState, ServerState {

    private static final FailureLog failures = new FailureLog(FaultRegistry.class);

    private static final int MAX_FAULTS = 10_000;

    /** How long an expired fault is kept, so that a test can still check whether it hit a request. */
    private static final long RETENTION_NANOS = TimeUnit.HOURS.toNanos(1);

    private final Supplier<ApiRegistry> apis;
    private final Runnable endInterruptedWaits;
    private final Set<Poll> polls = ConcurrentHashMap.newKeySet();

    /**
     * The calls that a fault has delayed and that have not finished. Receives are left out, because they may wait much
     * longer.
     */
    private final Map<ApiCall, Fault> delayed = new ConcurrentHashMap<>();

    /** The fault that hit each receive's messages, keyed by the identity of the first message. */
    private final Cache<Delivery, Fault> byDelivery =
            Caffeine.newBuilder().executor(Runnable::run).weakKeys().build();

    /** For each account, the {@link System#nanoTime} at which the delay of its latest hit ends. */
    private final Map<String, Long> interferesUntil = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(MAX_FAULTS)
            .<String, Long>build()
            .asMap();

    /** Copied on write, so that requests need no lock. Usually empty. */
    private volatile List<Fault> all = List.of();

    /**
     * @param apis not called before the first request
     * @param endInterruptedWaits tells the engine to end the long polls that a fault has interrupted
     */
    FaultRegistry(Supplier<ApiRegistry> apis, Runnable endInterruptedWaits) {
        this.apis = apis;
        this.endInterruptedWaits = endInterruptedWaits;
    }

    /**
     * Adds a fault and offers it to the long polls that are already waiting, the oldest first.
     *
     * @throws InvalidRequestException if the server has too many faults
     */
    public void add(Fault fault) {
        synchronized (this) {
            long kept = all.size() < MAX_FAULTS ? RETENTION_NANOS : 0;
            remove(old -> old.nanosLeft() <= -kept);
            if (all.size() >= MAX_FAULTS) {
                throw InvalidRequestException.conflict("The server has reached its limit of " + MAX_FAULTS
                        + " faults. Remove some, or reset their accounts");
            }
            all = Stream.concat(all.stream(), Stream.of(fault)).toList();
        }
        polls.stream().sorted(Comparator.comparingLong(poll -> poll.since)).forEach(poll -> poll.offer(fault));
    }

    /** The accounts' faults since their last reset, including expired ones. */
    public List<Fault> sinceReset(Set<String> accounts) {
        return all.stream().filter(fault -> fault.isOf(accounts)).toList();
    }

    /** Finds a fault by ID among those of {@link #sinceReset}. */
    public Optional<Fault> find(Set<String> accounts, String id) {
        return sinceReset(accounts).stream()
                .filter(fault -> fault.id().equals(id))
                .findFirst();
    }

    /** The faults that have hit a call or its messages. */
    public List<Fault> thatHit(ApiCall call) {
        List<Fault> faults = all;
        if (faults.isEmpty()) {
            return faults;
        }
        List<Delivery> messages = call.notes().entries().deliveries();
        Fault ofMessages = messages.isEmpty() ? null : byDelivery.getIfPresent(messages.getFirst());
        return call.notes().faultId() == null && ofMessages == null
                ? List.of()
                : faults.stream()
                        .filter(fault -> fault.equals(ofMessages)
                                || fault.id().equals(call.notes().faultId()))
                        .toList();
    }

    /**
     * Records the messages of a receive that a duplicate or reorder fault has hit, so that {@link #thatHit} finds the
     * fault. Returns the deliveries to pass on instead.
     */
    List<Delivery> delivered(Fault fault, List<Delivery> messages) {
        List<Delivery> counted = Delivery.counted(messages);
        if (counted.isEmpty()) {
            fault.answered(); // the receive keeps waiting, and cannot be identified later
        } else {
            byDelivery.put(counted.getFirst(), fault);
        }
        return counted;
    }

    /** A mapping's receive is no request, whose end the journal would report. */
    @Override
    public void received(List<Delivery> deliveries) {
        Fault fault = all.isEmpty() ? null : byDelivery.getIfPresent(deliveries.getFirst());
        if (fault != null) {
            fault.answered();
        }
    }

    private void interferes(Fault fault, String account) {
        interferesUntil.merge(account, System.nanoTime() + fault.delay().toNanos(), Math::max);
    }

    /** Whether a fault has hit or delayed something in the account since a {@link System#nanoTime}. */
    public boolean hasInterferedSince(String account, long nanoTime) {
        Long until = interferesUntil.get(account);
        return until != null && until - nanoTime >= 0;
    }

    /** The accounts' unexpired faults, oldest first. */
    public List<Fault> active(Set<String> accounts) {
        return all.stream()
                .filter(fault -> fault.isOf(accounts) && !fault.isOver())
                .toList();
    }

    /** Removes all faults of the given accounts. */
    @Override
    public void reset(Set<String> accounts) {
        remove(fault -> fault.isOf(accounts));
        interferesUntil.keySet().removeAll(accounts);
    }

    @Override
    public void clear() {
        remove(_ -> true);
        interferesUntil.clear();
    }

    @Override
    public boolean isBusy() {
        return !delayed.isEmpty();
    }

    /** Removes faults. Messages that they hold back are still delivered, but pending duplicates are not. */
    public synchronized void remove(Predicate<Fault> condition) {
        all.stream().filter(condition).forEach(Fault::remove);
        all = all.stream().filter(condition.negate()).toList();
    }

    @Override
    public <R> CompletableFuture<? extends R> run(
            ApiCall call, Executor worker, Supplier<CompletableFuture<? extends R>> action) {
        List<Fault> faults = all;
        String account = faults.isEmpty() ? "" : call.account();
        for (Fault fault : faults) {
            if (fault.hit(call, account)) {
                interferes(fault, account);
                call.queueName(); // for the journal: the action may never look it up, and only this thread may
                CompletableFuture<R> outcome = after(fault, worker, () -> run(fault, call, action));
                if (!fault.delay().isZero() && !isReceive(call)) {
                    delayed.put(call, fault);
                    outcome.whenComplete((_, _) -> delayed.remove(call));
                }
                return outcome;
            }
        }
        CompletableFuture<? extends R> result = action.get();
        if (result.isDone() || !isReceive(call)) {
            return result;
        }
        Poll poll = new Poll(call);
        polls.add(poll);
        List<Fault> now = all;
        if (now != faults) {
            now.stream().filter(added -> !faults.contains(added)).forEach(poll::offer);
        }
        return poll.<R>watch(result, worker);
    }

    /** Counts the accounts' unfinished requests that a fault has delayed, even if the fault was removed since. */
    public long countDelayedRequests(Set<String> accounts) {
        return delayed.values().stream().filter(fault -> fault.isOf(accounts)).count();
    }

    private boolean isReceive(ApiCall call) {
        return apis.get().isReceive(call.api(), call.action());
    }

    /** Runs the next step after the fault's delay. */
    private static <R> CompletableFuture<R> after(
            Fault fault, Executor worker, Supplier<CompletableFuture<? extends R>> next) {
        Supplier<CompletableFuture<R>> step = () -> next.get().thenApply(result -> result);
        return fault.delay().isZero() ? step.get() : fault.pause().thenComposeAsync(_ -> step.get(), worker);
    }

    private <R> CompletableFuture<? extends R> run(
            Fault fault, ApiCall call, Supplier<CompletableFuture<? extends R>> action) {
        return switch (fault.effect()) {
            case ERROR ->
                fault.isForEntriesOf(call)
                        ? withFailedEntries(fault, call, action)
                        : CompletableFuture.<R>failedFuture(fault.error(call.api()));
            case DROP_BEFORE -> CompletableFuture.<R>failedFuture(new ConnectionDroppedException());
            case DROP_AFTER_COMMIT -> withoutResponse(fault, call, action.get());
            default -> action.get();
        };
    }

    private static <R> CompletableFuture<? extends R> withFailedEntries(
            Fault fault, ApiCall call, Supplier<CompletableFuture<? extends R>> action) {
        call.notes().entries().failFirst(Objects.requireNonNull(fault.request().entries()), fault.error(call.api()));
        return action.get().whenComplete((_, _) -> {
            if (call.notes().entries().count() == null) { // the whole batch failed for another reason
                undoHit(fault, call);
            }
        });
    }

    /**
     * Drops the connection once the action has ended. A long poll whose fault was removed meanwhile gets its normal
     * response, because the fault's test is over.
     */
    private <R> CompletableFuture<R> withoutResponse(Fault fault, ApiCall call, CompletableFuture<? extends R> result) {
        return result.handle((_, _) -> fault.isRemoved() && isReceive(call)).thenCompose(keepResponse -> {
            if (!keepResponse) {
                failures.watch(result, "A request failed, and a fault has dropped its response");
                throw new ConnectionDroppedException();
            }
            undoHit(fault, call);
            return result.thenApply(value -> value);
        });
    }

    private static void undoHit(Fault fault, ApiCall call) {
        fault.undoHit();
        call.notes().recordFault(null);
    }

    /** A waiting receive that no fault hit when it started. A fault that is added while it waits can still hit it. */
    private final class Poll {

        private final ApiCall call;
        private final long since = System.nanoTime();
        private @Nullable Fault fault;
        private boolean over;

        Poll(ApiCall call) {
            this.call = call;
        }

        void offer(Fault added) {
            String account = call.account();
            if (!added.isOf(Set.of(account)) || !call.request().isConnected()) {
                return;
            }
            synchronized (this) {
                if (over || fault != null || !added.hit(call, account)) {
                    return;
                }
                fault = added;
                interferes(added, account);
            }
            if (added.effect().preventsAction()) {
                call.request().interrupt(); // first, or the engine would claim messages for nobody
                endInterruptedWaits.run();
            }
        }

        private synchronized @Nullable Fault end() {
            over = true;
            polls.remove(this);
            return fault;
        }

        <R> CompletableFuture<R> watch(CompletableFuture<? extends R> result, Executor worker) {
            return result.handle((_, _) -> Optional.ofNullable(end())).thenCompose(hit -> {
                if (hit.isPresent()) {
                    Fault late = hit.get();
                    boolean tooLate = late.effect().preventsAction()
                            && !call.notes().entries().deliveries().isEmpty();
                    if (!tooLate && !late.isRemoved()) {
                        return FaultRegistry.<R>after(late, worker, () -> run(late, call, () -> result));
                    }
                    undoHit(late, call);
                }
                return result.<R>thenApply(value -> value);
            });
        }
    }

    /** Whether any duplicate or reorder fault is active. Does not count as a hit. */
    boolean mayHitMessages() {
        return mayHit(fault -> fault.effect().isForMessages());
    }

    /** Whether a fault with the given effect could hit the claim. Does not count as a hit. */
    boolean mayHit(Effect effect, ClaimRequest claim) {
        return mayHit(fault -> fault.effect() == effect && fault.matches(claim.queue(), claim.consumerGroup()));
    }

    private boolean mayHit(Predicate<Fault> condition) {
        List<Fault> faults = all;
        return !faults.isEmpty() && faults.stream().anyMatch(fault -> condition.test(fault) && fault.canHit());
    }

    /** Returns the fault that hits the claim, and counts the hit; null if there is none. */
    @Nullable
    Fault hit(Effect effect, ClaimRequest claim) {
        for (Fault fault : all) {
            if (fault.effect() == effect && fault.matches(claim.queue(), claim.consumerGroup()) && fault.hit()) {
                interferes(fault, claim.queue().account());
                return fault;
            }
        }
        return null;
    }
}
