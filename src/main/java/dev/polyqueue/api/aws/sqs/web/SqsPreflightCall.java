package dev.polyqueue.api.aws.sqs.web;

import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.ApiResponse;
import org.jspecify.annotations.Nullable;

/** An OPTIONS request, such as a browser's CORS preflight, for the {@link SqsPreflightController}. */
final class SqsPreflightCall extends SqsCall {

    SqsPreflightCall(ApiRequest request, AwsSettings settings) {
        super(request, XML, settings, null);
    }

    @Override
    public boolean isPreflight() {
        return true;
    }

    @Override
    protected String route() {
        return "/";
    }

    @Override
    protected RuntimeException noSuchOperation() {
        return new IllegalStateException("No controller method handles preflights");
    }

    @Override
    protected @Nullable String findQueueName() {
        return null;
    }

    @Override
    protected void render(@Nullable Object body, ApiResponse response) {
        if (body == null) {
            addCorsHeaders(response);
        } else {
            super.render(body, response);
        }
    }
}
