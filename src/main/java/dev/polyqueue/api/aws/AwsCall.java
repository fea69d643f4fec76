package dev.polyqueue.api.aws;

import dev.polyqueue.api.aws.protocol.ErrorResponse;
import dev.polyqueue.api.aws.protocol.JsonProtocol;
import dev.polyqueue.api.aws.protocol.Protocol;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.platform.web.ApiCall;
import dev.polyqueue.platform.web.ApiRequest;
import dev.polyqueue.platform.web.ApiResponse;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** A request to a service of AWS. Results and errors are written in the protocol of the request. */
public abstract class AwsCall extends ApiCall {

    private final Protocol protocol;

    protected AwsCall(Dialect dialect, ApiRequest request, Protocol protocol) {
        super(dialect, request);
        this.protocol = protocol;
    }

    /** The URL at which the client has reached this server, without a slash at its end. */
    protected abstract String endpoint();

    /** The action that policies and responses name. By default, the one that the handler mapping has chosen. */
    protected String awsAction() {
        return Objects.requireNonNull(action());
    }

    /** Whether the request uses the JSON protocol, and not the query protocol. */
    public final boolean isJsonProtocol() {
        return protocol instanceof JsonProtocol;
    }

    @Override
    protected void render(@Nullable Object body, ApiResponse response) {
        String requestId = addRequestId(response);
        response.contentType(protocol.contentType());
        if (body instanceof ErrorResponse error) {
            if (isJsonProtocol()) {
                response.header("x-amzn-query-error", JsonProtocol.queryError(error));
            }
            response.body(protocol.error(error, requestId));
        } else {
            response.body(protocol.result(awsAction(), body, requestId));
        }
    }

    /** Gives the response a random UUID, and returns it. It need not be unpredictable, which saves the cost of secure randomness. */
    protected static String addRequestId(ApiResponse response) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        long highBits = random.nextLong() & ~0xF000L | 0x4000L;
        long lowBits = random.nextLong() >>> 2 | Long.MIN_VALUE;
        String id = new UUID(highBits, lowBits).toString();
        response.header("x-amzn-RequestId", id);
        return id;
    }
}
