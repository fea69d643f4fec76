package dev.polyqueue.admin.testtools.fault;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.admin.testtools.Durations;
import dev.polyqueue.admin.testtools.KnownNames;
import dev.polyqueue.admin.testtools.Redaction;
import dev.polyqueue.admin.testtools.fault.Fault.Effect;
import dev.polyqueue.api.ActionCatalog;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.http.InvalidRequestException;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A fault as a test describes it in JSON. Every field is optional, but the fault must have an effect.
 *
 * @param action the action to hit, including its batch version
 * @param queue hit only requests for this queue, specified as in {@code findEvents}
 * @param consumerGroup hit only requests for this OCI consumer group
 * @param topic hit only requests for the topic with this name, such as {@code Publish} requests. The resulting pushes
 *     are not affected
 * @param error the error code that requests fail with, or {@code true} for an error that the API's SDKs do not retry
 * @param entries fails only this many entries at the start of a batch, and processes the others. A request for a
 *     single message counts as a batch of one
 * @param delay how long requests are delayed, or messages are held back
 * @param drop when to close the connection: {@code before} or {@code after-commit}
 * @param duplicate whether received messages are delivered again
 * @param reorder whether messages are delivered out of order
 * @param times how many requests to hit
 * @param probability the chance that a request is hit, up to 1
 * @param seed determines which requests are hit: the same seed always hits the same ones
 * @param expiresIn how long the fault stays active in real time, unless a reset ends it earlier; {@code 10m} by default
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FaultRequest(
        @Nullable String action,

        @Size(max = Redaction.MAX_NAME_LENGTH, message = Redaction.NAME_TOO_LONG) @Nullable
        String queue,

        @Size(max = Redaction.MAX_NAME_LENGTH, message = Redaction.NAME_TOO_LONG) @Nullable
        String consumerGroup,

        @Size(max = Redaction.MAX_NAME_LENGTH, message = Redaction.NAME_TOO_LONG) @Nullable
        String topic,

        @Schema(types = {"string", "boolean"}) @Nullable Object error,

        @Min(value = 1, message = "must be at least 1") @Nullable
        Integer entries,

        @Nullable String delay,
        @Nullable Drop drop,
        @Nullable Boolean duplicate,
        @Nullable Boolean reorder,

        @Min(value = 1, message = "must be at least 1") @Nullable
        Integer times,

        @DecimalMin(value = "0", inclusive = false, message = "must be greater than 0")
        @DecimalMax(value = "1", message = "must be at most 1")
        @Nullable
        Double probability,

        @Nullable Long seed,
        @Nullable String expiresIn) {

    /** When the connection is dropped: before the request has any effect, or after it is committed. */
    public enum Drop {
        @JsonProperty("before")
        BEFORE,
        @JsonProperty("after-commit")
        AFTER_COMMIT
    }

    static final Duration MAX_DELAY = Duration.ofMinutes(10);

    private static final String DEFAULT_DURATION = "10m";
    private static final Duration MAX_DURATION = Duration.ofHours(1);
    /** Only the names of FIFO queues can end like this. */
    private static final String FIFO_SUFFIX = ".fifo";

    /** Fills in the defaults, so that responses show them. */
    public FaultRequest {
        error = Boolean.FALSE.equals(error) ? null : "true".equals(error) ? Boolean.TRUE : error;
        times = times == null && probability == null ? Integer.valueOf(1) : times;
        expiresIn = expiresIn == null ? DEFAULT_DURATION : expiresIn;
    }

    /** Returns a copy with other names for the queue, consumer group and topic. */
    public FaultRequest withTarget(@Nullable String newQueue, @Nullable String newGroup, @Nullable String newTopic) {
        return new FaultRequest(
                action,
                newQueue,
                newGroup,
                newTopic,
                error,
                entries,
                delay,
                drop,
                duplicate,
                reorder,
                times,
                probability,
                seed,
                expiresIn);
    }

    /** The error code; null if the fault has no error, or leaves the choice to each API. */
    @Nullable
    String errorCode() {
        return error instanceof String code ? code : null;
    }

    /**
     * Validates this request and creates its fault.
     *
     * @param addedAfter the number of the latest request or event
     * @throws InvalidRequestException if a value is invalid or the fields contradict each other
     */
    public Fault toFault(Set<String> accounts, ApiRegistry apis, long addedAfter) {
        Effect effect = effect();
        checkCount();
        checkError();
        checkTarget(effect);
        Duration wait = delay == null ? Duration.ZERO : duration("delay", delay, MAX_DELAY);
        return new Fault(
                this,
                accounts,
                apis(effect, apis.catalogs()),
                effect,
                wait,
                duration("expiresIn", Objects.requireNonNull(expiresIn), MAX_DURATION),
                addedAfter);
    }

    private Effect effect() {
        List<Effect> effects = new ArrayList<>();
        if (error != null) {
            effects.add(Effect.ERROR);
        }
        if (drop != null) {
            effects.add(drop == Drop.BEFORE ? Effect.DROP_BEFORE : Effect.DROP_AFTER_COMMIT);
        }
        if (Boolean.TRUE.equals(duplicate)) {
            effects.add(Effect.DUPLICATE);
        }
        if (Boolean.TRUE.equals(reorder)) {
            effects.add(Effect.REORDER);
        }
        if (effects.isEmpty() && delay != null) {
            effects.add(Effect.DELAY);
        }
        if (effects.size() != 1) {
            throw new InvalidRequestException(
                    "Specify what the fault does: exactly one of error, drop, duplicate and reorder"
                            + " (with an optional delay), or just a delay");
        }
        return effects.getFirst();
    }

    private void checkTarget(Effect effect) {
        if (effect.isForMessages() && topic != null) {
            throw new InvalidRequestException(
                    "duplicate and reorder apply to receives. Specify a subscribed queue instead of the topic");
        }
        if (effect.isForMessages() && queue != null && queue.endsWith(FIFO_SUFFIX)) {
            throw onFifoQueue(queue);
        }
    }

    /** The refusal of a duplicate or reorder fault on a FIFO queue. */
    public static InvalidRequestException onFifoQueue(String queue) {
        return new InvalidRequestException(
                queue + " is a FIFO queue, which never reorders or duplicates messages. Specify a different queue");
    }

    private void checkError() {
        if (error != null && errorCode() == null && !Boolean.TRUE.equals(error)) {
            throw new InvalidRequestException("error must be true or an error code, not " + error);
        }
        if (entries != null && error == null) {
            throw new InvalidRequestException("entries requires an error for those entries to fail with");
        }
    }

    private void checkCount() {
        if (times != null && probability != null) {
            throw new InvalidRequestException("Use either times or probability, not both");
        }
        if ((probability == null) != (seed == null)) {
            throw new InvalidRequestException(
                    "probability and seed must be used together. The seed can be any number, and the"
                            + " same seed always hits the same requests");
        }
    }

    private static Duration duration(String name, String text, Duration max) {
        Duration duration = Durations.parse(name, text);
        if (duration.isNegative() || duration.toMillis() == 0 || duration.compareTo(max) > 0) {
            throw new InvalidRequestException(
                    "\"" + name + "\" must be from 1ms to " + max.toMinutes() + "m, not " + text);
        }
        return duration;
    }

    /** The APIs that have the action, the kind of target and the error. */
    private Map<Api, ActionCatalog> apis(Effect effect, List<ActionCatalog> all) {
        List<ActionCatalog> found = all;
        if (action != null) {
            String otherwise = effect.isForMessages()
                    ? "There is no receive action named "
                    : entries != null
                            ? "There is no batch action with per-entry failures named "
                            : "There is no action named ";
            found = KnownNames.apisWith(
                    action, otherwise + action, api -> actions(api, effect, entries != null), found);
            if (consumerGroup != null) {
                KnownNames.checkAddressesGroup(action, found);
            }
        }
        found = found.stream().filter(api -> canHitTarget(api, effect)).toList();
        if (found.isEmpty()) {
            throw new InvalidRequestException("This fault could never hit a request, because "
                    + (action == null ? "no such request names" : action + " does not name")
                    + (topic == null ? " a queue" : " a topic") + ". Specify another action or target");
        }
        String code = errorCode();
        if (code != null) {
            String what = (action == null ? "There is" : action + " has") + " no error named " + code;
            found = KnownNames.apisWith(code, what, ActionCatalog::errors, found);
        }
        return found.stream().collect(Collectors.toUnmodifiableMap(ActionCatalog::api, api -> api));
    }

    private boolean canHitTarget(ActionCatalog api, Effect effect) {
        return actions(api, effect, entries != null).stream()
                .filter(each -> action == null || action.equals(each))
                .anyMatch(each -> (queue == null || api.namesQueue(each))
                        && (topic == null || api.namesTopic(each))
                        && (consumerGroup == null || !api.consumerGroupActions().isEmpty()));
    }

    /** The actions of an API that a kind of fault can hit. */
    static Set<String> actions(ActionCatalog api, Effect effect, boolean forEntries) {
        if (!forEntries) {
            return effect.isForMessages() ? api.receiveActions() : api.actions();
        }
        return api.batchActions().entrySet().stream()
                .filter(forms -> api.partialActions().contains(forms.getValue()))
                .flatMap(forms -> Stream.of(forms.getKey(), forms.getValue()))
                .collect(Collectors.toSet());
    }
}
