package dev.polyqueue.api.aws.sqs.web;

import dev.polyqueue.api.aws.AwsCall;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.protocol.JsonProtocol;
import dev.polyqueue.api.aws.protocol.Protocol;
import dev.polyqueue.api.aws.protocol.QueryProtocol;
import dev.polyqueue.api.aws.protocol.QueryStyle;
import dev.polyqueue.api.aws.sqs.queue.QueuePath;
import dev.polyqueue.api.aws.web.RequestBodies;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.JsonBody;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A request to SQS. Each protocol or endpoint has a subclass. */
abstract sealed class SqsCall extends AwsCall
        permits SqsJsonCall, SqsQueryCall, SqsPeekCall, SqsPreflightCall, OtherServiceCall {

    static final Protocol JSON = new JsonProtocol();
    static final Protocol XML = new QueryProtocol("http://queue.amazonaws.com/doc/2012-11-05/", QueryStyle.FLATTENED);

    private final @Nullable String queuePath;

    /** @param queuePath the path of the queue that the request was sent to, or null */
    SqsCall(ApiRequest request, Protocol protocol, AwsSettings settings, @Nullable String queuePath) {
        super(Api.SQS, request, protocol, settings);
        this.queuePath = queuePath;
    }

    /**
     * The parameters of the request as a record.
     *
     * @throws AwsException if they cannot be parsed, or a value has the wrong type
     */
    final <T> T bind(Class<T> type) {
        return isJsonProtocol()
                ? JsonProtocol.bind(RequestBodies.decoded(request()), type)
                : query().bind(type, QueryStyle.FLATTENED);
    }

    /** Builds no tree, because the journal also asks for the queues of refused calls. */
    final NamedQueue namedQueue() {
        Map<String, String> values = isJsonProtocol()
                ? JsonBody.scalars(RequestBodies.decoded(request()), Set.of("QueueName", "QueueUrl", "SourceArn"))
                : query().scalars();
        return new NamedQueue(values.get("QueueName"), values.get("QueueUrl"), values.get("SourceArn"));
    }

    @Override
    protected final @Nullable String unsignedRegion() {
        QueuePath queue = queuePath == null ? null : QueuePath.of(queuePath);
        String host = request().header("Host");
        if (queue != null && queue.region() != null) {
            return queue.region();
        }
        return host == null ? null : QueuePath.regionOfHost(host);
    }

    @Override
    protected final @Nullable String resourcePath() {
        return queuePath;
    }

    @Override
    protected @Nullable String findQueueName() {
        NamedQueue named = namedQueue();
        String url = named.queueUrl() == null || named.queueUrl().isEmpty() ? queuePath : named.queueUrl();
        QueuePath path = url == null ? null : QueuePath.of(url);
        return named.queueName() != null || path == null ? named.queueName() : path.name();
    }
}
