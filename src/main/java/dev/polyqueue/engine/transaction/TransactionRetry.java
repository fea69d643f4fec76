package dev.polyqueue.engine.transaction;

import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.StoreUnavailableException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.core.retry.RetryException;
import org.springframework.core.retry.RetryPolicy;
import org.springframework.core.retry.RetryTemplate;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Retries a transaction after a lock conflict, until the request timeout. Also retries after a unique violation, so
 * that the next attempt finds the row that a concurrent transaction has inserted. Between attempts it holds no
 * connection, so callers that wait for a frozen server cannot drain the pool.
 *
 * <p>Throws {@link StoreUnavailableException} in place of the failures that an outage or a timeout causes.
 */
public final class TransactionRetry implements MethodInterceptor {

    private static final String SERIALIZATION_FAILURE = "40001";

    /** A lock timeout, a deadlock, and a shard that Citus has split while the statement waited for it. */
    private static final Set<String> LOCK_CONFLICTS = Set.of("55P03", "40P01", SERIALIZATION_FAILURE);

    private static final String UNIQUE_VIOLATION = "23505";

    /** The constraints on IDs from a sequence, whose names PostgreSQL quotes in every language. */
    private static final Pattern GENERATED_KEY =
            Pattern.compile("\\b(queue|consumer_group|topic|subscription)_pkey\\b");

    private static final String STATEMENT_TIMEOUT = "57014";

    private final RetryTemplate retry;

    public TransactionRetry(DatabaseTimeouts timeouts) {
        this.retry = new RetryTemplate(RetryPolicy.builder()
                .predicate(failure -> isLockConflict(failure) || isConcurrentInsert(failure))
                .maxRetries(Long.MAX_VALUE)
                .delay(Duration.ofMillis(20))
                .jitter(Duration.ofMillis(15))
                .multiplier(2)
                .maxDelay(Duration.ofSeconds(1))
                .timeout(timeouts.request())
                .build());
    }

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        if (TransactionSynchronizationManager.isActualTransactionActive()) {
            return call.proceed(); // only the whole transaction can be repeated
        }
        try {
            return retry.execute(() -> Optional.ofNullable(
                            ((ProxyMethodInvocation) call).invocableClone().proceed()))
                    .orElse(null);
        } catch (RetryException failed) {
            throw isUnavailability(failed.getCause())
                    ? new StoreUnavailableException(failed.getCause())
                    : failed.getCause();
        }
    }

    /** Retries a transaction that is not a {@code @Transactional} method. */
    <T> T call(Supplier<T> transaction) {
        try {
            return retry.invoke(transaction);
        } catch (RuntimeException failure) {
            throw isUnavailability(failure) ? new StoreUnavailableException(failure) : failure;
        }
    }

    /** A failure after which the transaction is repeated, as after a lock conflict. Its cause must be gone by then. */
    public static RuntimeException repeatBecause(String reason) {
        return new ConcurrencyFailureException(reason, new SQLException(reason, SERIALIZATION_FAILURE));
    }

    /** Whether the database has rolled a transaction back because another one held a lock. */
    static boolean isLockConflict(Throwable failure) {
        return LOCK_CONFLICTS.contains(state(failure));
    }

    /**
     * Two transactions never compete for a generated ID, so such a duplicate means that its sequence was set back.
     * Retrying would hide that, and try one old ID after another.
     */
    private static boolean isConcurrentInsert(Throwable failure) {
        SQLException sql = Outage.sql(failure);
        return sql != null
                && UNIQUE_VIOLATION.equals(sql.getSQLState())
                && !GENERATED_KEY.matcher(Outage.reason(sql)).find();
    }

    /** Whether an outage, a lock or a timeout has made a correct statement fail. */
    static boolean isUnavailability(Throwable failure) {
        return !(failure instanceof EngineException)
                && (Outage.of(failure) != null || isLockConflict(failure) || STATEMENT_TIMEOUT.equals(state(failure)));
    }

    private static String state(Throwable failure) {
        SQLException sql = Outage.sql(failure);
        return sql == null ? "" : String.valueOf(sql.getSQLState());
    }
}
