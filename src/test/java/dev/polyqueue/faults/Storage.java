package dev.polyqueue.faults;

import dev.polyqueue.testing.TestDatabase;
import java.sql.SQLException;
import java.util.List;

/** A new database for one run, on PostgreSQL servers that nobody else uses, since they will crash. */
interface Storage {

    TestDatabase database();

    /** The Citus nodes for the messages of the next server that starts. */
    List<TestDatabase> nextNodes();

    /** Injects one of the faults of the database, and returns when it is over. */
    void inject(Fault fault, Schedule.Step step) throws SQLException, InterruptedException;
}
