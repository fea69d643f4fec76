package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.AwsPrincipal;
import dev.polyqueue.api.aws.action.SqsPermissions;
import dev.polyqueue.api.aws.auth.Signer;
import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.policy.Decision;
import dev.polyqueue.api.aws.policy.Requester;
import dev.polyqueue.api.aws.policy.ResourcePolicy;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/**
 * Authorizes SQS requests (contract sections 1.9, 2.9). The rights of the caller's key always apply. In addition,
 * another account's queue must allow the action in its policy, and no queue's policy may deny it. Methods refuse by
 * throwing an {@link AwsException}.
 */
@Component
public class SqsAccessControl {

    private static final String SEND = "SendMessage";
    private static final List<String> CONSUME = List.of("ReceiveMessage", "DeleteMessage");
    private static final String POLICY = QueueAttribute.POLICY.wireName();

    /**
     * The actions that a queue's owner may use even if the policy denies them. Otherwise nobody could correct the
     * policy.
     */
    private static final Set<String> OWNER_RECOVERY_ACTIONS =
            Set.of("GetQueueAttributes", "SetQueueAttributes", "RemovePermission");

    private final QueueService queues;

    SqsAccessControl(QueueService queues) {
        this.queues = queues;
    }

    /**
     * Checks that the caller may use its action at all.
     *
     * @param resource returns the ARN for the error message
     */
    public void checkAction(AwsCaller caller, Supplier<String> resource) {
        if (!allows(caller, caller.action())) {
            throw notAllowed(caller, caller.action(), resource.get(), "identity");
        }
    }

    /** Checks that the caller may use its action with a queue of that name, which need not exist. */
    void checkName(AwsCaller caller, QueueKey queue) {
        checkIdentity(caller, caller.action(), queue);
    }

    /** Checks that the caller may tag a queue that it creates (contract section 2.1). */
    void checkTagging(AwsCaller caller, QueueKey queue) {
        checkIdentity(caller, "TagQueue", queue);
    }

    /** Whether CreateQueue would let the caller create this queue. Does not throw. */
    boolean mayCreate(AwsCaller caller, QueueKey queue) {
        return caller.signer() == null
                || queue.account().equals(caller.account())
                        && allows(caller, "CreateQueue")
                        && caller.rights().allowsQueue(queue.name());
    }

    /** Checks that the caller may use its action with a queue. */
    void check(AwsCaller caller, Queue queue) {
        checkIdentity(caller, caller.action(), queue.key());
        checkPolicy(caller, caller.action(), queue);
    }

    /**
     * Checks that the caller may send messages to a queue, which need not exist. Making the server move messages to a
     * queue needs this right too, or it would bypass the check.
     */
    public void checkSend(AwsCaller caller, QueueKey destination) {
        checkOnBehalf(caller, SEND, destination);
    }

    /**
     * Checks that the caller may receive and delete the messages of a queue, which need not exist. Making the server
     * consume them needs these rights too, or it would bypass the checks.
     */
    public void checkConsume(AwsCaller caller, QueueKey source) {
        CONSUME.forEach(action -> checkOnBehalf(caller, action, source));
    }

    /** Repeats {@link #checkConsume} for the owner of a mapping. */
    public static void checkStillConsumes(AwsPrincipal owner, Queue source) {
        for (String action : CONSUME) {
            checkIdentity(owner, action, source.key());
            checkPolicy(owner, action, source);
        }
    }

    /** Repeats {@link #checkSend} for the owner of a redrive policy. */
    static void checkStillSends(AwsPrincipal owner, Queue destination) {
        checkIdentity(owner, SEND, destination.key());
        checkPolicy(owner, SEND, destination);
    }

    private void checkOnBehalf(AwsCaller caller, String action, QueueKey key) {
        checkIdentity(caller, action, key);
        if (caller.signer() != null && QueueNames.canExist(key)) {
            queues.find(key).ifPresent(queue -> checkPolicy(caller, action, queue));
        }
    }

    private static void checkIdentity(AwsPrincipal caller, String action, QueueKey queue) {
        if (caller.signer() != null
                && !(allows(caller, action) && caller.rights().allowsQueue(queue.name()))) {
            throw notAllowed(caller, action, QueueArn.of(queue).toString(), "identity");
        }
    }

    private static void checkPolicy(AwsPrincipal caller, String action, Queue queue) {
        Signer signer = caller.signer();
        if (signer == null) {
            return;
        }
        boolean owned = queue.account().equals(caller.account());
        String policy = queue.definition().attributes().get(POLICY);
        if (owned && policy == null) {
            return;
        }
        String arn = QueueArn.of(queue.key()).toString();
        Requester requester = new Requester(
                caller.account(), signer.key().name(), "sqs:" + permission(action), arn, caller::conditionKey);
        Decision decision =
                policy == null ? Decision.NONE : ResourcePolicy.of(policy).decide(requester);
        if (decision == Decision.DENY && !(owned && OWNER_RECOVERY_ACTIONS.contains(action))) {
            throw AwsError.NOT_AUTHORIZED.exception(
                    caller.arn(), permissionName(action), arn, "with an explicit deny in a resource-based policy");
        }
        if (!owned && (decision != Decision.ALLOW || SqsPermissions.isOwnerOnly(permission(action)))) {
            throw notAllowed(caller, action, arn, "resource");
        }
    }

    private static boolean allows(AwsPrincipal caller, String action) {
        return caller.rights().allowsAction(permission(action))
                || caller.rights().allowsAction(action);
    }

    /** The permission that an action needs. Batch actions have none of their own. */
    private static String permission(String action) {
        return StringUtils.delete(action, "Batch");
    }

    private static String permissionName(String action) {
        return "sqs:" + permission(action).toLowerCase(Locale.ROOT);
    }

    /** @param policyKind the kind of policy that would have to allow the action */
    private static AwsException notAllowed(AwsPrincipal caller, String action, String resource, String policyKind) {
        String name = permissionName(action);
        return AwsError.NOT_AUTHORIZED.exception(
                caller.arn(),
                name,
                resource,
                "because no " + policyKind + "-based policy allows the " + name + " action");
    }
}
