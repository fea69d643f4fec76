package dev.polyqueue.platform.http;

/** Tells the filters in front of Spring Security whether callers are authenticated behind them. */
public interface AccessControl {

    /** Whether callers need a key or a login. */
    boolean isSecured();
}
