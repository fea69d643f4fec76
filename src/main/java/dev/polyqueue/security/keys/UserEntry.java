package dev.polyqueue.security.keys;

/**
 * A person or program that may use the console, the test tools and the metrics.
 *
 * @param passwordHash a bcrypt hash
 */
public record UserEntry(String name, String passwordHash, Role role) {

    /** Leaves out the hash. */
    @Override
    public String toString() {
        return name + " (" + role + ")";
    }
}
