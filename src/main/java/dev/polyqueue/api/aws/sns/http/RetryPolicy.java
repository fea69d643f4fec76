package dev.polyqueue.api.aws.sns.http;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The retry schedule for failed deliveries to an HTTP endpoint (contract section 5.6). Delays are in seconds. */
final class RetryPolicy {

    private static final String MIN_DELAY = "minDelayTarget";
    private static final String MAX_DELAY = "maxDelayTarget";
    private static final String RETRIES = "numRetries";
    private static final String MAX_DELAY_RETRIES = "numMaxDelayRetries";
    private static final String NO_DELAY_RETRIES = "numNoDelayRetries";
    private static final String MIN_DELAY_RETRIES = "numMinDelayRetries";
    private static final String BACKOFF = "backoffFunction";
    private static final String[] MEMBERS = {
        MIN_DELAY, MAX_DELAY, RETRIES, MAX_DELAY_RETRIES, NO_DELAY_RETRIES, MIN_DELAY_RETRIES, BACKOFF
    };
    private static final List<String> FUNCTIONS = List.of("linear", "arithmetic", "geometric", "exponential");
    private static final int MAX_SECONDS = 3_600;
    private static final int MAX_RETRIES = 100;

    static final RetryPolicy DEFAULT = new RetryPolicy(new PolicyObject(Map.of()));

    private final Map<String, Object> given = new LinkedHashMap<>();
    private final Map<String, Object> effective = new LinkedHashMap<>();
    private final int minDelay;
    private final int maxDelay;
    private final int retries;
    private final int maxDelayRetries;
    private final int noDelayRetries;
    private final int minDelayRetries;
    private final String function;

    private RetryPolicy(PolicyObject json) {
        minDelay = read(MIN_DELAY, json.integer(MIN_DELAY, 1, MAX_SECONDS), 20);
        maxDelay = read(MAX_DELAY, json.integer(MAX_DELAY, 1, MAX_SECONDS), 20);
        retries = read(RETRIES, json.integer(RETRIES, 0, MAX_RETRIES), 3);
        maxDelayRetries = read(MAX_DELAY_RETRIES, json.integer(MAX_DELAY_RETRIES, 0, MAX_RETRIES), 0);
        noDelayRetries = read(NO_DELAY_RETRIES, json.integer(NO_DELAY_RETRIES, 0, MAX_RETRIES), 0);
        minDelayRetries = read(MIN_DELAY_RETRIES, json.integer(MIN_DELAY_RETRIES, 0, MAX_RETRIES), 0);
        function = read(BACKOFF, json.text(BACKOFF), "linear").toLowerCase(Locale.ROOT);
    }

    private <T> T read(String name, Optional<T> value, T byDefault) {
        value.ifPresent(present -> given.put(name, present));
        effective.put(name, value.orElse(byDefault));
        return value.orElse(byDefault);
    }

    /**
     * Reads a member of a delivery policy; null if it is absent.
     *
     * @throws InvalidDeliveryPolicyException if it is not valid
     */
    static @Nullable RetryPolicy of(PolicyObject parent, String name) {
        return parent.object(name, MEMBERS)
                .map(json -> new RetryPolicy(json).checked())
                .orElse(null);
    }

    private RetryPolicy checked() {
        if (!FUNCTIONS.contains(function)) {
            throw new InvalidDeliveryPolicyException(BACKOFF + " must be one of " + String.join(", ", FUNCTIONS));
        }
        if (minDelay > maxDelay) {
            throw new InvalidDeliveryPolicyException(MAX_DELAY + " must be greater than or equal to " + MIN_DELAY);
        }
        if (backoffRetries() < 0) {
            throw new InvalidDeliveryPolicyException(RETRIES + " must be greater than or equal to the total of "
                    + MIN_DELAY_RETRIES + ", " + NO_DELAY_RETRIES + " and " + MAX_DELAY_RETRIES);
        }
        if (Math.round(IntStream.range(0, retries).mapToDouble(this::delay).sum()) > MAX_SECONDS) {
            throw new InvalidDeliveryPolicyException(
                    "the total time of all retries must not be more than " + MAX_SECONDS + " seconds");
        }
        return this;
    }

    /** See {@link DeliveryPolicy#pauseMillis}. */
    OptionalLong pauseMillis(int failures) {
        return failures > retries ? OptionalLong.empty() : OptionalLong.of(Math.round(delay(failures - 1) * 1_000));
    }

    /** @param retry counted from 0 */
    private double delay(int retry) {
        if (retry < noDelayRetries) {
            return 0;
        }
        int step = retry - noDelayRetries - minDelayRetries;
        if (step >= backoffRetries()) {
            return maxDelay;
        }
        double progress = step <= 0 ? 0 : (double) step / (backoffRetries() - 1);
        return switch (function) {
            case "linear" -> minDelay + (maxDelay - minDelay) * progress;
            case "arithmetic" -> minDelay + (maxDelay - minDelay) * progress * progress;
            default -> minDelay * Math.pow((double) maxDelay / minDelay, progress);
        };
    }

    private int backoffRetries() {
        return retries - noDelayRetries - minDelayRetries - maxDelayRetries;
    }

    /** The members that were set. */
    Map<String, Object> given() {
        return given;
    }

    /** All members, with defaults for those that were not set. */
    Map<String, Object> effective() {
        return effective;
    }
}
