package dev.polyqueue.api.aws.sqs.permission;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.protocol.Json;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.api.aws.sqs.SqsPermissions;
import dev.polyqueue.api.aws.sqs.SqsSettings;
import dev.polyqueue.api.aws.sqs.policy.Policy;
import dev.polyqueue.api.aws.sqs.queue.QueueArn;
import dev.polyqueue.api.aws.sqs.queue.QueueAttribute;
import dev.polyqueue.api.aws.sqs.queue.SqsQueueFinder;
import dev.polyqueue.api.aws.sqs.queue.SqsQueueService;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.QueueKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Edits the statements of the policies of queues: contract sections 2.9, 2.10. */
@Service
class SqsPermissionService {

    private static final String ANY = "*";
    private static final String POLICY = QueueAttribute.POLICY.wireName();
    private static final String STATEMENT = "Statement";
    private static final String LABEL = "Sid";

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
        if (!accounts.stream().allMatch(SqsSettings::isAccount)) {
            throw SqsError.PRINCIPALS.exception(accounts);
        }
        queues.change(
                key,
                definition -> edited(key, definition, statements -> {
                    if (statements.stream().anyMatch(statement -> hasLabel(statement, label))) {
                        throw SqsError.LABEL_EXISTS.exception(label);
                    }
                    if (statements.size() == Policy.MAX_STATEMENTS) {
                        throw SqsError.OVER_LIMIT.exception(statements.size() + 1, "Statements", Policy.MAX_STATEMENTS);
                    }
                    statements.add(statement(QueueArn.of(key), label, accounts, actions));
                }));
    }

    void remove(RemovePermissionRequest request, AwsCaller caller) {
        QueueKey key = finder.find(request, caller).key();
        String label = request.label();
        queues.change(
                key,
                definition -> edited(key, definition, statements -> {
                    if (!statements.removeIf(statement -> hasLabel(statement, label))) {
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

    /** Changes the statements of a queue's policy, and leaves the rest of the document as it is. */
    private static QueueDefinition edited(
            QueueKey key, QueueDefinition definition, Consumer<List<@Nullable Object>> change) {
        Map<String, String> attributes = new HashMap<>(definition.attributes());
        String policy = attributes.remove(POLICY);
        Map<String, @Nullable Object> document = new LinkedHashMap<>();
        if (policy != null && Json.read(policy) instanceof Map<?, ?> members) {
            members.forEach((name, value) -> document.put((String) name, value));
        } else {
            document.put("Version", "2008-10-17");
            document.put("Id", QueueArn.of(key) + "/SQSDefaultPolicy");
        }
        List<@Nullable Object> statements = statements(document.get(STATEMENT));
        change.accept(statements);
        if (!statements.isEmpty()) {
            document.put(STATEMENT, statements);
            String edited = Json.write(document);
            Policy.check(edited);
            attributes.put(POLICY, edited);
        }
        return definition.withAttributes(attributes);
    }

    /** A policy may hold one statement without a list around it. */
    private static List<@Nullable Object> statements(@Nullable Object value) {
        if (value instanceof List<?> list) {
            return new ArrayList<>(list);
        }
        return value == null ? new ArrayList<>() : new ArrayList<>(List.of(value));
    }

    /** A statement that allows accounts to use actions. */
    private static Map<String, Object> statement(
            QueueArn queue, String label, List<String> accounts, List<String> actions) {
        List<String> principals = accounts.stream()
                .map(account -> "arn:" + queue.partition() + ":iam::" + account + ":root")
                .toList();
        Map<String, Object> statement = new LinkedHashMap<>();
        statement.put(LABEL, label);
        statement.put("Effect", "Allow");
        statement.put("Principal", Map.of("AWS", oneOrAll(principals)));
        statement.put(
                "Action",
                oneOrAll(actions.stream().map(action -> "SQS:" + action).toList()));
        statement.put("Resource", queue.toString());
        return statement;
    }

    private static boolean hasLabel(@Nullable Object statement, String label) {
        return statement instanceof Map<?, ?> members && label.equals(members.get(LABEL));
    }

    private static Object oneOrAll(List<String> values) {
        return values.size() == 1 ? values.get(0) : values;
    }
}
