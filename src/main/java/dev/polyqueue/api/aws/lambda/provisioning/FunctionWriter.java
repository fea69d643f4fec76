package dev.polyqueue.api.aws.lambda.provisioning;

import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.Placement;
import dev.polyqueue.api.aws.lambda.Endpoint;
import dev.polyqueue.api.aws.lambda.FunctionArn;
import dev.polyqueue.api.aws.lambda.mapping.MappingDefinitions;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers;
import dev.polyqueue.engine.function.EventSourceMapping;
import dev.polyqueue.engine.function.FunctionDefinition;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.function.Functions;
import dev.polyqueue.engine.function.RemoteFunction;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.provisioning.FileEntry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes functions and triggers in the format that {@link FunctionReader} reads. Leaves out the handlers of tests. */
record FunctionWriter(AwsSettings settings, Functions functions, QueueService queues) {

    Stream<FileEntry> write(String account) {
        Map<FunctionKey, List<EventSourceMapping>> triggers = functions.mappings().stream()
                .filter(mapping -> mapping.queue().account().equals(account) && !mapping.attached())
                .filter(mapping -> queues.find(mapping.queue()).isPresent())
                .collect(Collectors.groupingBy(EventSourceMapping::function));
        Stream<FunctionKey> declared = functions.byKey().values().stream()
                .filter(function -> function.key().account().equals(account) && !function.attached())
                .map(RemoteFunction::key);
        return Stream.concat(declared, triggers.keySet().stream())
                .distinct()
                .map(key -> write(key, triggers.getOrDefault(key, List.of())));
    }

    private FileEntry write(FunctionKey key, List<EventSourceMapping> triggers) {
        RemoteFunction function = functions.byKey().get(key);
        FunctionDefinition definition =
                function == null || function.attached() ? FunctionDefinition.DEFAULT : function.definition();
        String endpoint = definition.endpoint();
        Duration timeout = definition.timeout();
        return new FileEntry()
                .put(FunctionReader.NAME, key.name())
                .put(Placement.REGION, key.region(), settings.region())
                .put(FunctionReader.ENDPOINT, endpoint == null ? "" : Endpoint.withoutSecrets(endpoint))
                .put(FunctionReader.CONCURRENCY, definition.concurrency())
                .put(FunctionReader.TIMEOUT, timeout == null ? null : timeout.toSeconds())
                .put(FunctionReader.ALLOW_EMPTY_ANSWER, definition.allowEmptyAnswer(), false)
                .putEntries(FunctionReader.TRIGGERS, triggers.stream().map(this::write));
    }

    private FileEntry write(EventSourceMapping trigger) {
        MappingMembers members = MappingDefinitions.members(trigger.definition());
        MappingMembers defaults =
                MappingDefinitions.members(MappingDefinitions.initial(FunctionArn.of(trigger.function())));
        FileEntry entry =
                new FileEntry().put(TriggerReader.QUEUE, trigger.queue().name()).putDifferences(members, defaults);
        String keyArn = members.kmsKeyArn();
        if (keyArn != null) {
            entry.put(
                    MemberReader.KMS_KEY_ARN,
                    Placement.forDefaultAccount(keyArn, trigger.queue().account(), settings));
        }
        return entry.put(TriggerReader.TAGS, trigger.definition().tags());
    }
}
