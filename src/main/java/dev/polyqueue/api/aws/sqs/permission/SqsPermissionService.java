package dev.polyqueue.api.aws.sqs.permission;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.action.SqsPermissions;
import dev.polyqueue.api.aws.policy.PolicyDocument;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.api.aws.sqs.policy.Policy;
import dev.polyqueue.api.aws.sqs.queue.QueueArn;
import dev.polyqueue.api.aws.sqs.queue.QueueAttribute;
import dev.polyqueue.api.aws.sqs.queue.SqsQueueFinder;
import dev.polyqueue.api.aws.sqs.queue.SqsQueueService;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.QueueKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.springframework.stereotype.Service;

/** Edits the statements of the policies of queues: contract sections 2.9, 2.10. */
@Service
class SqsPermissionService {

    private static final String ANY = "*";
    private static final String POLICY = QueueAttribute.POLICY.wireName();

    private final SqsQueueFinder finder;
    private final SqsQueueService queues;

    SqsPermissionService(SqsQueueFinder finder, SqsQueueService queues) {
        this.finder = finder;
        this.queues = queues;
    }

    void add(AddPermissionRequest request, AwsCaller caller) {
        QueueKey key = finder.find(request, caller).key();
        String label = request.label();
        List<String> accounts = request.accountIds();
        List<String> actions = request.actions();
        checkActions(actions);
        if (!accounts.stream().allMatch(AwsSettings::isAccount)) {
            throw SqsError.PRINCIPALS.exception(accounts);
        }
        queues.change(
                key,
                definition -> edited(key, definition, policy -> {
                    if (policy.has(label)) {
                        throw SqsError.LABEL_EXISTS.exception(label);
                    }
                    if (policy.size() == Policy.MAX_STATEMENTS) {
                        throw SqsError.OVER_LIMIT.exception(policy.size() + 1, "Statements", Policy.MAX_STATEMENTS);
                    }
                    policy.allow(label, accounts, actions, QueueArn.of(key).toArn());
                }));
    }

    void remove(RemovePermissionRequest request, AwsCaller caller) {
        QueueKey key = finder.find(request, caller).key();
        String label = request.label();
        queues.change(
                key,
                definition -> edited(key, definition, policy -> {
                    if (!policy.remove(label)) {
                        boolean hasPolicy = definition.attributes().containsKey(POLICY);
                        throw SqsError.LABEL_MISSING.exception(label, hasPolicy ? " on existing policy" : "");
                    }
                }));
    }

    private static void checkActions(List<String> actions) {
        for (String action : actions) {
            if (SqsPermissions.isOwnerOnly(action)) {
                throw SqsError.ACTION_FOR_OWNERS.exception(action);
            }
            if (!action.equals(ANY) && !SqsPermissions.isPermission(action)) {
                throw SqsError.ACTION_NOT_KNOWN.exception(action);
            }
        }
    }

    private static QueueDefinition edited(QueueKey key, QueueDefinition definition, Consumer<PolicyDocument> change) {
        Map<String, String> attributes = new HashMap<>(definition.attributes());
        String json = attributes.remove(POLICY);
        PolicyDocument policy =
                json != null ? new PolicyDocument(json) : PolicyDocument.empty(QueueArn.of(key) + "/SQSDefaultPolicy");
        change.accept(policy);
        if (policy.size() > 0) {
            String edited = policy.toJson();
            Policy.check(edited);
            attributes.put(POLICY, edited);
        }
        return definition.withAttributes(attributes);
    }
}
