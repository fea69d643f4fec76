package dev.polyqueue.api.aws.sqs.queue;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.api.aws.protocol.QueryName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** @param nextToken only if the request has {@code MaxResults} and there are more queues */
record ListDeadLetterSourceQueuesResult(
        @JsonProperty("queueUrls") @JsonInclude(JsonInclude.Include.ALWAYS) @QueryName("QueueUrl")
        List<String> queueUrls,

        @Nullable String nextToken) {}
