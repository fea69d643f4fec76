package dev.polyqueue.bench;

/** Time that has passed, and the processor time of each party, in seconds. The machine's includes the others. */
record Usage(double elapsed, double server, double database, double generator, double machine) {

    Usage minus(Usage earlier) {
        return new Usage(
                elapsed - earlier.elapsed,
                server - earlier.server,
                database - earlier.database,
                generator - earlier.generator,
                machine - earlier.machine);
    }

    /** What neither the contender nor the load generator has used. */
    double others() {
        return Math.max(0, machine - server - database - generator);
    }
}
