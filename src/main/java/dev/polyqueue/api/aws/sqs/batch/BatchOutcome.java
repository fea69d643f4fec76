package dev.polyqueue.api.aws.sqs.batch;

import dev.polyqueue.api.aws.BatchResultErrorEntry;
import java.util.List;

/** The successful and the failed entries of a batch. */
public record BatchOutcome<S>(List<S> successful, List<BatchResultErrorEntry> failed) {}
