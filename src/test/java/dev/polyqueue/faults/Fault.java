package dev.polyqueue.faults;

import java.util.EnumSet;
import java.util.List;

/** The kinds of faults, with their effect on the number of servers. */
enum Fault {
    /** A server is killed with SIGKILL. */
    KILL(-1),
    /** A server is stopped with SIGTERM while requests still arrive. */
    LEAVE(-1),
    /** Another server starts. */
    JOIN(1),
    /** The only server is frozen until a second one has started and worked for a while. */
    PAUSE_DURING_JOIN(1),
    /** A server is frozen with SIGSTOP. */
    PAUSE(0),
    /** The open database connections of a server go silent, while new ones work. */
    SILENT_CONNECTIONS(0),
    /** All database connections of a server go silent, open and new. */
    PARTITION(0),
    /** The network closes the database connections of a server, several times. */
    CUT_CONNECTIONS(0),
    /** The database ends the connections of all servers with {@code pg_terminate_backend}, several times. */
    TERMINATED_CONNECTIONS(0),
    /** All processes of PostgreSQL are killed with SIGKILL, and it recovers. On Citus, those of the coordinator. */
    DATABASE_CRASH(0),
    /** A Citus worker is added, and the shards are rebalanced. */
    WORKER_JOIN(0),
    /** All processes of a Citus worker are killed with SIGKILL. It stays down for a while, and recovers. */
    WORKER_KILL(0),
    /** A Citus worker is frozen with SIGSTOP. */
    WORKER_PAUSE(0),
    /** A Citus worker is drained, and then gets its share of the shards again. */
    WORKER_DRAIN(0),
    /**
     * Every shard visits all Citus workers in turn. Whichever worker a server uses, every queue and dead-letter queue
     * therefore moves to it, away from it, and between the other two.
     */
    SHARD_MOVES(0);

    static final List<Fault> ON_POSTGRES = List.copyOf(EnumSet.range(KILL, DATABASE_CRASH));
    static final List<Fault> ON_CITUS = List.of(values());

    private final int addedServers;

    Fault(int addedServers) {
        this.addedServers = addedServers;
    }

    int addedServers() {
        return addedServers;
    }
}
