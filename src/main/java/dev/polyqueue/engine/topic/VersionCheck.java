package dev.polyqueue.engine.topic;

import java.util.Set;

/**
 * Whether the copy of a topic that a publish has used is still current. The storing transaction sets the outcome, and
 * sets it again if it is retried. It needs no lock: it begins after the request has arrived, so it sees every change
 * that was acknowledged before.
 */
final class VersionCheck {

    private final TopicVersion used;
    private boolean failed;

    VersionCheck(Topic topic) {
        this.used = new TopicVersion(topic.id(), topic.version());
    }

    long topicId() {
        return used.id();
    }

    /** @param current lacks the topic if it has been deleted */
    void compareWith(Set<TopicVersion> current) {
        failed = !current.contains(used);
    }

    boolean hasFailed() {
        return failed;
    }
}
