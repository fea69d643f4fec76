package dev.polyqueue.admin.console.erase;

import dev.polyqueue.admin.console.message.SearchScope;
import dev.polyqueue.security.ConsoleUser;
import java.util.Map;

/**
 * An erasure while a server works on it.
 *
 * @param redacted its parameters as they may be stored
 * @param caller who has asked for it, for the audit log
 * @param heartbeat must run after each step. It throws if the erasure was discarded
 */
record ErasureJob(
        String id,
        SearchScope scope,
        Map<String, String> redacted,
        ConsoleUser user,
        String caller,
        Runnable heartbeat) {

    ErasureJob in(SearchScope current) {
        return new ErasureJob(id, current, redacted, user, caller, heartbeat);
    }

    /** Keeps its tasks out of the queues' lists, and from being started on their own. */
    static String previewer(String id) {
        return "erasure " + id;
    }
}
