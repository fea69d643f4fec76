package dev.polyqueue.junit;

import com.amazonaws.services.lambda.runtime.ClientContext;
import com.amazonaws.services.lambda.runtime.CognitoIdentity;
import com.amazonaws.services.lambda.runtime.Context;
import com.amazonaws.services.lambda.runtime.LambdaLogger;
import com.amazonaws.services.lambda.runtime.LambdaRuntime;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The context of one invocation. */
final class LambdaContext implements Context {

    private static final int MEMORY_MB = 512;

    private final TriggerListener.Function function;
    private final String requestId = UUID.randomUUID().toString();
    private final long startNanos = System.nanoTime();

    private LambdaContext(TriggerListener.Function function) {
        this.function = function;
    }

    /** Returns the interface, so that the JVM can verify the caller without loading AWS's classes. */
    static Context start(TriggerListener.Function function) {
        return new LambdaContext(function);
    }

    @Override
    public String getAwsRequestId() {
        return requestId;
    }

    @Override
    public String getLogGroupName() {
        return "/aws/lambda/" + function.name();
    }

    @Override
    public String getLogStreamName() {
        return "[" + getFunctionVersion() + "]" + requestId;
    }

    @Override
    public String getFunctionName() {
        return function.name();
    }

    @Override
    public String getFunctionVersion() {
        return "$LATEST";
    }

    @Override
    public String getInvokedFunctionArn() {
        return function.arn();
    }

    @Override
    public @Nullable CognitoIdentity getIdentity() {
        return null;
    }

    @Override
    public @Nullable ClientContext getClientContext() {
        return null;
    }

    @Override
    public int getRemainingTimeInMillis() {
        return (int) Math.max(
                0, function.timeout().minusNanos(System.nanoTime() - startNanos).toMillis());
    }

    @Override
    public int getMemoryLimitInMB() {
        return MEMORY_MB;
    }

    /** Writes to standard output. */
    @Override
    public LambdaLogger getLogger() {
        return LambdaRuntime.getLogger();
    }
}
