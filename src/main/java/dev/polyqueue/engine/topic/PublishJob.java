package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.database.Job;
import java.util.List;

/** Stores a published message with its pushes, of which there is at least one. */
final class PublishJob extends Job<Boolean> {

    final Publication publication;
    final List<Lease> pushes;

    PublishJob(Publication publication, List<Lease> pushes) {
        super(pushes.get(0).topicId());
        this.publication = publication;
        this.pushes = List.copyOf(pushes);
    }

    @Override
    protected int rows() {
        return 1 + pushes.size();
    }

    @Override
    protected long bytes() {
        return publication.draft().body().length;
    }
}
