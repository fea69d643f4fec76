package dev.polyqueue.api.aws.sqs.web;

import dev.polyqueue.api.aws.AwsCall;
import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.auth.Credential;
import dev.polyqueue.api.aws.auth.Signer;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.protocol.JsonProtocol;
import dev.polyqueue.api.aws.protocol.Protocol;
import dev.polyqueue.api.aws.protocol.QueryParameters;
import dev.polyqueue.api.aws.protocol.QueryProtocol;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.api.aws.sqs.SqsSettings;
import dev.polyqueue.api.aws.sqs.queue.QueuePath;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.platform.web.ApiRequest;
import dev.polyqueue.platform.web.ApiResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;

/** A request to SQS. Each way of calling it has a subclass. */
abstract sealed class SqsCall extends AwsCall
        permits SqsJsonCall, SqsQueryCall, SqsPeekCall, SqsPreflightCall, OtherServiceCall {

    static final Protocol JSON = new JsonProtocol();
    static final Protocol XML = new QueryProtocol("http://queue.amazonaws.com/doc/2012-11-05/");

    private static final byte[] NO_FORM = {};

    private final SqsSettings settings;
    private final Cors cors;
    private final @Nullable String queuePath;

    private @Nullable QueryParameters query;
    private @Nullable Signer signer;

    /** @param queuePath the path of the queue that the request was sent to, or null */
    SqsCall(ApiRequest request, Protocol protocol, SqsSettings settings, @Nullable String queuePath) {
        super(Dialect.SQS, request, protocol);
        this.settings = settings;
        this.cors = new Cors(settings.corsOrigins());
        this.queuePath = queuePath;
    }

    /** Refuses requests from web pages that are not allowed, and those whose body the server has not read. */
    final void admit() {
        if (!cors.admits(request())) {
            throw Cors.refusal(request());
        }
        RequestBodies.checkLength(request());
    }

    /** The parameters in the query string and, if there is one, in the form. They are parsed only once. */
    final QueryParameters query() {
        if (query == null) {
            boolean hasForm = !isJsonProtocol() && ProtocolSignals.isForm(request());
            QueryParameters parsed =
                    QueryParameters.of(request().query(), hasForm ? RequestBodies.decoded(request()) : NO_FORM);
            if (!request().tryReserve(parsed.treeBytes())) {
                throw SqsError.REQUEST_THROTTLED.exception();
            }
            query = parsed;
        }
        return query;
    }

    /**
     * The parameters of the request as a record.
     *
     * @throws AwsException if they cannot be parsed, or a value has the wrong type
     */
    final <T> T bind(Class<T> type) {
        return isJsonProtocol() ? JsonProtocol.bind(RequestBodies.decoded(request()), type) : query().bind(type);
    }

    final void signedBy(Signer verified) {
        signer = verified;
    }

    /** Without a verified signature, account and region are those that the request claims (contract section 1.9). */
    final AwsCaller caller() {
        Credential credential = signer != null
                ? new Credential(signer.key().id(), signer.region())
                : Credential.in(request().header("Authorization"), query);
        String account = signer != null && signer.key().account() != null
                ? signer.key().account()
                : settings.accountOf(credential.keyId());
        return new AwsCaller(this, signer, account, region(credential), credential.region() != null, queuePath);
    }

    private String region(Credential credential) {
        String region = settings.oneRegion() ? settings.region() : credential.region();
        QueuePath queue = region == null && queuePath != null ? QueuePath.of(queuePath) : null;
        if (queue != null) {
            region = queue.region();
        }
        String host = request().header("Host");
        if (region == null && host != null) {
            region = QueuePath.regionOfHost(host);
        }
        return region == null ? settings.region() : region;
    }

    @Override
    public final String account() {
        return caller().account();
    }

    @Override
    protected @Nullable String findQueueName() {
        NamedQueue named = bind(NamedQueue.class);
        String url = named.queueUrl() == null || named.queueUrl().isEmpty() ? queuePath : named.queueUrl();
        QueuePath path = url == null ? null : QueuePath.of(url);
        return named.queueName() != null || path == null ? named.queueName() : path.name();
    }

    @Override
    protected final String endpoint() {
        return settings.urlOf(request());
    }

    @Override
    protected void render(@Nullable Object body, ApiResponse response) {
        addCorsHeaders(response);
        super.render(body, response);
    }

    final void addCorsHeaders(ApiResponse response) {
        cors.responseHeaders(request().header(HttpHeaders.ORIGIN)).forEach(response::header);
    }
}
