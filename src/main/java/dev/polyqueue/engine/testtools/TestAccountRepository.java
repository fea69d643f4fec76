package dev.polyqueue.engine.testtools;

import static dev.polyqueue.engine.sql.SqlArrays.texts;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/** Stores test accounts and their queue files. */
@Repository
class TestAccountRepository {

    private static final String DECLARE = """
            INSERT INTO test_account (account, queues, template_resources, temporary, used_at)
            VALUES (:account, :queues, :templateResources, :temporary, :now)
            ON CONFLICT (account) DO UPDATE
              SET queues = EXCLUDED.queues, template_resources = EXCLUDED.template_resources,
                  temporary = test_account.temporary, used_at = EXCLUDED.used_at
            """;

    private static final String QUEUES =
            "SELECT account, queues FROM test_account WHERE account = ANY (:accounts::text[])";

    private static final String TEMPLATE_RESOURCES =
            "SELECT template_resources FROM test_account WHERE account = :account";

    private static final String MARK_USED =
            "UPDATE test_account SET used_at = :now WHERE account = ANY (:accounts::text[])";

    private static final String UNUSED = "SELECT account FROM test_account WHERE temporary AND used_at <= :since";

    private static final String REMOVE = "DELETE FROM test_account WHERE account = :account";

    private final JdbcClient jdbc;

    TestAccountRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    void declare(String account, String queues, String templateResources, boolean temporary, long now) {
        jdbc.sql(DECLARE)
                .param("account", account)
                .param("queues", queues)
                .param("templateResources", templateResources)
                .param("temporary", temporary)
                .param("now", now)
                .update();
    }

    Map<String, String> queues(Collection<String> accounts) {
        Map<String, String> byAccount = new HashMap<>();
        jdbc.sql(QUEUES)
                .param("accounts", texts(List.copyOf(accounts), account -> account))
                .query((RowCallbackHandler) row -> byAccount.put(row.getString("account"), row.getString("queues")));
        return byAccount;
    }

    Optional<String> templateResources(String account) {
        return jdbc.sql(TEMPLATE_RESOURCES)
                .param("account", account)
                .query((row, _) -> row.getString("template_resources"))
                .optional();
    }

    void markUsed(Collection<String> accounts, long now) {
        jdbc.sql(MARK_USED)
                .param("accounts", texts(List.copyOf(accounts), account -> account))
                .param("now", now)
                .update();
    }

    List<String> unusedSince(long since) {
        return jdbc.sql(UNUSED)
                .param("since", since)
                .query((row, _) -> row.getString("account"))
                .list();
    }

    void remove(String account) {
        jdbc.sql(REMOVE).param("account", account).update();
    }
}
