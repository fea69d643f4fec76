package dev.polyqueue.engine.message.archive;

import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;

import dev.polyqueue.engine.citus.QueuePartition;
import dev.polyqueue.engine.citus.Shard;
import dev.polyqueue.engine.transaction.Outage;
import dev.polyqueue.engine.transaction.TransactionRetry;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;

/** Where the messages go that a statement deletes. Those of consumer groups without an archive are dropped. */
public final class Archiving {

    public static final Archiving NONE = new Archiving(ArchiveOutcome.DELETED, List.of(), _ -> 0, null);

    private static final int MAX_COPIED = 100;

    private final ArchiveOutcome outcome;
    private final List<Archive> archives;
    private final ToLongFunction<String> now;
    private final @Nullable ArchivePolicy policy;

    /**
     * @param now gives an account's time
     * @param policy null only without archives
     */
    Archiving(
            ArchiveOutcome outcome,
            List<Archive> archives,
            ToLongFunction<String> now,
            @Nullable ArchivePolicy policy) {
        this.outcome = outcome;
        this.archives = archives;
        this.now = now;
        this.policy = policy;
    }

    /** Narrows it to a partition's queues. */
    public Archiving in(QueuePartition<?> part) {
        return part.anyQueue() ? this : only(archive -> archive.queueId() == part.queueId());
    }

    /** Narrows it to a shard's queues. */
    public Archiving in(Shard<?> shard) {
        return shard.queueIds().isEmpty()
                ? this
                : only(archive -> shard.queueIds().contains(archive.queueId()));
    }

    /** Narrows it to an account's queues. */
    public Archiving of(String account) {
        return only(archive -> archive.account().equals(account));
    }

    private Archiving only(Predicate<Archive> wanted) {
        List<Archive> some = archives.stream().filter(wanted).toList();
        return new Archiving(outcome, some, now, policy);
    }

    /** Lowers the limit of a statement that cannot limit its bytes, because archiving copies each body. */
    public int maxMessages(int withoutArchive) {
        return archives.isEmpty() ? withoutArchive : Math.min(withoutArchive, MAX_COPIED);
    }

    /**
     * Runs a deletion. If the disk has no room for the archive, the transaction is repeated without it.
     *
     * @param archiving what {@link ArchiveSql} has made of {@code plain}
     * @param statement begins either statement, with the parameters of {@code plain}
     */
    public <T> List<T> delete(
            String plain, String archiving, Function<String, StatementSpec> statement, RowMapper<T> result) {
        if (archives.isEmpty() || policy == null) {
            return statement.apply(plain).query(result).list();
        }
        if (policy.isSuspended()) {
            return drop(statement.apply(ArchiveSql.counting(plain)), result, policy.gaps());
        }
        try {
            return statement
                    .apply(archiving)
                    .param("outcome", outcome.name())
                    .param("archivedGroupId", ints(archives, Archive::consumerGroupId))
                    .param("archiveId", ints(archives, Archive::id))
                    .param("archiveNow", longs(archives, each -> now.applyAsLong(each.account())))
                    .param("archiveRetention", longs(archives, Archive::retention))
                    .param("archiveModifiedAt", longs(archives, Archive::modifiedAt))
                    .param("archivePeriod", longs(archives, Archive::period))
                    .param("usageEntry", ThreadLocalRandom.current().nextLong())
                    .query(result)
                    .list();
        } catch (DataAccessException failure) {
            if (Outage.of(failure) != Outage.DISK_FULL) {
                throw failure;
            }
            policy.suspend();
            throw TransactionRetry.repeatBecause("There is no space for the archive");
        }
    }

    private <T> List<T> drop(StatementSpec counting, RowMapper<T> result, ArchiveGapRecorder gaps) {
        return counting.query((row, number) -> {
                    if (number == 0) {
                        addGaps((Integer[][]) row.getArray("gone_by_group").getArray(), gaps);
                    }
                    return result.mapRow(row, number);
                })
                .list();
    }

    private void addGaps(Integer[][] goneByGroup, ArchiveGapRecorder gaps) {
        for (Integer[] gone : goneByGroup) {
            archives.stream()
                    .filter(archive -> archive.consumerGroupId() == gone[0])
                    .forEach(archive -> gaps.add(archive, gone[1], now.applyAsLong(archive.account())));
        }
    }
}
