package dev.polyqueue.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Snippet;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Executes SQL for administrators with other names, and drops what it has created. As on a managed database, the
 * administrator is no superuser.
 */
final class SqlRecipe {

    private static final String ROLE = "polyqueue_of_a_page";
    private static final String ADMINISTRATOR = "administrator_of_a_page";

    private final Snippet snippet;

    SqlRecipe(Snippet snippet) {
        this.snippet = snippet;
    }

    void run() throws SQLException {
        TestDatabase database = TestPostgres.newDatabase();
        JdbcTemplate superuser = database.jdbc();
        clear(superuser);
        superuser.execute("CREATE ROLE " + ADMINISTRATOR + " LOGIN CREATEROLE CREATEDB PASSWORD 'secret'");
        superuser.execute("GRANT CREATE ON DATABASE " + database.name() + " TO " + ADMINISTRATOR);
        String code = snippet.code().replace("polyqueue", ROLE).replaceAll("\\bpostgres\\b", ADMINISTRATOR);
        try (Connection connection =
                        new TestDatabase(database.name(), database.url(), ADMINISTRATOR, "secret").connect();
                Statement statement = connection.createStatement()) {
            for (String sql : code.split(";\n")) {
                statement.execute(sql);
            }
            assertThat(superuser.queryForList(
                            "SELECT rolname FROM pg_roles WHERE pg_has_role(?, oid, 'USAGE')",
                            String.class,
                            ADMINISTRATOR))
                    .as("the roles whose rights the administrator has after %s", snippet)
                    .containsExactly(ADMINISTRATOR);
        } finally {
            clear(superuser);
        }
    }

    private static void clear(JdbcTemplate superuser) {
        superuser.execute("DROP DATABASE IF EXISTS " + ROLE);
        for (String role : List.of(ROLE, ADMINISTRATOR)) {
            superuser.execute("DO $$ BEGIN DROP OWNED BY " + role + "; EXCEPTION WHEN undefined_object THEN END $$");
            superuser.execute("DROP ROLE IF EXISTS " + role);
        }
    }
}
