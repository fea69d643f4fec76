package dev.polyqueue.engine.topic;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A change to the stored pushes of a topic. */
sealed interface PushChange {

    long topicId();

    /** The approximate number of rows that it changes. */
    default int rows() {
        return 1;
    }

    /** The approximate number of bytes that it writes. */
    default long bytes() {
        return 0;
    }

    /**
     * Stores pushes, possibly none, with their messages.
     *
     * @param sequencing null for a standard topic. In a FIFO topic, the change is refused if it contains duplicates
     * @param check null if the topic is known to be current. The change is refused if the check fails
     */
    record Add(
            long topicId,
            List<Publication> publications,
            List<NewPush> pushes,
            @Nullable FifoSequencing sequencing,
            @Nullable VersionCheck check)
            implements PushChange {

        Add(long topicId, List<Publication> publications, List<NewPush> pushes) {
            this(topicId, publications, pushes, null, null);
        }

        boolean isOutdated() {
            return check != null && check.hasFailed();
        }

        boolean isRefused() {
            return isOutdated() || sequencing != null && !sequencing.isAccepted();
        }

        @Override
        public int rows() {
            return publications.size() + pushes.size() + (sequencing == null ? 0 : sequencing.candidates.size());
        }

        @Override
        public long bytes() {
            return publications.stream()
                    .mapToLong(publication -> publication.draft().bytes())
                    .sum();
        }
    }

    /**
     * A push to be stored.
     *
     * @param lease expires when the push is due
     * @param failures the failed attempts so far
     */
    record NewPush(PushLease lease, FailureCounts failures) {}

    /**
     * Removes a push, and its message if this was the last push. Refused if the push has been leased again or is gone.
     */
    record End(PushLease lease) implements PushChange {

        @Override
        public long topicId() {
            return lease.topicId();
        }
    }

    /**
     * Makes a push due again later. Refused like {@link End}.
     *
     * @param dueAt epoch milliseconds
     */
    record Postpone(PushLease lease, FailureCounts failures, long dueAt) implements PushChange {

        @Override
        public long topicId() {
            return lease.topicId();
        }
    }
}
