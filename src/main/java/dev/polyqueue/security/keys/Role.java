package dev.polyqueue.security.keys;

import java.util.Locale;

/** A user's role, which applies outside the queue APIs. */
public enum Role {

    /** Reads everything, including messages and metrics, and changes nothing. */
    VIEWER,

    /** Reads and changes everything. */
    OPERATOR;

    /** The name of the role in Spring Security. */
    public String authority() {
        return "ROLE_" + name();
    }

    /** The name of the role in the keys file and in the console. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
