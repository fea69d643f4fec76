package dev.polyqueue.engine.message.store;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A change to the sender's own tables that is committed together with its messages. It is written first, and if it is
 * refused, the messages are not stored.
 *
 * @param key the ID by which Citus distributes its rows
 * @param rows the approximate number of rows that it changes
 * @param bytes the approximate number of bytes that it writes
 * @param committed runs after the commit, before the messages are reported; must be short
 * @param <T> the description of the change
 */
public record JointWrite<T>(Writer<T> writer, T change, long key, int rows, long bytes, Runnable committed) {

    /** Writes all changes of one kind that a batch contains. */
    public interface Writer<T> {

        /**
         * Writes in the current transaction. If that is rolled back, it may be called again with the same changes.
         *
         * @return for each change, whether it was made
         */
        List<Boolean> write(List<T> changes);
    }

    /** Calls each writer once, in the current transaction. Returns the writes that were refused, by identity. */
    public static Set<JointWrite<?>> writeAll(List<JointWrite<?>> writes) {
        Map<Writer<?>, List<JointWrite<?>>> byWriter = new LinkedHashMap<>();
        writes.forEach(write ->
                byWriter.computeIfAbsent(write.writer, _ -> new ArrayList<>()).add(write));
        Set<JointWrite<?>> refused = Collections.newSetFromMap(new IdentityHashMap<>());
        byWriter.forEach((writer, own) -> {
            List<Boolean> made = write(writer, own);
            for (int i = 0; i < own.size(); i++) {
                if (!made.get(i)) {
                    refused.add(own.get(i));
                }
            }
        });
        return refused;
    }

    @SuppressWarnings("unchecked") // all of them have this writer
    private static <T> List<Boolean> write(Writer<T> writer, List<JointWrite<?>> own) {
        return writer.write(own.stream().map(write -> (T) write.change).toList());
    }
}
