package dev.polyqueue.api.aws.sqs.web;

import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.protocol.ErrorFormat;
import dev.polyqueue.api.aws.protocol.ErrorResponse;
import dev.polyqueue.api.aws.web.ServiceSignals;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.ApiResponse;
import org.jspecify.annotations.Nullable;

/**
 * A request for an AWS service that this server does not have. It is refused before an action is chosen, because other
 * services have actions with the same names as SQS. Metrics and the journal count it as a refused SQS request.
 */
final class OtherServiceCall extends SqsCall {

    private final String service;

    private OtherServiceCall(ApiRequest request, AwsSettings settings, String service) {
        super(request, XML, settings, null);
        this.service = service;
    }

    static @Nullable OtherServiceCall detect(ApiRequest request, AwsSettings settings) {
        String service = ServiceSignals.otherService(request);
        return service == null ? null : new OtherServiceCall(request, settings, service);
    }

    @Override
    protected String route() {
        throw noSuchOperation();
    }

    @Override
    protected RuntimeException noSuchOperation() {
        return service.equals(ServiceSignals.LAMBDA)
                ? AwsError.LAMBDA_OPERATION_NOT_SUPPORTED.exception()
                : AwsError.SERVICE_NOT_SUPPORTED.exception(service);
    }

    @Override
    protected @Nullable String findQueueName() {
        return null;
    }

    @Override
    protected void render(@Nullable Object body, ApiResponse response) {
        addCorsHeaders(response);
        String requestId = addRequestId(response);
        if (body instanceof ErrorResponse error) {
            ErrorFormat.of(service, request()).write(error, requestId, response);
        }
    }
}
