package dev.polyqueue.api.aws.sqs.batch;

import java.util.List;

/** What has become of the entries of a batch. */
public record BatchOutcome<S>(List<S> successful, List<BatchResultErrorEntry> failed) {}
