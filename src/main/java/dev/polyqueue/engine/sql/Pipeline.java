package dev.polyqueue.engine.sql;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.ArgumentPreparedStatementSetter;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.NamedParameterUtils;
import org.springframework.jdbc.core.namedparam.ParsedSql;
import org.springframework.stereotype.Component;
import org.springframework.util.ConcurrentLruCache;

/**
 * Sends statements to the database without waiting for the result of each. They run in order, and each has its own
 * snapshot, as if it had been sent alone. {@code JdbcClient} cannot do this, because it reads only one result.
 */
@Component
public class Pipeline {

    /**
     * The driver reads no result until it has sent everything, and PostgreSQL reads no statement until it has sent the
     * last result. So all statements after the first must fit into the socket buffers.
     */
    private static final int MAX_FOLLOWING_BYTES = 32 << 10;

    /**
     * The driver prepares each statement anew for each combination that it occurs in. Citus gets a statement for each
     * queue of a batch, so there would be thousands in each session.
     */
    private static final int MAX_STATEMENTS = 4;

    private record Parsed(ParsedSql named, String positional) {

        static Parsed of(String sql) {
            ParsedSql named = NamedParameterUtils.parseSqlStatement(sql);
            return new Parsed(named, NamedParameterUtils.substituteNamedParameters(named, null));
        }
    }

    private final ConcurrentLruCache<String, Parsed> parsed = new ConcurrentLruCache<>(256, Parsed::of);
    private final JdbcOperations jdbc;

    Pipeline(JdbcOperations jdbc) {
        this.jdbc = jdbc;
    }

    /** Runs the statements in one round trip, or in several if they are many or large. */
    @SafeVarargs
    public final void run(List<BoundStatement>... statements) {
        List<BoundStatement> roundTrip = new ArrayList<>();
        long following = 0;
        for (List<BoundStatement> some : statements) {
            for (BoundStatement statement : some) {
                following += roundTrip.isEmpty() ? 0 : statement.bytes();
                if (following > MAX_FOLLOWING_BYTES || roundTrip.size() == MAX_STATEMENTS) {
                    execute(roundTrip);
                    roundTrip.clear();
                    following = 0;
                }
                roundTrip.add(statement);
            }
        }
        if (!roundTrip.isEmpty()) {
            execute(roundTrip);
        }
    }

    private void execute(List<BoundStatement> statements) {
        StringJoiner text = new StringJoiner(";\n");
        List<@Nullable Object> values = new ArrayList<>();
        for (BoundStatement statement : statements) {
            Parsed sql = parsed.get(statement.sql());
            text.add(sql.positional());
            values.addAll(Arrays.asList(NamedParameterUtils.buildValueArray(
                    sql.named(), new MapSqlParameterSource(statement.parameters()), null)));
        }
        jdbc.execute(text.toString(), (PreparedStatement prepared) -> {
            new ArgumentPreparedStatementSetter(values.toArray()).setValues(prepared);
            boolean hasRows = prepared.execute();
            for (BoundStatement statement : statements) {
                if (hasRows) {
                    try (ResultSet rows = prepared.getResultSet()) {
                        statement.read(rows);
                    }
                }
                hasRows = prepared.getMoreResults();
            }
            return true;
        });
    }
}
