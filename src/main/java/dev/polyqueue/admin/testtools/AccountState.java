package dev.polyqueue.admin.testtools;

import java.util.Set;

/** Something that the test tools keep for accounts besides their queues and topics. All beans of this type are part of a reset. */
public interface AccountState {

    /** Forgets it, as if the accounts were new. */
    void reset(Set<String> accounts);
}
