package dev.polyqueue.engine.sql;

import java.util.Collection;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Turns a column of rows into an array parameter, so that one statement can handle all rows with {@code unnest}. */
public final class SqlArrays {

    private SqlArrays() {}

    /** For {@code int8[]}. */
    public static <R> long[] longs(Collection<R> rows, ToLongFunction<R> column) {
        return rows.stream().mapToLong(column).toArray();
    }

    /** For {@code int4[]}. */
    public static <R> int[] ints(Collection<R> rows, ToIntFunction<R> column) {
        return rows.stream().mapToInt(column).toArray();
    }

    /** For {@code bool[]}. */
    public static <R> Boolean[] booleans(Collection<R> rows, Predicate<R> column) {
        return rows.stream().map(column::test).toArray(Boolean[]::new);
    }

    /** For {@code text[]}. */
    public static <R> String[] texts(Collection<R> rows, Function<R, @Nullable String> column) {
        return rows.stream().map(column).toArray(String[]::new);
    }

    /** For {@code bytea[]}. */
    public static <R> byte[][] bytes(Collection<R> rows, Function<R, byte @Nullable []> column) {
        return rows.stream().map(column).toArray(byte[][]::new);
    }
}
