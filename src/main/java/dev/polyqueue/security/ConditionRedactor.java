package dev.polyqueue.security;

import dev.polyqueue.engine.secret.ClusterSecretService;
import dev.polyqueue.platform.condition.Condition;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.lang3.ArrayUtils;
import org.springframework.security.crypto.keygen.KeyGenerators;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/**
 * Replaces the message content in a search's conditions with digests. They have a secret key, so that a log's reader
 * cannot confirm a guess, such as an email address.
 */
@Component
public final class ConditionRedactor {

    /** The conditions whose values are no part of a message. Any other's value is replaced by its digest. */
    private static final Set<String> PLAIN_CONDITIONS = Set.of(
            "state",
            "order",
            "field",
            "source",
            "cause",
            "outcome",
            "except",
            "withoutSource",
            "withoutAttribute",
            "since",
            "until",
            "sentAfter",
            "sentBefore",
            "finishedAfter",
            "finishedBefore");

    /** Tasks and selections store their conditions, and any viewer can make one. */
    public static final int MAX_CHARS = 32_000;

    private static final String SECRET = "conditions";
    private static final int SECRET_BYTES = 32;

    private static final String PREFIX = "digest:";
    private static final int DIGITS = 12;

    /** A selection's conditions pass through twice. */
    private static final Pattern DIGEST = Pattern.compile(PREFIX + "[0-9a-f]{" + DIGITS + "}");

    private final ClusterSecretService secrets;

    ConditionRedactor(ClusterSecretService secrets) {
        this.secrets = secrets;
    }

    /**
     * Returns a search's parameters as they may be logged or stored.
     *
     * @throws InvalidRequestException if they would be too long for that
     */
    public Map<String, String> redact(Map<String, String> parameters) {
        Supplier<byte[]> secret = SingletonSupplier.of(
                () -> secrets.getOrCreate(SECRET, KeyGenerators.secureRandom(SECRET_BYTES)::generateKey));
        Map<String, String> redacted = new HashMap<>(parameters);
        redacted.replaceAll((name, value) -> {
            if (!Condition.isParameter(name)) {
                return isContent(name, value) ? digest(secret.get(), value) : value;
            }
            Condition typed = Condition.parse(value);
            return isContent(typed.name(), typed.value())
                    ? typed.name() + typed.operator() + digest(secret.get(), typed.value())
                    : value;
        });
        String except = redacted.remove("except");
        if (redacted.toString().length() > MAX_CHARS) {
            throw new InvalidRequestException(
                    "The conditions must not be longer than " + MAX_CHARS + " characters in all");
        }
        if (except != null) { // a task may leave out thousands of messages
            redacted.put("except", except.length() > MAX_CHARS ? digest(secret.get(), except) : except);
        }
        return redacted;
    }

    public static boolean isDigest(String value) {
        return DIGEST.matcher(value).matches();
    }

    private static boolean isContent(String name, String value) {
        return !AuditLog.PARAMETERS.contains(name)
                && !PLAIN_CONDITIONS.contains(name)
                && !value.isEmpty()
                && !isDigest(value);
    }

    /** Unlike an HMAC, PostgreSQL can compute it without an extension. A truncated hash cannot be extended. */
    private static String digest(byte[] secret, String value) {
        byte[] keyed = ArrayUtils.addAll(secret, value.getBytes(StandardCharsets.UTF_8));
        return PREFIX + DigestUtils.sha256Hex(keyed).substring(0, DIGITS);
    }
}
