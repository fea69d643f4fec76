package dev.polyqueue.api.aws.action;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.util.StringUtils;

/** The permission names that policies and access keys can grant (contract sections 1.9, 2.9). */
public final class SqsPermissions {

    /**
     * The permissions that other accounts can have. Each includes the batch action, which has no permission of its own.
     */
    public static final Set<String> GRANTABLE = names(
            "ChangeMessageVisibility",
            "DeleteMessage",
            "GetQueueAttributes",
            "GetQueueUrl",
            "ListDeadLetterSourceQueues",
            "PurgeQueue",
            "ReceiveMessage",
            "SendMessage");

    /** The permissions that only the owner's account can have (contract section 1.9). */
    public static final Set<String> OWNER_ONLY = names(
            "AddPermission",
            "CancelMessageMoveTask",
            "CreateQueue",
            "DeleteQueue",
            "ListMessageMoveTasks",
            "ListQueues",
            "ListQueueTags",
            "RemovePermission",
            "SetQueueAttributes",
            "StartMessageMoveTask",
            "TagQueue",
            "UntagQueue");

    private SqsPermissions() {}

    /** Whether there is a permission of this name. */
    public static boolean isPermission(String action) {
        return GRANTABLE.contains(action) || isOwnerOnly(action);
    }

    /** Whether SQS has an action of this name. */
    public static boolean isAction(String action) {
        return isPermission(StringUtils.delete(action, "Batch"));
    }

    /** Whether only the owner's account can have the permission. */
    public static boolean isOwnerOnly(String action) {
        return OWNER_ONLY.contains(action);
    }

    /** Returns a case-insensitive set, because SQS ignores case in action names. */
    private static Set<String> names(String... names) {
        Set<String> anyCase = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        Collections.addAll(anyCase, names);
        return Collections.unmodifiableSet(anyCase);
    }
}
