package dev.polyqueue.faults;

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
    /** All processes of PostgreSQL are killed with SIGKILL, and it recovers. */
    DATABASE_CRASH(0);

    private final int addedServers;

    Fault(int addedServers) {
        this.addedServers = addedServers;
    }

    int addedServers() {
        return addedServers;
    }
}
