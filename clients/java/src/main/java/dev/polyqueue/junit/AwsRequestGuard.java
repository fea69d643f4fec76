package dev.polyqueue.junit;

import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;

/**
 * Blocks the AWS SDK's requests to the real SQS, SNS and Lambda, even through a proxy or an open connection.
 *
 * <p>The SDK finds this class among its global handlers. It is not meant to be used directly.
 */
public final class AwsRequestGuard implements ExecutionInterceptor {

    /** Called by the SDK. */
    public AwsRequestGuard() {}

    @Override
    public void beforeTransmission(Context.BeforeTransmission context, ExecutionAttributes attributes) {
        QueueHosts.check(context.httpRequest().host());
    }
}
