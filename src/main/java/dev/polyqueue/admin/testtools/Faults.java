package dev.polyqueue.admin.testtools;

import dev.polyqueue.admin.testtools.Fault.Effect;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.web.ApiCall;
import dev.polyqueue.platform.web.ConnectionDropped;
import dev.polyqueue.platform.web.FaultInjector;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The faults of all accounts on this server. If several match a request, the one that was added first applies. */
final class Faults implements FaultInjector, AccountState {

    /** Replaced with every change, so that requests need no lock. Usually empty. */
    private volatile List<Fault> all = List.of();

    /** Adds a fault until its time is over. */
    synchronized void add(Fault fault) {
        all = Stream.concat(all.stream(), Stream.of(fault)).toList();
        CompletableFuture.delayedExecutor(fault.nanosLeft(), TimeUnit.NANOSECONDS)
                .execute(() -> remove(fault::equals));
    }

    /** The faults of some accounts, in the order in which they were added. */
    List<Fault> of(Set<String> accounts) {
        return all.stream()
                .filter(fault -> fault.isOf(accounts) && !fault.isOver())
                .toList();
    }

    /** Ends all faults of some accounts. */
    @Override
    public void reset(Set<String> accounts) {
        remove(fault -> fault.isOf(accounts));
    }

    /** Ends faults. Messages that they hold back are still delivered, but not for a second time. */
    synchronized void remove(Predicate<Fault> condition) {
        all.stream().filter(condition).forEach(Fault::remove);
        all = all.stream().filter(condition.negate()).toList();
    }

    @Override
    public <R> CompletableFuture<? extends R> run(
            ApiCall call, Executor worker, Supplier<CompletableFuture<? extends R>> action) {
        List<Fault> faults = all;
        if (faults.isEmpty()) {
            return action.get();
        }
        for (Fault fault : faults) {
            if (!fault.effect().isForMessages() && fault.matches(call) && fault.hit()) {
                return run(fault, call.dialect(), worker, action);
            }
        }
        return action.get();
    }

    private static <R> CompletableFuture<? extends R> run(
            Fault fault, Dialect dialect, Executor worker, Supplier<CompletableFuture<? extends R>> action) {
        if (fault.delay().isZero()) {
            return run(fault, dialect, action);
        }
        long millis = fault.delay().toMillis();
        return CompletableFuture.supplyAsync(
                        () -> run(fault, dialect, action),
                        CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, worker))
                .thenCompose(started -> started.thenApply(result -> result));
    }

    private static <R> CompletableFuture<? extends R> run(
            Fault fault, Dialect dialect, Supplier<CompletableFuture<? extends R>> action) {
        return switch (fault.effect()) {
            case ERROR -> CompletableFuture.failedFuture(fault.error(dialect));
            case DROP_BEFORE -> CompletableFuture.failedFuture(new ConnectionDropped());
            case DROP_AFTER_COMMIT -> withoutResponse(action);
            default -> action.get();
        };
    }

    /** Runs an action whose client does not hear how it ended. */
    private static <R> CompletableFuture<R> withoutResponse(Supplier<CompletableFuture<? extends R>> action) {
        try {
            return action.get().handle((result, failure) -> {
                throw new ConnectionDropped();
            });
        } catch (RuntimeException refused) {
            return CompletableFuture.failedFuture(new ConnectionDropped());
        }
    }

    /** Whether the messages of a receive from any queue may be hit. Does not count. */
    boolean mayHitMessages() {
        return mayHit(fault -> fault.effect().isForMessages());
    }

    /** Whether a receive from a queue may be hit. Does not count. */
    boolean mayHit(Effect effect, Queue queue) {
        return mayHit(fault -> fault.effect() == effect && fault.matches(queue));
    }

    private boolean mayHit(Predicate<Fault> condition) {
        List<Fault> faults = all;
        return !faults.isEmpty() && faults.stream().anyMatch(fault -> condition.test(fault) && fault.isOpen());
    }

    /** The fault that hits a receive from a queue, or null. */
    @Nullable
    Fault hit(Effect effect, Queue queue) {
        for (Fault fault : all) {
            if (fault.effect() == effect && fault.matches(queue) && fault.hit()) {
                return fault;
            }
        }
        return null;
    }
}
