package dev.polyqueue.admin.testtools;

import java.util.Set;

/**
 * Per-account state of the test tools, apart from queues and topics. Resetting an account resets all beans of this
 * type.
 */
public interface AccountState {

    /** Clears the state of the given accounts, as if they were new. */
    void reset(Set<String> accounts);
}
