package dev.polyqueue.platform.database;

import dev.polyqueue.engine.transaction.Outage;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Detects Citus and checks the cluster's configuration at startup. */
final class Citus {

    private static final Logger log = LoggerFactory.getLogger(Citus.class);
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(5);

    private static final String INSTALLED = "SELECT EXISTS (SELECT 1 FROM pg_extension WHERE extname = 'citus')";

    private static final String MEMBERS = """
            SELECT nodename || ':' || nodeport AS address, groupid = 0 AS coordinator,
              groupid = (SELECT groupid FROM pg_dist_local_group) AS self
            FROM pg_dist_node WHERE noderole = 'primary' ORDER BY groupid
            """;

    /** A cluster node as listed in {@code pg_dist_node}. {@code self} marks the node that was queried. */
    record Member(String address, boolean coordinator, boolean self) {}

    private Citus() {}

    static boolean isInstalled(Connection connection) {
        return isInstalled(jdbc(connection));
    }

    static boolean isInstalled(JdbcClient jdbc) {
        return jdbc.sql(INSTALLED).query(Boolean.class).single();
    }

    /**
     * Checks that the database is a coordinator and that the given nodes belong to its cluster. A node that is down
     * does not prevent startup.
     *
     * @param nodes hosts with optional ports
     * @throws DatabaseSetupException if a check fails
     */
    static void check(Database database, Connection connection, List<String> nodes) {
        if (!nodes.isEmpty() && !isInstalled(connection)) {
            throw new DatabaseSetupException("POLYQUEUE_DATABASE_NODES is set, but the database " + database.display()
                    + " does not have the extension citus. Create it there, or remove the setting.");
        }
        List<Member> members = members(connection);
        if (!members.isEmpty() && !members.get(0).coordinator()) {
            throw new DatabaseSetupException(
                    "The Citus cluster of " + database.display() + " does not know its coordinator. "
                            + "Run SELECT citus_set_coordinator_host('host', port) on the coordinator, and point "
                            + "POLYQUEUE_DATABASE_URL at it.");
        }
        if (!members.isEmpty() && !members.get(0).self()) {
            throw new DatabaseSetupException("The database " + database.display() + " is a Citus worker. Point "
                    + "POLYQUEUE_DATABASE_URL at the coordinator, which it knows as "
                    + members.get(0).address() + ". Workers belong in POLYQUEUE_DATABASE_NODES.");
        }
        nodes.forEach(node -> checkNode(database, node, members));
    }

    private static void checkNode(Database database, String node, List<Member> members) {
        String named = "The node " + node + " of POLYQUEUE_DATABASE_NODES";
        try (Connection connection = database.at(List.of(node)).connect(Database.APPLICATION_NAME, NODE_TIMEOUT)) {
            List<Member> known = members(connection);
            List<String> addresses = members.stream().map(Member::address).toList();
            boolean belongs = known.stream().anyMatch(Member::self)
                    && known.stream()
                            .filter(member -> member.self() || member.coordinator())
                            .allMatch(member -> addresses.contains(member.address()));
            if (!belongs) {
                throw new DatabaseSetupException(named + " is not in the Citus cluster of " + database.display()
                        + ". Add it with SELECT citus_add_node('host', port) there, or remove it from the setting.");
            }
        } catch (SQLException e) {
            Outage outage = Outage.of(e);
            if (outage == null || !outage.isTemporary()) {
                throw new DatabaseSetupException(named + " refuses the connection: " + Outage.reason(e)
                        + ". Each node needs the database, the user and the password of POLYQUEUE_DATABASE_URL.");
            }
            log.warn("{} cannot be reached, and will be used once it responds: {}", named, Outage.reason(e));
        }
    }

    /** Lists the cluster's nodes, the coordinator first. Empty without Citus. */
    private static List<Member> members(Connection connection) {
        return isInstalled(connection)
                ? jdbc(connection)
                        .sql(MEMBERS)
                        .query((row, n) -> new Member(
                                row.getString("address"), row.getBoolean("coordinator"), row.getBoolean("self")))
                        .list()
                : List.of();
    }

    private static JdbcClient jdbc(Connection connection) {
        return JdbcClient.create(new SingleConnectionDataSource(connection, true));
    }
}
