package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.api.aws.protocol.QueryName;
import java.util.Map;

record GetQueueAttributesResult(@QueryName("Attribute") Map<String, String> attributes) {}
