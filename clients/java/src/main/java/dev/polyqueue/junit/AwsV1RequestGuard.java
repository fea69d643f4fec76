package dev.polyqueue.junit;

import com.amazonaws.handlers.HandlerBeforeAttemptContext;
import com.amazonaws.handlers.RequestHandler2;

/** Like {@link AwsRequestGuard}, for version 1 of the AWS SDK. It is not meant to be used directly. */
public final class AwsV1RequestGuard extends RequestHandler2 {

    /** Called by the SDK. */
    public AwsV1RequestGuard() {}

    @Override
    public void beforeAttempt(HandlerBeforeAttemptContext context) {
        QueueHosts.check(context.getRequest().getEndpoint().getHost());
    }
}
