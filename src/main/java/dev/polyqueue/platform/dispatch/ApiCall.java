package dev.polyqueue.platform.dispatch;

import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.ApiResponse;
import jakarta.servlet.ServletRequest;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.HandlerMethod;

/**
 * A request as one API reads it. {@link ApiRoutingFilter} determines API and action once and records them here. Spring
 * Security and the dispatcher both use this result, so no request can be authorized as one action and run as another.
 */
public abstract class ApiCall {

    private static final String ATTRIBUTE = ApiCall.class.getName();
    private static final int MAX_PARSED_BYTES = 64 * 1024;

    /** The controller method that the handler mapping has chosen. */
    private record Operation(HandlerMethod handler, String action, Map<String, String> pathVariables) {}

    private final Api api;
    private final ApiRequest request;
    private final long startNanos = System.nanoTime();
    private final CallNotes notes = new CallNotes();
    private final AtomicBoolean ended = new AtomicBoolean();

    private @Nullable Operation operation;
    private @Nullable Object principal;
    private volatile @Nullable ClaimedMessages claimed;

    protected ApiCall(Api api, ApiRequest request) {
        this.api = api;
        this.request = request;
    }

    /** Returns the call of a request, or null if the request is for no API. */
    public static @Nullable ApiCall find(ServletRequest request) {
        return (ApiCall) request.getAttribute(ATTRIBUTE);
    }

    /** Returns the call of a request to an {@link ApiController}. */
    public static ApiCall of(NativeWebRequest request) {
        return Objects.requireNonNull((ApiCall) request.getAttribute(ATTRIBUTE, NativeWebRequest.SCOPE_REQUEST));
    }

    final void attachTo(ServletRequest servletRequest) {
        servletRequest.setAttribute(ATTRIBUTE, this);
        request.givenUpWhen(this::hasGivenUp);
    }

    /**
     * Makes the checks that precede the choice of the operation, and throws the API's error if one fails.
     *
     * @return the path that the handler mapping matches: percent-encoded, and without a prefix
     */
    protected abstract String route();

    /**
     * The parameters for {@code @RequestParam} and for the {@code params} of a mapping. Called after {@link #route}.
     */
    protected Map<String, String> parameters() {
        return Map.of();
    }

    /** Reads the numbers in parameters and headers. Null leaves that to Spring, which accepts even {@code 0x10}. */
    protected @Nullable ToIntFunction<String> numberParser() {
        return null;
    }

    /** Called once {@link #action} is known, before Spring Security. May throw the API's error. */
    protected void routed() {}

    /**
     * The error for a request that no controller method matches. Thrown after Spring Security has accepted the caller,
     * unless {@link #routed} throws it.
     */
    protected abstract RuntimeException noSuchOperation();

    /**
     * Writes a result or an error in the API's format. Called for every response.
     *
     * @param body the result of the controller or the advice, without its {@code ResponseEntity}; null for none
     * @param response already has the status and the headers of that entity
     */
    protected abstract void render(@Nullable Object body, ApiResponse response);

    /** The account of the caller. */
    public abstract String account();

    /** The region that the request addresses; null if this API's requests cannot choose one. */
    public @Nullable String region() {
        return null;
    }

    /** Reads the queue name from the request. May query the database, and may throw the API's error. */
    protected @Nullable String findQueueName() {
        return null;
    }

    /** The queue name as its owner has chosen it, or null. Used by the test tools; may query the database. */
    public final @Nullable String queueName() {
        if (notes.queueName() == null) {
            try {
                notes.recordQueueName(findQueueName());
            } catch (RuntimeException _) {
                return null;
            }
        }
        return notes.queueName();
    }

    /** Like {@link #queueName}, but neither queries the database nor parses a long body. */
    public @Nullable String knownQueueName() {
        return request.isLongerThan(MAX_PARSED_BYTES) ? notes.queueName() : queueName();
    }

    /** Like {@link #knownQueueName}, but one consumer group's dead-letter queue is named after that group. */
    public @Nullable String shownQueueName() {
        return knownQueueName();
    }

    /**
     * The name of the consumer group that this call addresses, or null. Known after {@link #queueName} or the action.
     */
    public @Nullable String consumerGroupName() {
        return null;
    }

    /** Whether {@link #consumerGroupName} is the only group of its queue. */
    public boolean isOnPlainQueue() {
        return false;
    }

    /** The name of the topic of this call, or null. */
    public @Nullable String topicName() {
        return null;
    }

    public final CallNotes notes() {
        return notes;
    }

    /** Returns true the first time only. */
    final boolean end() {
        return !ended.getAndSet(true);
    }

    /** Whether the {@link CallListener} has been told, or is being told, that this call is over. */
    public final boolean hasEnded() {
        return ended.get();
    }

    /** Whether this is a browser's CORS preflight, which never has credentials. */
    public boolean isPreflight() {
        return false;
    }

    public final Api api() {
        return api;
    }

    public final ApiRequest request() {
        return request;
    }

    /** The name of the operation, such as {@code SendMessage}; null if no controller method matches. */
    public final @Nullable String action() {
        return operation == null ? null : operation.action();
    }

    /** The variables in the path of the matching method, decoded. */
    public final Map<String, String> pathVariables() {
        return operation == null ? Map.of() : operation.pathVariables();
    }

    final void select(HandlerMethod method, String name, Map<String, String> variables) {
        operation = new Operation(method, name, variables);
    }

    final @Nullable HandlerMethod handler() {
        return operation == null ? null : operation.handler();
    }

    /** The key whose signature Spring Security has verified; null if the API is open. */
    public final @Nullable Object principal() {
        return principal;
    }

    /**
     * Records the verified key. Unlike Spring Security's context, the call is still available when another thread
     * completes the result.
     */
    public final void authenticated(Object key) {
        principal = key;
    }

    /**
     * Registers the claimed messages in the result. Must be called before the result is complete.
     *
     * @param bytes the approximate size of the rendered result, which counts against the memory budget until it is
     *     rendered
     */
    public final void ifUndelivered(long bytes, MessageRelease release) {
        claimed = new ClaimedMessages(request.exchange(), notes(), bytes, release);
    }

    /** See {@link dev.polyqueue.engine.message.Caller#hasGivenUp}. */
    public final boolean hasGivenUp() {
        return elapsedNanos() > ApiResponder.MAX_HALF_CLOSED_NANOS && notes.faultId() == null && !request.isConnected();
    }

    final boolean holdsMessages() {
        return claimed != null;
    }

    final void settle(ClaimedMessages.Outcome outcome) {
        ClaimedMessages messages = claimed;
        if (messages != null) {
            messages.settle(outcome);
        }
    }

    /** The time since the request was read. */
    public final long elapsedNanos() {
        return System.nanoTime() - startNanos;
    }
}
