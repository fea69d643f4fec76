package dev.polyqueue.platform.database.citus;

import dev.polyqueue.engine.transaction.Outage;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Finds out whether a database has Citus, and whether the cluster is set up as the server needs it. */
public final class CitusSetup {

    private static final Logger log = LoggerFactory.getLogger(CitusSetup.class);
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(5);

    private static final String INSTALLED = "SELECT EXISTS (SELECT 1 FROM pg_extension WHERE extname = 'citus')";

    private static final String MEMBERS = """
            SELECT nodename || ':' || nodeport AS address, groupid = 0 AS coordinator,
              groupid = (SELECT groupid FROM pg_dist_local_group) AS self
            FROM pg_dist_node WHERE noderole = 'primary' ORDER BY groupid
            """;

    /** A cluster node as listed in {@code pg_dist_node}. {@code self} marks the node that was queried. */
    private record Member(String address, boolean coordinator, boolean self) {}

    /** Opens a connection to a node, which is given as a host with an optional port. */
    @FunctionalInterface
    public interface NodeConnector {
        Connection connect(String node, Duration timeout) throws SQLException;
    }

    private CitusSetup() {}

    public static boolean isInstalled(Connection connection) {
        return isInstalled(jdbc(connection));
    }

    public static boolean isInstalled(JdbcClient jdbc) {
        return jdbc.sql(INSTALLED).query(Boolean.class).single();
    }

    /**
     * Checks that the database is a coordinator, and that the nodes belong to its cluster. A node that is down does not
     * prevent startup.
     *
     * @param database names the database in messages
     * @param connection a connection to the database
     * @param nodes hosts with optional ports
     * @return a message for the operator about the first mistake; empty if there is none
     */
    public static Optional<String> findMistake(
            String database, Connection connection, List<String> nodes, NodeConnector connector) {
        if (!nodes.isEmpty() && !isInstalled(connection)) {
            return Optional.of("POLYQUEUE_DATABASE_NODES is set, but the database " + database
                    + " does not have the citus extension. Create the extension, or remove the setting.");
        }
        List<Member> members = members(connection);
        if (!members.isEmpty() && !members.getFirst().coordinator()) {
            return Optional.of("The Citus cluster for " + database
                    + " has no coordinator host set. Run SELECT citus_set_coordinator_host('host', port) on the"
                    + " coordinator, and point POLYQUEUE_DATABASE_URL at it.");
        }
        if (!members.isEmpty() && !members.getFirst().self()) {
            return Optional.of("The database " + database
                    + " is a Citus worker. Point POLYQUEUE_DATABASE_URL at the coordinator, which this worker knows as "
                    + members.getFirst().address() + ". List workers in POLYQUEUE_DATABASE_NODES.");
        }
        return nodes.stream()
                .flatMap(node -> checkNode(database, node, members, connector).stream())
                .findFirst();
    }

    private static Optional<String> checkNode(
            String database, String node, List<Member> members, NodeConnector connector) {
        String named = "The node " + node + " in POLYQUEUE_DATABASE_NODES";
        try (Connection connection = connector.connect(node, NODE_TIMEOUT)) {
            List<Member> known = members(connection);
            List<String> addresses = members.stream().map(Member::address).toList();
            boolean belongs = known.stream().anyMatch(Member::self)
                    && known.stream()
                            .filter(member -> member.self() || member.coordinator())
                            .allMatch(member -> addresses.contains(member.address()));
            if (!belongs) {
                return Optional.of(named + " is not in the Citus cluster for " + database
                        + ". Add it by running SELECT citus_add_node('host', port) on the coordinator, or remove"
                        + " it from the setting.");
            }
        } catch (SQLException e) {
            Outage outage = Outage.of(e);
            if (outage == null || !outage.isTemporary()) {
                return Optional.of(
                        named + " refused the connection: " + Outage.reason(e) + ". Each node needs the same "
                                + (outage == Outage.PASSWORD_REFUSED ? "user and password" : "database and user")
                                + " as the coordinator.");
            }
            log.warn("{} cannot be reached and will be used once it responds: {}", named, Outage.reason(e));
        }
        return Optional.empty();
    }

    /** Asks a node for its host and port within the cluster, which may differ from ours. Empty if it is down. */
    public static Optional<String> identify(String node, NodeConnector connector) {
        try (Connection connection = connector.connect(node, NODE_TIMEOUT)) {
            return members(connection).stream()
                    .filter(Member::self)
                    .map(Member::address)
                    .findAny();
        } catch (SQLException | DataAccessException _) {
            return Optional.empty();
        }
    }

    /** Lists the cluster's nodes, the coordinator first. Empty without Citus. */
    private static List<Member> members(Connection connection) {
        return isInstalled(connection)
                ? jdbc(connection)
                        .sql(MEMBERS)
                        .query((row, _) -> new Member(
                                row.getString("address"), row.getBoolean("coordinator"), row.getBoolean("self")))
                        .list()
                : List.of();
    }

    private static JdbcClient jdbc(Connection connection) {
        return JdbcClient.create(new SingleConnectionDataSource(connection, true));
    }
}
