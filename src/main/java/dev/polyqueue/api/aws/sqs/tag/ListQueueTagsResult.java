package dev.polyqueue.api.aws.sqs.tag;

import dev.polyqueue.api.aws.protocol.QueryName;
import java.util.Map;

record ListQueueTagsResult(
        @QueryName(value = "Tag", key = "Key") Map<String, String> tags) {}
