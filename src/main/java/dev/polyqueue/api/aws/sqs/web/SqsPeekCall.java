package dev.polyqueue.api.aws.sqs.web;

import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.protocol.Protocol;
import dev.polyqueue.api.aws.protocol.QueryJsonProtocol;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.api.aws.sqs.queue.QueuePath;
import dev.polyqueue.api.aws.web.Cors;
import dev.polyqueue.api.aws.web.ProtocolSignals;
import dev.polyqueue.platform.http.ApiRequest;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.web.server.MethodNotAllowedException;

/**
 * A request to LocalStack's developer endpoint. The response is XML by default, JSON if the client accepts it, and in
 * the JSON protocol for SDKs that use this address as their endpoint.
 */
final class SqsPeekCall extends SqsCall {

    private static final String ACTION = "ReceiveMessage";
    private static final Protocol ELEMENTS_AS_JSON = new QueryJsonProtocol(true);

    /**
     * The rest of the path, rewritten as {@code /queue/<region>/<account>/<name>}; null if nothing follows the
     * endpoint.
     */
    private final @Nullable String queuePath;

    private SqsPeekCall(ApiRequest request, AwsSettings settings, @Nullable String queuePath) {
        super(request, protocolOf(request), settings, queuePath);
        this.queuePath = queuePath;
    }

    static @Nullable SqsCall detect(ApiRequest request, AwsSettings settings) {
        if (!request.path().startsWith(QueuePath.PEEK_ENDPOINT)) {
            return null;
        }
        String rest = request.path().substring(QueuePath.PEEK_ENDPOINT.length());
        if (!rest.isEmpty() && !rest.startsWith("/")) {
            return null;
        }
        return request.method().equals("OPTIONS")
                ? new SqsPreflightCall(request, settings)
                : new SqsPeekCall(request, settings, rest.length() <= 1 ? null : "/queue" + rest);
    }

    private static Protocol protocolOf(ApiRequest request) {
        if (ProtocolSignals.isJson(request)) {
            return JSON;
        }
        return ProtocolSignals.acceptsJson(request) ? ELEMENTS_AS_JSON : XML;
    }

    @Override
    protected boolean onlyReads() {
        return true;
    }

    @Override
    protected String route() {
        admit();
        String action = isJsonProtocol() ? ProtocolSignals.target(request()) : query().value(ProtocolSignals.ACTION);
        if (action != null && !action.isEmpty() && !action.equals(ACTION)) {
            throw AwsError.UNKNOWN_OPERATION.exception(action);
        }
        if (queuePath != null) {
            QueuePath queue = QueuePath.of(queuePath);
            if (queue == null || queue.region() == null) {
                throw SqsError.QUEUE_DOES_NOT_EXIST.exception();
            }
        }
        return QueuePath.PEEK_ENDPOINT;
    }

    @Override
    protected Map<String, String> parameters() {
        return query().scalars();
    }

    @Override
    protected String awsAction() {
        return ACTION;
    }

    @Override
    protected RuntimeException noSuchOperation() {
        return new MethodNotAllowedException(request().method(), Cors.METHODS);
    }
}
