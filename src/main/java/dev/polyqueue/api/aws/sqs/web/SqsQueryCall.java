package dev.polyqueue.api.aws.sqs.web;

import dev.polyqueue.api.aws.AwsActionHandlerMapping;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.protocol.Protocol;
import dev.polyqueue.api.aws.protocol.QueryJsonProtocol;
import dev.polyqueue.api.aws.protocol.QueryProtocol;
import dev.polyqueue.api.aws.sqs.queue.QueuePath;
import dev.polyqueue.api.aws.web.ProtocolSignals;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.ApiResponse;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A request in the query protocol, with a form or a query string (contract sections 1.5 to 1.8). */
final class SqsQueryCall extends SqsCall {

    private static final Set<String> METHODS = Set.of("GET", "HEAD", "POST");

    /** Paths of other parts of the server. Any other path may name an SQS queue without its account. */
    private static final Pattern OTHER_PATHS =
            Pattern.compile("/+(actuator|_localstack|_floci|_ministack|queues|topics)(/.*)?");

    private static final Protocol QUERY_JSON = new QueryJsonProtocol(false);
    private static final byte[] UNKNOWN = "<UnknownOperationException/>".getBytes(StandardCharsets.US_ASCII);

    private final boolean onQueueUrl;

    private SqsQueryCall(ApiRequest request, AwsSettings settings, @Nullable QueuePath queue) {
        super(
                request,
                ProtocolSignals.acceptsJson(request) ? QUERY_JSON : XML,
                settings,
                queue == null ? null : request.path());
        this.onQueueUrl = hasAccount(queue);
    }

    static @Nullable SqsCall detect(ApiRequest request, AwsSettings settings) {
        QueuePath queue = QueuePath.below(settings.pathPrefix(), request.path());
        if (queue != null
                && !hasAccount(queue)
                && OTHER_PATHS.matcher(request.path()).matches()) {
            return null;
        }
        if (request.method().equals("OPTIONS")) {
            return new SqsPreflightCall(request, settings);
        }
        return METHODS.contains(request.method()) && isSqs(request, queue)
                ? new SqsQueryCall(request, settings, queue)
                : null;
    }

    /**
     * Whether the request is for SQS. The root path is also a web page, and a path without an account can be anything,
     * so these need an action. A presigned URL counts too: SDKs that use the JSON protocol presign without the action,
     * and must get SQS's error.
     */
    private static boolean isSqs(ApiRequest request, @Nullable QueuePath queue) {
        String query = request.query();
        return hasAccount(queue)
                || ProtocolSignals.hasAction(query)
                || query != null && query.contains("X-Amz-Signature=")
                || (queue == null ? request.method().equals("POST") : ProtocolSignals.namesAction(request));
    }

    private static boolean hasAccount(@Nullable QueuePath path) {
        return path != null && path.account() != null;
    }

    @Override
    protected String route() {
        admit();
        if (requestedAction().isEmpty()) {
            throw new MissingActionException();
        }
        return AwsActionHandlerMapping.routeOf(requestedAction(), onQueueUrl);
    }

    @Override
    protected RuntimeException noSuchOperation() {
        return AwsError.UNKNOWN_OPERATION.exception(requestedAction());
    }

    @Override
    protected void render(@Nullable Object body, ApiResponse response) {
        if (body instanceof UnknownOperationResponse) {
            addCorsHeaders(response);
            addRequestId(response);
            response.contentType(QueryProtocol.CONTENT_TYPE).body(UNKNOWN);
        } else {
            super.render(body, response);
        }
    }
}
