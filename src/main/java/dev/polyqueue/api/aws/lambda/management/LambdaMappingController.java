package dev.polyqueue.api.aws.lambda.management;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import dev.polyqueue.platform.dispatch.ReadsManyResources;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;

/**
 * The operations on event source mappings. Changes apply at once, although their results say that they are pending.
 *
 * @see <a href="https://docs.aws.amazon.com/lambda/latest/api/API_CreateEventSourceMapping.html">
 *     Lambda API Reference</a>
 */
@ApiController(Api.LAMBDA)
@RequestMapping("/2015-03-31/event-source-mappings")
class LambdaMappingController {

    private final LambdaMappingService mappings;

    LambdaMappingController(LambdaMappingService mappings) {
        this.mappings = mappings;
    }

    /** Lets a queue invoke a function. Fails with 409 if it does so already. */
    @PostMapping
    @ResponseStatus(HttpStatus.ACCEPTED)
    EventSourceMappingConfiguration createEventSourceMapping(@RequestBody MappingRequest request, AwsCaller caller) {
        return mappings.create(request, caller);
    }

    /** Returns a page of the mappings that the caller may see, optionally only those of a queue or function. */
    @GetMapping
    @ReadsManyResources
    Callable<ListEventSourceMappingsResult> listEventSourceMappings(
            @RequestParam(name = "EventSourceArn", required = false) @Nullable String eventSourceArn,
            @RequestParam(name = "FunctionName", required = false) @Nullable String functionName,
            @RequestParam(name = "Marker", required = false) @Nullable String marker,
            @RequestParam(name = "MaxItems", required = false) @Nullable Integer maxItems,
            AwsCaller caller) {
        return () -> mappings.list(eventSourceArn, functionName, marker, maxItems, caller);
    }

    @GetMapping("/{uuid}")
    EventSourceMappingConfiguration getEventSourceMapping(@PathVariable String uuid, AwsCaller caller) {
        return mappings.get(uuid, caller);
    }

    /** Changes the members that the request has. An empty structure or list removes a member. */
    @PutMapping("/{uuid}")
    @ResponseStatus(HttpStatus.ACCEPTED)
    EventSourceMappingConfiguration updateEventSourceMapping(
            @PathVariable String uuid, @RequestBody MappingRequest request, AwsCaller caller) {
        return mappings.update(uuid, request, caller);
    }

    /** Deletes a mapping, without waiting for its running invocations. */
    @DeleteMapping("/{uuid}")
    @ResponseStatus(HttpStatus.ACCEPTED)
    EventSourceMappingConfiguration deleteEventSourceMapping(@PathVariable String uuid, AwsCaller caller) {
        return mappings.delete(uuid, caller);
    }
}
