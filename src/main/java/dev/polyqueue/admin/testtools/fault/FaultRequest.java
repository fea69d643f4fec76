package dev.polyqueue.admin.testtools.fault;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.testtools.Durations;
import dev.polyqueue.admin.testtools.KnownNames;
import dev.polyqueue.admin.testtools.Redaction;
import dev.polyqueue.admin.testtools.fault.Fault.Effect;
import dev.polyqueue.api.ActionCatalog;
import dev.polyqueue.api.ApiNames;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.platform.http.InvalidRequestException;
import io.swagger.v3.oas.annotations.media.Schema;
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
 * A fault as tests describe it, in JSON. Everything is optional, but something must happen.
 *
 * @param action the name of the action that it happens to. It also happens to the batch form of that action
 * @param queue the name of the queue that it happens to
 * @param topic the name of the topic that it happens to. It hits requests such as {@code Publish}, not the pushes that follow
 * @param error the code of the error with which requests fail, or {@code true} for one that the SDKs of each API do not retry
 * @param entries lets only so many entries at the beginning of a batch fail with the error. The others are done. A request
 *     for one message counts as a batch of one
 * @param delay how long requests take longer, or messages are held back
 * @param drop {@code before} or {@code after-commit}
 * @param duplicate whether received messages are delivered again
 * @param reorder whether messages are received in another order
 * @param times how many requests it happens to
 * @param probability how likely it happens to each request, up to 1
 * @param seed determines which requests are hit. The same ones are every time
 * @param expiresIn how long it applies at most, in real time, unless a reset ends it before. By default {@code 10m}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FaultRequest(
        @Nullable String action,
        @Nullable String queue,
        @Nullable String topic,
        @Schema(types = {"string", "boolean"}) @Nullable Object error,
        @Nullable Integer entries,
        @Nullable String delay,
        @Nullable String drop,
        @Nullable Boolean duplicate,
        @Nullable Boolean reorder,
        @Nullable Integer times,
        @Nullable Double probability,
        @Nullable Long seed,
        @Nullable String expiresIn) {

    static final Duration MAX_DELAY = Duration.ofMinutes(10);

    private static final String DEFAULT_DURATION = "10m";
    private static final Duration MAX_DURATION = Duration.ofHours(1);
    /** Only names of FIFO queues can have it. */
    private static final String FIFO_SUFFIX = ".fifo";

    /** Shows what applies by default as if the test had written it. */
    public FaultRequest {
        error = Boolean.FALSE.equals(error) ? null : "true".equals(error) ? Boolean.TRUE : error;
        times = times == null && probability == null ? Integer.valueOf(1) : times;
        expiresIn = expiresIn == null ? DEFAULT_DURATION : expiresIn;
    }

    /** The code of the error; null if there is no error, or if each API chooses one. */
    @Nullable
    String errorCode() {
        return error instanceof String code ? code : null;
    }

    /**
     * @param addedAfter the number of the latest request or event
     * @throws InvalidRequestException if this makes no sense
     */
    public Fault toFault(Set<String> accounts, ApiNames apis, long addedAfter) {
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
            effects.add(
                    switch (drop) {
                        case "before" -> Effect.DROP_BEFORE;
                        case "after-commit" -> Effect.DROP_AFTER_COMMIT;
                        default -> throw new InvalidRequestException("drop must be before or after-commit, not " + drop);
                    });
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
                    "Say what happens: one of error, drop, duplicate and reorder, with or without a delay,"
                            + " or only a delay");
        }
        return effects.get(0);
    }

    private void checkTarget(Effect effect) {
        if (queue != null && topic != null) {
            throw new InvalidRequestException("A request is either for a queue or for a topic");
        }
        Redaction.checkName("queue", queue);
        Redaction.checkName("topic", topic);
        if (effect.isForMessages() && topic != null) {
            throw new InvalidRequestException(
                    "duplicate and reorder happen to receives. Name a subscribed queue, not its topic");
        }
        if (effect.isForMessages() && queue != null && queue.endsWith(FIFO_SUFFIX)) {
            throw new InvalidRequestException(queue
                    + " is a FIFO queue, which keeps the order and delivers no message twice. Name another queue");
        }
    }

    private void checkError() {
        if (error != null && errorCode() == null && !Boolean.TRUE.equals(error)) {
            throw new InvalidRequestException("error must be true or the code of an error, not " + error);
        }
        if (entries != null && (error == null || entries < 1)) {
            throw new InvalidRequestException(
                    error == null
                            ? "entries needs an error, with which these entries fail"
                            : "entries must be at least 1, not " + entries);
        }
    }

    private void checkCount() {
        if (times != null && (probability != null || times < 1)) {
            throw new InvalidRequestException(
                    times < 1 ? "times must be at least 1, not " + times : "Use either times or probability, not both");
        }
        if (probability != null && !(probability > 0 && probability <= 1)) {
            throw new InvalidRequestException("probability must be above 0 and at most 1, not " + probability);
        }
        if ((probability == null) != (seed == null)) {
            throw new InvalidRequestException(
                    "probability and seed belong together. The seed is any number, and with the same one the"
                            + " same requests are hit");
        }
    }

    private static Duration duration(String name, String text, Duration max) {
        Duration duration = Durations.parse(name, text);
        if (duration.isNegative() || duration.toMillis() == 0 || duration.compareTo(max) > 0) {
            throw new InvalidRequestException(name + " must be from 1ms to " + max.toMinutes() + "m, not " + text);
        }
        return duration;
    }

    /** The APIs that have the action and the error. */
    private Map<Dialect, ActionCatalog> apis(Effect effect, List<ActionCatalog> all) {
        List<ActionCatalog> found = all;
        if (action != null) {
            String otherwise = effect.isForMessages()
                    ? "No action that receives messages is called "
                    : entries != null
                            ? "No action whose entries can fail one by one is called "
                            : "There is no action ";
            found = KnownNames.apisWith(
                    action, otherwise + action, api -> actions(api, effect, entries != null), found);
        }
        String code = errorCode();
        if (code != null) {
            String what = (action == null ? "There is" : action + " has") + " no error " + code;
            found = KnownNames.apisWith(code, what, ActionCatalog::errors, found);
        }
        return found.stream().collect(Collectors.toUnmodifiableMap(ActionCatalog::dialect, api -> api));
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
