package dev.polyqueue.testing;

import java.util.ArrayList;
import java.util.List;

/** Kills all processes of a PostgreSQL server, so that it cannot write anything more. */
public final class PostgresKill {

    private PostgresKill() {}

    /** Kills the bundled PostgreSQL of the server. */
    public static void now(ServerProcess server) {
        now(server.postgresPid());
    }

    /** @param pid of the process that has started the others */
    public static void now(long pid) {
        ProcessHandle postmaster = ProcessHandle.of(pid).orElseThrow();
        List<ProcessHandle> processes = new ArrayList<>(List.of(postmaster));
        postmaster.descendants().forEach(processes::add);
        processes.forEach(ProcessHandle::destroyForcibly);
    }
}
