package dev.polyqueue.api.aws.lambda.management;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.Leniency;
import dev.polyqueue.api.aws.lambda.FunctionArn;
import dev.polyqueue.api.aws.lambda.LambdaError;
import dev.polyqueue.api.aws.lambda.MappingArn;
import dev.polyqueue.api.aws.lambda.Page;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers;
import dev.polyqueue.api.aws.lambda.mapping.MappingService;
import dev.polyqueue.engine.function.EventSourceMapping;
import dev.polyqueue.engine.queue.QueueKey;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Runs the operations of {@link MappingService} for a caller, within its account, region and rights. */
@Service
class LambdaMappingService {

    private final MappingService mappings;
    private final LambdaAccessControl access;
    private final Leniency leniency;
    private final AwsSettings settings;

    LambdaMappingService(MappingService mappings, LambdaAccessControl access, Leniency leniency, AwsSettings settings) {
        this.mappings = mappings;
        this.access = access;
        this.leniency = leniency;
        this.settings = settings;
    }

    EventSourceMappingConfiguration create(MappingRequest request, AwsCaller caller) {
        FunctionArn function = function(request.functionName(), caller);
        QueueKey source = mappings.source(caller.account(), caller.region(), request.eventSourceArn());
        caller.recordQueue(source);
        access.checkSource(caller, source);
        if (!request.tags().isEmpty()) {
            access.checkAction(caller, "TagResource");
        }
        EventSourceMapping created =
                mappings.create(source, function, members(request, caller), request.tags(), caller);
        return EventSourceMappingConfiguration.of(created, created.definition().enabled() ? "Creating" : "Disabled");
    }

    EventSourceMappingConfiguration get(String uuid, AwsCaller caller) {
        return EventSourceMappingConfiguration.of(mapping(uuid, caller));
    }

    EventSourceMappingConfiguration update(String uuid, MappingRequest request, AwsCaller caller) {
        EventSourceMapping mapping = mapping(uuid, caller);
        access.checkSource(caller, mapping.queue());
        FunctionArn function = request.functionName() == null ? null : function(request.functionName(), caller);
        EventSourceMapping updated = mappings.update(mapping, function, members(request, caller), caller);
        boolean enabled = updated.definition().enabled();
        String transition = enabled ? "Enabling" : "Disabling";
        return EventSourceMappingConfiguration.of(
                updated, enabled == mapping.definition().enabled() ? "Updating" : transition);
    }

    EventSourceMappingConfiguration delete(String uuid, AwsCaller caller) {
        return EventSourceMappingConfiguration.of(mappings.delete(mapping(uuid, caller)), "Deleting");
    }

    ListEventSourceMappingsResult list(
            @Nullable String sourceArn,
            @Nullable String functionName,
            @Nullable String marker,
            @Nullable Integer maxItems,
            AwsCaller caller) {
        Page<EventSourceMapping> page = mappings.list(
                caller.account(),
                caller.region(),
                sourceArn,
                functionName,
                mapping -> access.maySee(caller, mapping),
                marker,
                maxItems);
        return new ListEventSourceMappingsResult(
                page.items().stream().map(EventSourceMappingConfiguration::of).toList(), page.nextMarker());
    }

    ResourceTags listTags(String arn, AwsCaller caller) {
        return new ResourceTags(new TreeMap<>(tagged(arn, caller).definition().tags()));
    }

    void tag(String arn, Map<String, String> tags, AwsCaller caller) {
        mappings.tag(tagged(arn, caller), tags);
    }

    void untag(String arn, List<String> keys, AwsCaller caller) {
        mappings.untag(tagged(arn, caller), keys);
    }

    private MappingMembers members(MappingRequest request, AwsCaller caller) {
        return request.members(member -> leniency.tolerates(
                caller, caller.action() + " includes " + member + ", which does not apply to queues"));
    }

    private EventSourceMapping tagged(String resource, AwsCaller caller) {
        MappingArn arn = MappingArn.parse(resource).orElseThrow(() -> LambdaError.NOT_A_MAPPING.exception(resource));
        if (!arn.account().equals(caller.account())
                || !(settings.oneRegion() || arn.region().equals(caller.region()))) {
            throw LambdaError.NOT_FOUND.exception();
        }
        return mapping(arn.uuid(), caller);
    }

    private EventSourceMapping mapping(String uuid, AwsCaller caller) {
        EventSourceMapping mapping = mappings.get(caller.account(), caller.region(), uuid);
        access.checkMapping(caller, mapping);
        caller.recordQueue(mapping.queue());
        return mapping;
    }

    private FunctionArn function(@Nullable String name, AwsCaller caller) {
        FunctionArn function = mappings.function(caller.account(), caller.region(), name);
        access.checkFunction(caller, function);
        return function;
    }
}
