package dev.polyqueue.api.aws.sqs.queue;

import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;

record ListQueuesRequest(
        @Nullable String queueNamePrefix,

        @Range(min = 1, max = Page.MAX_RESULTS, message = "MAX_RESULTS") @Nullable
        Integer maxResults,

        @Nullable String nextToken) {}
