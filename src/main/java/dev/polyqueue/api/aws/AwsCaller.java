package dev.polyqueue.api.aws;

import dev.polyqueue.api.aws.auth.Signer;
import dev.polyqueue.engine.message.Caller;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.dispatch.ApiCall;
import dev.polyqueue.platform.dispatch.CallEntries;
import dev.polyqueue.platform.dispatch.MessageRelease;
import dev.polyqueue.platform.http.CallerAddress;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The caller of an action, with its account, region and signature (SQS contract sections 1.8, 1.9). Controller methods
 * take it as an argument.
 */
public final class AwsCaller implements AwsPrincipal {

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

    @Override
    public String account() {
        return account;
    }

    @Override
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

    @Override
    public @Nullable Signer signer() {
        return signer;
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

    /** The caller's IP address. */
    public String address() {
        return CallerAddress.ofClient(call.request());
    }

    /** Tells the engine whether the caller is still waiting. */
    public Caller connection() {
        return call.request();
    }

    /** Records the call's queue, for traces and the test tools. */
    public void recordQueue(QueueKey queue) {
        call.notes().recordDestination(queue.name());
        call.notes().recordQueue(queue.name(), queue.account());
        call.notes().recordQueueRegion(queue.region());
    }

    /** Collects the per-message outcomes of a batch or a receive. */
    public CallEntries entries() {
        return call.notes().entries();
    }

    /** See {@link ApiCall#ifUndelivered}. */
    public void ifUndelivered(long bytes, MessageRelease release) {
        call.ifUndelivered(bytes, release);
    }

    @Override
    public Map<String, String> requestConditionKeys() {
        Map<String, String> keys = new HashMap<>();
        keys.put("aws:securetransport", Boolean.toString(endpoint().startsWith("https:")));
        keys.put("aws:sourceip", address());
        keys.computeIfAbsent("aws:referer", _ -> call.request().header("Referer"));
        keys.computeIfAbsent("aws:useragent", _ -> call.request().header("User-Agent"));
        return keys;
    }
}
