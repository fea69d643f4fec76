package dev.polyqueue.engine.idempotency;

import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.idempotency.IdempotencyRepository.StoredKey;
import dev.polyqueue.engine.idempotency.KeyClaim.Answer;
import dev.polyqueue.engine.idempotency.KeyClaim.Granted;
import dev.polyqueue.engine.idempotency.KeyClaim.Taken;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.FailureLog;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.time.Duration;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Lets one attempt of a request make its change, and keeps the answer for the others.
 *
 * <p>A change can take several transactions, on other threads and Citus nodes. So its key is committed before it, and
 * its answer after it. If the server dies in between, the key stays taken and the outcome is unknown. If only the
 * database fails, the server writes the answer when it is back.
 */
@Service
public class IdempotencyService {

    private static final FailureLog failures = new FailureLog(IdempotencyService.class);

    private static final Duration KEPT = Duration.ofDays(1);

    /** An attempt counts as dead once its server has been silent for this long. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(20);

    /** Each key counts for at least this size, so that the limits in bytes also limit the number of keys. */
    private static final int MIN_BYTES = 1 << 10;

    private static final int MAX_ANSWER_BYTES = 1 << 20;
    private static final long MAX_STORED_BYTES = 100L << 20;
    private static final long MAX_UNWRITTEN_BYTES = 2L << 20;

    /** How an attempt has ended, as a statement that can be repeated. */
    private record Ending(Granted claim, int bytes, Supplier<Integer> statement) {}

    private final IdempotencyRepository keys;
    private final TransactionRunner transactions;
    private final ClockRegistry clocks;
    private final Set<Granted> running = ConcurrentHashMap.newKeySet();
    private final Queue<Ending> unwritten = new ConcurrentLinkedQueue<>();

    IdempotencyService(IdempotencyRepository keys, TransactionRunner transactions, ClockRegistry clocks) {
        this.keys = keys;
        this.transactions = transactions;
        this.clocks = clocks;
    }

    /**
     * Takes a request's key, or says what has become of the attempt that took it.
     *
     * @param reserve gets a stored answer's size before it is loaded, and throws if there is no room for it
     */
    public KeyClaim claim(KeyedRequest request, LongConsumer reserve) {
        unwritten.stream()
                .filter(ending -> ending.claim().id().equals(request.id()))
                .forEach(this::tryToWrite);
        Granted claim = new Granted(request.id(), UUID.randomUUID());
        KeyClaim found;
        try {
            found = transactions.call(
                    () -> keys.insert(request, claim, now(), aliveUntil()) ? claim : earlier(request, reserve));
        } catch (StoreUnavailableException mayHaveCommitted) {
            writeLater(new Ending(claim, 0, () -> keys.release(claim)));
            throw mayHaveCommitted;
        }
        if (found instanceof Granted) {
            running.add(claim);
        }
        return found;
    }

    /** A key that has just been released counts as in progress, so that the client asks again. */
    private KeyClaim earlier(KeyedRequest request, LongConsumer reserve) {
        StoredKey key = keys.find(request.id()).orElse(null);
        if (key == null) {
            return Taken.IN_PROGRESS;
        }
        if (!key.request().equals(request.digest())) {
            return Taken.BY_ANOTHER_REQUEST;
        }
        if (key.answered()) {
            reserve.accept(key.bytes());
            return keys.findAnswer(request).orElse(Taken.IN_PROGRESS);
        }
        return key.aliveUntil() > now() ? Taken.IN_PROGRESS : Taken.OUTCOME_UNKNOWN;
    }

    /** Ends an attempt that has made its change. If the answer is too large to keep, its outcome will be unknown. */
    public void answer(Granted claim, Answer answer) {
        int bytes = answer.body().length;
        end(bytes > MAX_ANSWER_BYTES ? abandoned(claim) : new Ending(claim, bytes, () -> keys.answer(claim, answer)));
    }

    /** Ends an attempt that has changed nothing, so that another one can take the key. */
    public void release(Granted claim) {
        end(new Ending(claim, 0, () -> keys.release(claim)));
    }

    /** Ends an attempt that may have made some or all of its change. */
    public void abandon(Granted claim) {
        end(abandoned(claim));
    }

    /** Like {@link #abandon}, but never blocks, and does nothing if the attempt has ended. */
    public void abandonIfRunning(Granted claim) {
        if (running.remove(claim)) {
            writeLater(abandoned(claim));
        }
    }

    private Ending abandoned(Granted claim) {
        return new Ending(claim, 0, () -> keys.abandon(claim));
    }

    private void end(Ending ending) {
        running.remove(ending.claim());
        if (!tryToWrite(ending)) {
            writeLater(ending);
        }
    }

    private boolean tryToWrite(Ending ending) {
        try {
            transactions.call(ending.statement());
            unwritten.remove(ending);
            return true;
        } catch (StoreUnavailableException outage) {
            failures.log(outage, "Cannot record the outcome of a change yet");
            return false;
        }
    }

    /** An ending that does not fit is dropped, which is safe: its outcome will be unknown. */
    private synchronized void writeLater(Ending ending) {
        long bytes = unwritten.stream()
                .mapToLong(each -> Math.max(each.bytes(), MIN_BYTES))
                .sum();
        if (bytes < MAX_UNWRITTEN_BYTES) {
            unwritten.add(ending);
        }
    }

    /** Shows that this server's attempts are alive, and writes the endings that an outage has held up. */
    @Scheduled(fixedDelay = 2_000)
    void keepUp() {
        running.forEach(claim -> transactions.call(() -> keys.extend(claim, aliveUntil())));
        for (Ending ending : unwritten) {
            if (!tryToWrite(ending)) {
                return;
            }
        }
    }

    /** Deletes the keys that have expired or no longer fit, and returns their number. */
    @Scheduled(fixedDelay = 60_000, initialDelay = 60_000)
    @Transactional
    public int clean() {
        return keys.deleteOld(now(), now() - KEPT.toMillis(), MIN_BYTES, MAX_STORED_BYTES);
    }

    private long aliveUntil() {
        return now() + MAX_SILENCE.toMillis();
    }

    private long now() {
        return clocks.service().now();
    }
}
