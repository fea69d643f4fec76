package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.security.keys.Rights;
import dev.polyqueue.platform.web.ApiRequest;
import dev.polyqueue.api.aws.sqs.QueuePolicy.Decision;
import dev.polyqueue.api.aws.sqs.QueuePolicy.Requester;
import dev.polyqueue.api.aws.sqs.auth.SignatureVerifier.Signer;
import dev.polyqueue.api.aws.sqs.protocol.QueryParameters;
import dev.polyqueue.api.aws.sqs.protocol.SqsError;
import dev.polyqueue.api.aws.sqs.protocol.SqsException;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * The context of a request: who calls, for which region, and what the caller may do (contract sections 1.8, 1.9, 2.9). The entry
 * of its key limits what a caller may do at all. With the queues of other accounts, it may do only what their policies grant,
 * and nothing that they deny.
 *
 * @param action the name of the action
 * @param signer the verified signer; null if requests need no signature, so that everybody may do everything
 * @param account the caller's account
 * @param region the region that the request is for
 * @param signed whether the request is signed for this region. If not, the host of a queue URL can name another region
 * @param path the queue in the request's path, or null
 * @param about receives the name of the queue that the request is about, for traces
 */
record Call(
        ApiRequest request,
        SqsSettings settings,
        String action,
        @Nullable Signer signer,
        String account,
        String region,
        boolean signed,
        @Nullable QueuePath path,
        Consumer<String> about) {

    /** What the owner of a queue can do whatever its policy denies. Otherwise nobody could correct it. */
    private static final Set<String> REPAIRS = Set.of("GetQueueAttributes", "SetQueueAttributes", "RemovePermission");

    private static final String POLICY = QueueAttribute.POLICY.wireName();

    /** @param query the parameters that may contain credentials, or null if the protocol has none */
    static Call of(
            ApiRequest request,
            SqsSettings settings,
            String action,
            @Nullable Signer signer,
            @Nullable QueryParameters query,
            @Nullable QueuePath path,
            Consumer<String> about) {
        Credential credential = signer != null
                ? new Credential(signer.key().id(), signer.region())
                : Credential.in(request.header("Authorization"), query);
        String region = settings.oneRegion() ? settings.region() : credential.region();
        if (region == null && path != null) {
            region = path.region();
        }
        String host = request.header("Host");
        if (region == null && host != null) {
            region = QueuePath.regionOfHost(host);
        }
        return new Call(
                request,
                settings,
                action,
                signer,
                signer != null && signer.key().account() != null
                        ? signer.key().account()
                        : settings.accountOf(credential.keyId()),
                region == null ? settings.region() : region,
                credential.region() != null,
                path,
                about);
    }

    /** The trace header of the request, or null. */
    @Nullable
    String traceHeader() {
        return request.header("X-Amzn-Trace-Id");
    }

    /** The key of the caller's queue with that name. */
    QueueKey key(String queueName) {
        return new QueueKey(Dialect.SQS, account, region, queueName);
    }

    /** The key of the queue with that URL, whose path is given too. Both can name a region. */
    QueueKey key(QueuePath queue, String url) {
        String named = signed || queue.region() != null ? queue.region() : QueuePath.regionOfUrl(url);
        return new QueueKey(
                Dialect.SQS,
                queue.account() == null ? account : queue.account(),
                named == null || settings.oneRegion() ? region : named,
                queue.name());
    }

    /** The URL at which the caller can reach a queue. */
    String queueUrl(QueueKey key) {
        return QueuePath.url(settings, request, key);
    }

    /** What the entry of the caller's key allows. */
    Rights rights() {
        return signer == null ? Rights.ALL : signer.key().rights();
    }

    /** Checks that the caller may use the action at all. */
    void checkAccess() {
        if (!allowsAction()) {
            throw notAllowed("*", "identity");
        }
    }

    /** Checks that the caller may create a queue or find out whether it exists. */
    void checkAccess(QueueKey queue) {
        if (!allowsAction() || !rights().allowsQueue(queue.name())) {
            throw notAllowed(QueueArn.of(queue).toString(), "identity");
        }
    }

    /** Checks that the caller may use the action with a queue. */
    void checkAccess(Queue queue) {
        if (signer == null) {
            return;
        }
        checkAccess(queue.key());
        boolean owned = queue.account().equals(account);
        String policy = queue.definition().attributes().get(POLICY);
        if (owned && policy == null) {
            return;
        }
        String arn = QueueArn.of(queue.key()).toString();
        Decision decision = policy == null
                ? Decision.NONE
                : QueuePolicy.of(policy)
                        .decide(new Requester(
                                account, signer.key().name(), "sqs:" + permission(), arn, this::conditionKey));
        if (decision == Decision.DENY && !(owned && REPAIRS.contains(action))) {
            throw refused(arn, "with an explicit deny in a resource-based policy");
        }
        if (!owned && (decision != Decision.ALLOW || Policy.isOwnerOnly(permission()))) {
            throw notAllowed(arn, "resource");
        }
    }

    private boolean allowsAction() {
        return rights().allowsAction(permission()) || rights().allowsAction(action);
    }

    /** Batches have no permission of their own. */
    private String permission() {
        return StringUtils.delete(action, "Batch");
    }

    /** @param base the kind of policy that would have to allow the action */
    private SqsException notAllowed(String resource, String base) {
        return refused(resource, "because no " + base + "-based policy allows the " + permissionName() + " action");
    }

    private SqsException refused(String resource, String reason) {
        return SqsError.NOT_AUTHORIZED.exception(principal(), permissionName(), resource, reason);
    }

    private String permissionName() {
        return "sqs:" + permission().toLowerCase(Locale.ROOT);
    }

    private String principal() {
        return "arn:aws:iam::" + account + ":user/"
                + (signer == null ? "" : signer.key().name());
    }

    /** The value of a condition key in policies, whose name is in lower case; null if the request has none. */
    private @Nullable String conditionKey(String name) {
        if (signer == null) {
            return null;
        }
        return switch (name) {
            case "aws:currenttime" -> signer.time().toString();
            case "aws:epochtime" -> Long.toString(signer.time().getEpochSecond());
            case "aws:principalaccount" -> account;
            case "aws:principalarn" -> principal();
            case "aws:principaltype" -> "User";
            case "aws:referer" -> request.header("Referer");
            case "aws:requestedregion" -> region;
            case "aws:securetransport" ->
                Boolean.toString(settings.urlOf(request).startsWith("https:"));
            case "aws:sourceip" -> request.remoteHost();
            case "aws:useragent" -> request.header("User-Agent");
            case "aws:userid" -> signer.key().id();
            case "aws:username" -> signer.key().name();
            default -> null;
        };
    }

    /**
     * The access key id and the region in a request's signature (contract section 1.9).
     *
     * @param keyId empty if there is no signature
     * @param region null if the signature names no region
     */
    private record Credential(String keyId, @Nullable String region) {

        private static final Credential NONE = new Credential("", null);
        private static final String IN_HEADER = "Credential=";

        /** Reads the header or, if that has no credential, the query parameters. A malformed credential counts as none. */
        static Credential in(@Nullable String authorization, @Nullable QueryParameters query) {
            int start = authorization == null ? -1 : authorization.indexOf(IN_HEADER);
            if (authorization != null && start >= 0) {
                return ofScope(authorization.substring(start + IN_HEADER.length()));
            }
            if (query == null) {
                return NONE;
            }
            String scope = query.value("X-Amz-Credential");
            if (scope != null) {
                return ofScope(scope);
            }
            String keyId = query.value("AWSAccessKeyId");
            return keyId == null ? NONE : new Credential(keyId, null);
        }

        /** Parses {@code <key id>/<date>/<region>/<service>/...}. */
        private static Credential ofScope(String scope) {
            int date = scope.indexOf('/') + 1;
            int region = scope.indexOf('/', date) + 1;
            int end = scope.indexOf('/', region);
            if (date <= 0 || region <= date || end <= region) {
                return NONE;
            }
            String name = scope.substring(region, end);
            return QueueDirectory.isVisibleAscii(name) ? new Credential(scope.substring(0, date - 1), name) : NONE;
        }
    }
}
