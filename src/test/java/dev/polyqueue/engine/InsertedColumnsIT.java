package dev.polyqueue.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Every {@code INSERT} in the engine names every column of its table. Dead letters and redrives copy rows,
 * in SQL or through records, and each copy ends in an {@code INSERT}. So whoever adds a column must decide in
 * each place what becomes of it. This checks the names, and not that the values are the right ones.
 */
class InsertedColumnsIT {

    private static final Path SOURCES = Path.of("src/main/java/dev/polyqueue/engine");

    private static final String ADVICE = """
            Every INSERT must name every column of its table, so that copies of a row cannot lose one. Add the missing \
            columns to each of these statements. If the statement copies rows, even through a Java record, pass on the \
            original's value. If the column must start afresh there, say so: write DEFAULT in VALUES, or a constant in \
            SELECT. In DO UPDATE, assign EXCLUDED's value, or the existing one to keep it.""";

    /** Ends with its statement or string, or where the next one begins. */
    private static final Pattern INSERT =
            Pattern.compile("(?is)\\bINSERT\\s+INTO\\s+(\\w*)(.*?)(?=[;\"]|\\bINSERT\\s+INTO)");

    private static final Pattern COLUMN_LIST = Pattern.compile("(?i)(?:\\s+AS\\s+\\w+)?\\s*\\(([^)]*)\\)");
    private static final Pattern WHOLE_ROW = Pattern.compile("(?i)\\s+SELECT\\s+\\w+\\.\\*\\s+FROM\\b");
    private static final Pattern UPSERT =
            Pattern.compile("(?is)ON\\s+CONFLICT\\s*(?:\\(([^)]*)\\))?.*?DO\\s+UPDATE(.*)");
    private static final Pattern ASSIGNMENT = Pattern.compile("(?i)(?:\\bSET|,)\\s+(\\w+)\\s*=");

    private static final String COLUMNS = """
            SELECT attname FROM pg_attribute
            WHERE attrelid = to_regclass(nullif(?, '')) AND attnum > 0 AND NOT attisdropped AND attgenerated = ''
            ORDER BY attnum
            """;

    private static final String PRIMARY_KEY = """
            SELECT attname FROM pg_index JOIN pg_attribute ON attrelid = indrelid AND attnum = ANY (indkey[:indnkeyatts - 1])
            WHERE indrelid = to_regclass(?) AND indisprimary
            """;

    private final JdbcTemplate database = TestServer.shared().database().jdbc();

    /** @param rest what follows the table's name */
    private record Insert(String location, String table, String rest) {}

    @Test
    void everyInsertNamesEveryColumn() throws IOException {
        List<Insert> inserts = new ArrayList<>();
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".java"))
                    .sorted()
                    .toList()) {
                inserts.addAll(find(file.getFileName().toString(), Files.readString(file)));
            }
        }
        assertThat(inserts).extracting(Insert::table).contains("delivery", "fifo_delivery", "push");

        List<String> omissions = omissions(inserts);

        assertThat(omissions)
                .withFailMessage("%s%n  %s", ADVICE, String.join("\n  ", omissions))
                .isEmpty();
    }

    @Test
    void standardAndFifoDeliveriesDifferOnlyInTheColumnsThatOrderThem() {
        List<String> standard = database.queryForList(COLUMNS, String.class, "delivery");
        List<String> fifo = database.queryForList(COLUMNS, String.class, "fifo_delivery");

        assertThat(Stream.concat(standard.stream(), fifo.stream())
                        .filter(column -> !standard.contains(column) || !fifo.contains(column)))
                .as("MNS moves dead letters between standard and FIFO queues, and would lose a column that only one of"
                        + " their tables has. Add it to both, or list it here if it may be lost")
                .containsExactlyInAnyOrder("bucket", "channel", "message_group_hash", "message_group", "sequence");
    }

    @Test
    void eachKindOfOmissionIsFound() {
        String source = """
                "WITH first AS (INSERT INTO payload (queue_id, id, attributes, body) TABLE other)
                insert into payload as known (queue_id, id, body) TABLE other;
                INSERT INTO payload (queue_id, id, attributes, body) TABLE other
                ON CONFLICT (queue_id, id) DO UPDATE SET attributes = EXCLUDED.attributes;
                INSERT INTO payload VALUES (1, 2);
                INSERT INTO payload SELECT kept.* FROM other AS kept;
                INSERT INTO %s (id) VALUES (1)"
                """;

        assertThat(omissions(find("Sample.java", source)))
                .containsExactly(
                        "Sample.java:2: INSERT INTO payload lacks [attributes]",
                        "Sample.java:3: DO UPDATE of payload lacks [body]",
                        "Sample.java:5: INSERT INTO payload lacks [queue_id, id, attributes, body]",
                        "Sample.java:7: write out the name of an existing table");
    }

    private static List<Insert> find(String file, String source) {
        return INSERT.matcher(source)
                .results()
                .map(insert -> new Insert(
                        file + ":"
                                + source.substring(0, insert.start() + 1)
                                        .lines()
                                        .count(),
                        insert.group(1),
                        insert.group(2)))
                .toList();
    }

    private List<String> omissions(List<Insert> inserts) {
        List<String> omissions = new ArrayList<>();
        for (Insert insert : inserts) {
            List<String> columns = database.queryForList(COLUMNS, String.class, insert.table());
            if (columns.isEmpty()) {
                omissions.add(insert.location() + ": write out the name of an existing table");
                continue;
            }
            List<String> unnamed = unnamed(insert, columns);
            if (!unnamed.isEmpty()) {
                omissions.add(insert.location() + ": INSERT INTO " + insert.table() + " lacks " + unnamed);
            }
            List<String> unassigned = unassigned(insert, columns);
            if (!unassigned.isEmpty()) {
                omissions.add(insert.location() + ": DO UPDATE of " + insert.table() + " lacks " + unassigned);
            }
        }
        return omissions;
    }

    private static List<String> unnamed(Insert insert, List<String> columns) {
        if (WHOLE_ROW.matcher(insert.rest()).lookingAt()) {
            return List.of();
        }
        Matcher list = COLUMN_LIST.matcher(insert.rest());
        return list.lookingAt() ? without(columns, names(list.group(1))) : columns;
    }

    /** The columns that an upsert leaves alone, apart from keys. */
    private List<String> unassigned(Insert insert, List<String> columns) {
        Matcher upsert = UPSERT.matcher(insert.rest());
        if (!upsert.find()) {
            return List.of();
        }
        List<String> covered = new ArrayList<>(database.queryForList(PRIMARY_KEY, String.class, insert.table()));
        if (upsert.group(1) != null) {
            covered.addAll(names(upsert.group(1)));
        }
        ASSIGNMENT.matcher(upsert.group(2)).results().forEach(assignment -> covered.add(assignment.group(1)));
        return without(columns, covered);
    }

    private static List<String> names(String list) {
        return List.of(list.strip().split("\\s*,\\s*"));
    }

    private static List<String> without(List<String> columns, List<String> others) {
        return columns.stream().filter(column -> !others.contains(column)).toList();
    }
}
