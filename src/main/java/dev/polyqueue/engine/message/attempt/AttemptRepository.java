package dev.polyqueue.engine.message.attempt;

import static dev.polyqueue.engine.sql.SqlArrays.bytes;
import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.citus.QueuePartition;
import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.store.MessageSql;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/** Reads and replaces the attempts of single messages, and changes nothing else in their rows. */
@Repository
class AttemptRepository {

    private static final String READ = MessageSql.expand("""
            SELECT wanted.number, found.bucket, found.visible_at, found.attempts FROM ${locatedDeliveries}
            """);

    private static final String READ_FIFO = MessageSql.expand("""
            SELECT key.number, ${defaultBucket} AS bucket, found.*
            FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :messageGroup::text[], :id::int8[])
                 WITH ORDINALITY AS key(queue_id, consumer_group_id, message_group, sequence, number)
            CROSS JOIN LATERAL (
              SELECT visible_at, attempts FROM fifo_delivery AS message WHERE ${fifoMessageIsAt(key)}
              LIMIT 1) AS found
            """);

    /** Replaces attempts that are still as they were read. Of two replacements for one row, only one is returned. */
    private static final String REPLACE = MessageSql.expand("""
            UPDATE delivery SET attempts = key.after
            FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :bucket::int4[], :visibleAt::int8[], :id::int8[],
                        :before::bytea[], :after::bytea[])
                 WITH ORDINALITY AS key(queue_id, consumer_group_id, bucket, visible_at, id, before, after, number)
            WHERE ${deliveryIsAt(key)} AND delivery.attempts = key.before
            RETURNING key.number
            """);

    private static final String REPLACE_FIFO = MessageSql.expand("""
            UPDATE fifo_delivery AS message SET attempts = key.after
            FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :messageGroup::text[], :id::int8[],
                        :before::bytea[], :after::bytea[])
                 WITH ORDINALITY AS key(queue_id, consumer_group_id, message_group, sequence, before, after, number)
            WHERE ${fifoMessageIsAt(key)} AND message.attempts = key.before
            RETURNING key.number
            """);

    /** A message's attempts, with the address that it had when they were read. */
    record Stored(MessageAddress address, Attempts attempts) {}

    /** @param reason what the caller wants to record */
    record Replacement<T>(T reason, Stored before, Attempts after) {

        MessageAddress address() {
            return before.address;
        }
    }

    private final JdbcClient jdbc;
    private final Distribution distribution;

    AttemptRepository(JdbcClient jdbc, Distribution distribution) {
        this.jdbc = jdbc;
        this.distribution = distribution;
    }

    /** Finds the messages that are still in their consumer groups. Locks nothing. */
    Map<MessageAddress, Stored> read(Collection<MessageAddress> addresses) {
        Map<MessageAddress, Stored> found = new HashMap<>();
        for (QueuePartition<MessageAddress> part : split(addresses, address -> address)) {
            List<MessageAddress> wanted = part.rows();
            withAddresses(part.sql(jdbc, wanted.getFirst().isFifo() ? READ_FIFO : READ), wanted)
                    .query(row -> {
                        MessageAddress given = wanted.get(row.getInt("number") - 1);
                        MessageAddress current = new MessageAddress(
                                given.queueId(),
                                given.consumerGroupId(),
                                given.messageGroup(),
                                given.id(),
                                row.getInt("bucket"),
                                row.getLong("visible_at"));
                        found.put(given, new Stored(current, Attempts.stored(row.getBytes("attempts"))));
                    });
        }
        return found;
    }

    /** Returns the reasons of the replacements that took effect. Message groups must be locked first. */
    <T> List<T> replace(List<Replacement<T>> all) {
        List<T> done = new ArrayList<>();
        for (QueuePartition<Replacement<T>> part : split(all, Replacement::address)) {
            List<Replacement<T>> rows = part.rows();
            List<MessageAddress> addresses =
                    rows.stream().map(Replacement::address).toList();
            withAddresses(part.sql(jdbc, addresses.getFirst().isFifo() ? REPLACE_FIFO : REPLACE), addresses)
                    .param("before", bytes(rows, row -> row.before.attempts.packed()))
                    .param("after", bytes(rows, row -> row.after.packed()))
                    .query(row -> {
                        done.add(rows.get(row.getInt("number") - 1).reason);
                    });
        }
        return done;
    }

    /** Each part is for one table. */
    private <R> List<QueuePartition<R>> split(Collection<R> rows, Function<R, MessageAddress> address) {
        List<QueuePartition<R>> parts = new ArrayList<>();
        for (boolean fifo : List.of(false, true)) {
            List<R> inTable = rows.stream()
                    .filter(row -> address.apply(row).isFifo() == fifo)
                    .toList();
            parts.addAll(distribution.split(inTable, row -> address.apply(row).queueId()));
        }
        return parts;
    }

    private static StatementSpec withAddresses(StatementSpec statement, List<MessageAddress> addresses) {
        return statement
                .param("queueIds", longs(addresses, MessageAddress::queueId))
                .param("consumerGroupId", ints(addresses, MessageAddress::consumerGroupId))
                .param("messageGroup", texts(addresses, MessageAddress::messageGroup))
                .param("bucket", ints(addresses, MessageAddress::bucket))
                .param("visibleAt", longs(addresses, MessageAddress::visibleAt))
                .param("id", longs(addresses, MessageAddress::id));
    }
}
