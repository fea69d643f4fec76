package dev.polyqueue.api.mns.management;

import java.util.Locale;

/** Whether a topic keeps the order of message groups (contract section 7). Only normal ones can be created. */
enum TopicType {
    NORMAL,
    FIFO;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
