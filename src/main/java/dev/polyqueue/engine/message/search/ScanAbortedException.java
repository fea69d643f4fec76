package dev.polyqueue.engine.message.search;

/** A scan had to give up, for lack of time or disk space. The message tells the user why. */
public final class ScanAbortedException extends RuntimeException {

    public ScanAbortedException(String reason) {
        super(reason);
    }
}
