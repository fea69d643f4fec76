package dev.polyqueue.api.mns;

import java.time.Duration;

/** The limits that apply to several requests (contract section 6). Times are in seconds. */
public final class Limits {

    /** The longest delay of a queue or a message. */
    public static final int MAX_DELAY = 604_800;

    public static final int MAX_VISIBILITY_TIMEOUT = 43_200;

    public static final int MIN_RETENTION = 60;

    /** The service's current maximum. Older clients of the 2015 API ask for more. */
    public static final int MAX_RETENTION = 604_800;

    /** The longest wait of a long poll. */
    public static final int MAX_WAIT = 30;

    /** The lowest limit that a queue or topic can set on the size of its messages. */
    public static final int MIN_MESSAGE_BYTES = 1_024;

    /** The maximum size of a message with its properties, and of a whole batch. */
    public static final int MAX_MESSAGE_BYTES = 65_536;

    public static final int MAX_BATCH_ENTRIES = 16;

    /** The maximum length of filter tags and message tags. */
    public static final int MAX_TAG_LENGTH = 16;

    /** The maximum number of entries on a page. */
    public static final int MAX_PAGE_SIZE = 1_000;

    /** The priority of messages that do not specify one. Priorities range from 1 (highest) to 16. */
    public static final int DEFAULT_PRIORITY = 8;

    /** The largest allowed difference between a signature's time and the server's. */
    public static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(15);

    private Limits() {}
}
