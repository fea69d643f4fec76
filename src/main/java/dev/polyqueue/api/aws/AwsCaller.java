package dev.polyqueue.api.aws;

import dev.polyqueue.api.aws.auth.Signer;
import dev.polyqueue.api.dispatch.ApiCall;
import dev.polyqueue.api.dispatch.CallEntries;
import dev.polyqueue.engine.message.Caller;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.security.keys.Rights;
import org.jspecify.annotations.Nullable;

/**
 * The caller of an action, with its account, region and signature (SQS contract sections 1.8, 1.9). Controller methods
 * take it as an argument.
 */
public final class AwsCaller {

    private final AwsCall call;
    private final @Nullable Signer signer;
    private final String account;
    private final String region;
    private final boolean signedForRegion;
    private final boolean signed;

    public AwsCaller(
            AwsCall call,
            @Nullable Signer signer,
            String account,
            String region,
            boolean signedForRegion,
            boolean signed) {
        this.call = call;
        this.signer = signer;
        this.account = account;
        this.region = region;
        this.signedForRegion = signedForRegion;
        this.signed = signed;
    }

    public String account() {
        return account;
    }

    /** The region that the request is for. */
    public String region() {
        return region;
    }

    /** Whether the request's signature names a region. If not, the host name in a resource URL may supply one. */
    public boolean signedForRegion() {
        return signedForRegion;
    }

    /** Whether the request has a signature: a verified one, or any on a server without keys. */
    public boolean isSigned() {
        return signed;
    }

    /**
     * The verified signer; null if the request needs no signature: on a server without keys, where everything is
     * allowed, and for the links in SNS messages.
     */
    public @Nullable Signer signer() {
        return signer;
    }

    /** The rights configured for the caller's key. */
    public Rights rights() {
        return signer == null ? Rights.ALL : signer.key().rights();
    }

    /** The caller's IAM user ARN. */
    public String arn() {
        return new Arn(Arn.partitionOf(region), "iam", "", account, "user/" + name()).toString();
    }

    /** The name of the caller's key. On a server without keys, all callers have the same name. */
    public String name() {
        return signer == null ? "polyqueue" : signer.key().name();
    }

    /** The action that the caller must be allowed to perform. */
    public String action() {
        return call.awsAction();
    }

    /** The URL at which the caller reached this server, without a trailing slash. */
    public String endpoint() {
        return call.endpoint();
    }

    /** The path of the resource to whose URL the request was sent; null if it was sent to the endpoint itself. */
    public @Nullable String resourcePath() {
        return call.resourcePath();
    }

    /**
     * The X-Ray trace header, or null.
     *
     * @throws dev.polyqueue.api.aws.error.AwsException if it is too long to be stored
     */
    public @Nullable String traceHeader() {
        String header = call.request().header("X-Amzn-Trace-Id");
        return header == null ? null : Limits.checkTraceHeader(header);
    }

    /** Tells the engine whether the caller is still waiting. */
    public Caller connection() {
        return call.request();
    }

    /** Records the call's queue, for traces and the test tools. */
    public void recordQueue(QueueKey queue) {
        call.notes().recordDestination(queue.name());
        call.notes().recordQueue(queue.name(), queue.account());
    }

    /** Collects the per-message outcomes of a batch or a receive. */
    public CallEntries entries() {
        return call.notes().entries();
    }

    /** See {@link ApiCall#ifUndelivered}. */
    public void ifUndelivered(long bytes, Runnable undo) {
        call.ifUndelivered(bytes, undo);
    }

    /** The value of a policy condition key, given in lower case; null if the request has none. */
    public @Nullable String conditionKey(String name) {
        if (signer == null) {
            return null;
        }
        return switch (name) {
            case "aws:currenttime" -> signer.time().toString();
            case "aws:epochtime" -> Long.toString(signer.time().getEpochSecond());
            case "aws:principalaccount" -> account;
            case "aws:principalarn" -> arn();
            case "aws:principaltype" -> "User";
            case "aws:referer" -> call.request().header("Referer");
            case "aws:requestedregion" -> region;
            case "aws:securetransport" -> Boolean.toString(endpoint().startsWith("https:"));
            case "aws:sourceip" -> call.request().remoteHost();
            case "aws:useragent" -> call.request().header("User-Agent");
            case "aws:userid" -> signer.key().id();
            case "aws:username" -> signer.key().name();
            default -> null;
        };
    }
}
