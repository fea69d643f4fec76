package dev.polyqueue.api.aws.lambda.poll;

import dev.polyqueue.api.aws.lambda.Endpoint;
import dev.polyqueue.engine.function.EventSourceMapping;
import dev.polyqueue.engine.function.MappingDefinition;

/** An enabled mapping, with the endpoint of its function. */
record Trigger(EventSourceMapping mapping, Endpoint endpoint) {

    MappingDefinition definition() {
        return mapping.definition();
    }

    String account() {
        return mapping.queue().account();
    }
}
