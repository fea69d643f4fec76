package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.api.aws.sqs.SqsError;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The redrive allow policy: which queues may name this one as their dead-letter queue (contract section 3.5). */
record RedriveAllowPolicy(String permission, List<String> sources) {

    private static final String PERMISSION = "redrivePermission";
    private static final String SOURCES = "sourceQueueArns";
    private static final String BY_QUEUE = "byQueue";
    private static final String ALLOW_ALL = "allowAll";
    private static final Set<String> PERMISSIONS = Set.of(ALLOW_ALL, "denyAll", BY_QUEUE);
    private static final int MAX_SOURCES = 10;

    static RedriveAllowPolicy parse(String text) {
        Map<?, ?> members = RedrivePolicy.members(text, SqsError.REDRIVE_ALLOW_POLICY_FORMAT);
        if (!Set.of(PERMISSION, SOURCES).containsAll(members.keySet())
                || !(members.get(PERMISSION) instanceof String permission)
                || !PERMISSIONS.contains(permission)) {
            throw SqsError.REDRIVE_ALLOW_POLICY_FORMAT.exception();
        }
        List<String> sources = sources(members.get(SOURCES));
        if (permission.equals(BY_QUEUE) && sources.isEmpty()) {
            throw SqsError.REDRIVE_ALLOW_POLICY.exception(
                    text,
                    "When you specify the byQueue permission type, "
                            + "you must also specify one or more sourceQueueArns values.");
        }
        if (!permission.equals(BY_QUEUE) && !sources.isEmpty()) {
            throw SqsError.REDRIVE_ALLOW_POLICY.exception(
                    text, "To specify one or more source queue ARNs, you must set redrivePermission to byQueue.");
        }
        if (sources.size() > MAX_SOURCES) {
            throw SqsError.REDRIVE_ALLOW_POLICY.exception(
                    text, "The maximum number of source queue ARNs you can specify is 10.");
        }
        if (sources.stream().anyMatch(source -> QueueArn.parse(source).isEmpty())) {
            throw SqsError.REDRIVE_ALLOW_POLICY_FORMAT.exception();
        }
        return new RedriveAllowPolicy(permission, sources);
    }

    boolean allows(QueueArn source) {
        return permission.equals(ALLOW_ALL) || sources.contains(source.toString());
    }

    private static List<String> sources(@Nullable Object value) {
        if (value == null) {
            return List.of();
        }
        if (value instanceof List<?> items && items.stream().allMatch(String.class::isInstance)) {
            return items.stream().map(String.class::cast).toList();
        }
        throw SqsError.REDRIVE_ALLOW_POLICY_FORMAT.exception();
    }
}
