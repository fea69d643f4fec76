package dev.polyqueue.api.aws;

import dev.polyqueue.api.aws.auth.Credential;
import dev.polyqueue.api.aws.auth.Signer;
import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.protocol.ErrorResponse;
import dev.polyqueue.api.aws.protocol.JsonProtocol;
import dev.polyqueue.api.aws.protocol.Protocol;
import dev.polyqueue.api.aws.protocol.QueryParameters;
import dev.polyqueue.api.aws.web.Cors;
import dev.polyqueue.api.aws.web.ProtocolSignals;
import dev.polyqueue.api.aws.web.RequestBodies;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiCall;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.ApiResponse;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;

/** A request to an AWS service. Results and errors are written in the protocol of the request. */
public abstract class AwsCall extends ApiCall {

    private static final byte[] NO_FORM = {};

    private final Protocol protocol;
    private final AwsSettings settings;
    private final Cors cors;
    private @Nullable QueryParameters query;
    private @Nullable Signer signer;
    private boolean open;

    protected AwsCall(Api api, ApiRequest request, Protocol protocol, AwsSettings settings) {
        super(api, request);
        this.protocol = protocol;
        this.settings = settings;
        this.cors = new Cors(settings.corsOrigins());
    }

    /** Refuses a request from a web page whose origin is not allowed, or whose body was too long to be read. */
    protected final void admit() {
        if (!cors.admits(request()) && !(request().isOpenedByUser() && onlyReads())) {
            throw Cors.refusal(request());
        }
        RequestBodies.checkLength(request());
    }

    /** Whether the action is known to be read-only. */
    protected boolean onlyReads() {
        return requestedAction().startsWith("List") || requestedAction().startsWith("Get");
    }

    /** Whether the body is a form with parameters. */
    protected boolean hasForm() {
        return !isJsonProtocol() && ProtocolSignals.isForm(request());
    }

    /** The parameters of the query string and of the form body, if any. They are parsed only once. */
    protected final QueryParameters query() {
        if (query == null) {
            query = QueryParameters.of(request().query(), hasForm() ? RequestBodies.decoded(request()) : NO_FORM);
        }
        return query;
    }

    /** The value of a parameter; null if it is absent or the request has not been parsed. Does not throw. */
    protected final @Nullable String parsedParameter(String name) {
        return query == null ? null : query.value(name);
    }

    /** The action that a request in the query protocol names; empty if none. */
    protected final String requestedAction() {
        return Objects.requireNonNullElse(query().value(ProtocolSignals.ACTION), "");
    }

    /** Records the signer once the signature is verified. */
    public final void signedBy(Signer verified) {
        signer = verified;
    }

    /** Records that the server has no keys, so any signature is accepted unverified. */
    public final void acceptAnySignature() {
        open = true;
    }

    /**
     * Identifies the caller. Without a verified signature, the account and region are those that the request claims
     * (SQS contract section 1.9).
     */
    public final AwsCaller caller() {
        Credential credential = signer != null
                ? new Credential(signer.key().id(), signer.region())
                : Credential.in(request().header("Authorization"), query);
        String account = signer != null ? signer.key().account() : unsignedAccount(credential);
        String region = settings.oneRegion() ? settings.region() : credential.region();
        if (region == null) {
            region = Objects.requireNonNullElse(unsignedRegion(), settings.region());
        }
        return new AwsCaller(
                this,
                signer,
                account != null ? account : settings.accountOf(credential.keyId()),
                region,
                credential.region() != null,
                signer != null || open && !credential.keyId().isEmpty());
    }

    /**
     * The caller of an action. Its region becomes a part of names, URLs and commands, so it must be a host name label.
     */
    public final AwsCaller validCaller() {
        AwsCaller caller = caller();
        if (!AwsSettings.isRegion(caller.region())) {
            throw AwsError.INVALID_SIGNATURE.exception(
                    "Credential should be scoped to a valid region, not '" + caller.region() + "'.");
        }
        return caller;
    }

    private @Nullable String unsignedAccount(Credential credential) {
        return credential.keyId().isEmpty() ? unsignedAccount() : null;
    }

    /** The account of a request without a signature; null for the default. */
    protected @Nullable String unsignedAccount() {
        return null;
    }

    /** The region of a request whose signature names none; null for the default. */
    protected abstract @Nullable String unsignedRegion();

    /** The path of the resource to whose URL the request was sent; null if it was sent to the endpoint itself. */
    protected @Nullable String resourcePath() {
        return null;
    }

    @Override
    public final String account() {
        return caller().account();
    }

    /** A queue URL can name a different region from the caller's. */
    @Override
    public final String region() {
        return Objects.requireNonNullElseGet(notes().queueRegion(), () -> caller().region());
    }

    /** The URL at which the client reached this server, without a trailing slash. */
    final String endpoint() {
        return settings.urlOf(request());
    }

    protected final void addCorsHeaders(ApiResponse response) {
        cors.responseHeaders(request().header(HttpHeaders.ORIGIN)).forEach(response::header);
    }

    /** The action that policies and responses name. By default, the one that the handler mapping has chosen. */
    protected String awsAction() {
        return Objects.requireNonNull(action());
    }

    /** Whether the request uses the JSON protocol, and not the query protocol. */
    public final boolean isJsonProtocol() {
        return protocol instanceof JsonProtocol;
    }

    @Override
    protected void render(@Nullable Object body, ApiResponse response) {
        addCorsHeaders(response);
        String requestId = addRequestId(response);
        response.contentType(protocol.contentType());
        if (body instanceof ErrorResponse error) {
            if (isJsonProtocol()) {
                response.header("x-amzn-query-error", JsonProtocol.queryError(error));
            }
            response.body(protocol.error(error, requestId));
        } else {
            response.body(protocol.result(awsAction(), body, requestId));
        }
    }

    /**
     * Adds a random UUID as the request ID, and returns it. The ID need not be unpredictable, so this avoids the cost
     * of {@code SecureRandom}.
     */
    protected static String addRequestId(ApiResponse response) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        long highBits = random.nextLong() & ~0xF000L | 0x4000L;
        long lowBits = random.nextLong() >>> 2 | Long.MIN_VALUE;
        String id = new UUID(highBits, lowBits).toString();
        response.header("x-amzn-RequestId", id);
        return id;
    }
}
