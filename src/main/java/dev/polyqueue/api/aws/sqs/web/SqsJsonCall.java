package dev.polyqueue.api.aws.sqs.web;

import dev.polyqueue.api.aws.AwsActionHandlerMapping;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.sqs.queue.QueuePath;
import dev.polyqueue.api.aws.web.ProtocolSignals;
import dev.polyqueue.platform.http.ApiRequest;
import org.jspecify.annotations.Nullable;

/** A request in the JSON protocol, whatever its path (contract section 1.1). */
final class SqsJsonCall extends SqsCall {

    private SqsJsonCall(ApiRequest request, AwsSettings settings, @Nullable String queuePath) {
        super(request, JSON, settings, queuePath);
    }

    static @Nullable SqsJsonCall detect(ApiRequest request, AwsSettings settings) {
        String path = request.path();
        if (!request.method().equals("POST")
                || !ProtocolSignals.isJson(request)
                || path.startsWith(QueuePath.PEEK_ENDPOINT)) {
            return null;
        }
        boolean namesQueue = path.length() > 1 && QueuePath.below(settings.pathPrefix(), path) != null;
        return new SqsJsonCall(request, settings, namesQueue ? path : null);
    }

    @Override
    protected String route() {
        admit();
        return AwsActionHandlerMapping.routeOf(ProtocolSignals.target(request()), false);
    }

    @Override
    protected RuntimeException noSuchOperation() {
        return AwsError.UNKNOWN_OPERATION.exception(ProtocolSignals.target(request()));
    }
}
