package dev.polyqueue.engine.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowCallbackHandler;

/** One statement with the values of its named parameters, for a {@link Pipeline}. */
public final class BoundStatement {

    /** More than a number takes on the wire, with its length. */
    private static final int VALUE_BYTES = 16;

    private final String sql;
    private final Map<String, Object> parameters = new HashMap<>();
    private RowCallbackHandler handler = row -> {};

    public BoundStatement(String sql) {
        this.sql = sql;
    }

    /** @param value a single value, or one of {@link SqlArrays} */
    public BoundStatement param(String name, Object value) {
        parameters.put(name, value);
        return this;
    }

    /** Sets the handler for the result rows. */
    public BoundStatement onRow(RowCallbackHandler handler) {
        this.handler = handler;
        return this;
    }

    String sql() {
        return sql;
    }

    Map<String, Object> parameters() {
        return parameters;
    }

    void read(ResultSet rows) throws SQLException {
        while (rows.next()) {
            handler.processRow(rows);
        }
    }

    /** The approximate size of the statement and its parameters on the wire. */
    long bytes() {
        return sql.length() + bytes(parameters.values().toArray());
    }

    private static long bytes(@Nullable Object value) {
        if (value instanceof Object[] values) {
            return Arrays.stream(values).mapToLong(BoundStatement::bytes).sum();
        } else if (value instanceof long[] values) {
            return (long) VALUE_BYTES * values.length;
        } else if (value instanceof int[] values) {
            return (long) VALUE_BYTES * values.length;
        } else if (value instanceof boolean[] values) {
            return (long) VALUE_BYTES * values.length;
        } else if (value instanceof byte[] content) {
            return VALUE_BYTES + content.length;
        }
        return VALUE_BYTES + (value instanceof String text ? text.length() : 0);
    }
}
