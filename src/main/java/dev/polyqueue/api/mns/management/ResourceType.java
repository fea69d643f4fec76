package dev.polyqueue.api.mns.management;

import java.util.Locale;

/** The kinds of resources that can have tags. */
enum ResourceType {
    QUEUE,
    TOPIC;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
