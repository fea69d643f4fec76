package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.api.aws.sqs.protocol.Json;
import dev.polyqueue.api.aws.sqs.protocol.Member;
import dev.polyqueue.api.aws.sqs.protocol.Parameters;
import dev.polyqueue.api.aws.sqs.protocol.Protocol.Result;
import dev.polyqueue.api.aws.sqs.protocol.SqsError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The actions on the permissions of a queue, which are statements of its policy: contract sections 2.9, 2.10. */
final class Permissions {

    private static final String ANY = "*";
    private static final String POLICY = QueueAttribute.POLICY.wireName();
    private static final String STATEMENT = "Statement";
    private static final String LABEL = "Sid";

    private final QueueDirectory directory;

    Permissions(QueueDirectory directory) {
        this.directory = directory;
    }

    /** AddPermission. */
    CompletableFuture<Result> add(Parameters in, Call call) {
        String queueUrl = in.text(Member.QUEUE_URL);
        String sentLabel = in.text(Member.LABEL);
        List<String> accounts = in.texts(Member.ACCOUNT_IDS);
        List<String> actions = in.texts(Member.ACTIONS);
        QueueKey key = directory.find(queueUrl, call).key();
        String label = checkLabel(sentLabel);
        checkActions(actions);
        if (accounts.isEmpty() || !accounts.stream().allMatch(SqsSettings::isAccount)) {
            throw SqsError.PRINCIPALS.exception(accounts);
        }
        return directory.change(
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

    /** RemovePermission. */
    CompletableFuture<Result> remove(Parameters in, Call call) {
        String queueUrl = in.text(Member.QUEUE_URL);
        String sentLabel = in.text(Member.LABEL);
        QueueKey key = directory.find(queueUrl, call).key();
        String label = checkLabel(sentLabel);
        return directory.change(
                key,
                definition -> edited(key, definition, statements -> {
                    if (!statements.removeIf(statement -> hasLabel(statement, label))) {
                        boolean hasPolicy = definition.attributes().containsKey(POLICY);
                        throw SqsError.LABEL_MISSING.exception(label, hasPolicy ? " on existing policy" : "");
                    }
                }));
    }

    private static String checkLabel(@Nullable String label) {
        if (label == null || label.isEmpty()) {
            throw SqsError.MISSING_PARAMETER.exception("Label");
        }
        if (!QueueNames.isName(label)) {
            throw SqsError.LABEL.exception(label);
        }
        return label;
    }

    private static void checkActions(List<String> actions) {
        if (actions.isEmpty()) {
            throw SqsError.MISSING_PARAMETER.exception("Actions");
        }
        if (actions.size() > Policy.MAX_ACTIONS) {
            throw SqsError.OVER_LIMIT.exception(actions.size(), "Actions", Policy.MAX_ACTIONS);
        }
        for (String action : actions) {
            if (Policy.isOwnerOnly(action)) {
                throw SqsError.ACTION_FOR_OWNERS.exception(action);
            }
            if (!action.equals(ANY) && !Policy.isPermission(action)) {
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
