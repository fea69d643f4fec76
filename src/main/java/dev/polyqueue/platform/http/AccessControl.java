package dev.polyqueue.platform.http;

/** Tells whether the server authenticates its callers, for the packages below {@code security}. */
public interface AccessControl {

    /** Whether callers need a key or a login. */
    boolean isSecured();
}
