package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.api.aws.ManagedKey;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.TemplateConverter.BlockedRoute;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the subscriptions whose queue or dead-letter queue is encrypted with the {@link ManagedKey}. */
record EncryptedQueues(Translation translation, Findings findings) {

    Set<BlockedRoute> blockedRoutes(List<Part> parts) {
        Set<String> encrypted = Part.only(Part.Declared.class, parts)
                .filter(each -> each.key().kind() == Kind.QUEUE)
                .filter(queue ->
                        ManagedKey.isNamedBy(Value.text(queue.settings().at("KmsMasterKeyId"))))
                .map(queue -> queue.key().name())
                .collect(Collectors.toSet());
        Set<BlockedRoute> blocked = new HashSet<>();
        for (Part.Child subscription : Part.only(Part.Child.class, parts).toList()) {
            Location at = subscription.entry().location();
            String topic = subscription.key().name();
            QueueFileWriter.queuesOf(translation.ofQueueFile(subscription.entry()))
                    .filter(translation::isLocal)
                    .map(Arn::resource)
                    .filter(encrypted::contains)
                    .forEach(queue -> {
                        blocked.add(new BlockedRoute(at, topic, Kind.QUEUE, queue));
                        findings.warn(
                                at,
                                "on AWS, the topic " + topic + " could not deliver, because "
                                        + ManagedKey.refusal(queue)
                                        + ". If the key is a parameter's default, supply the value that you deploy with");
                    });
        }
        return blocked;
    }
}
