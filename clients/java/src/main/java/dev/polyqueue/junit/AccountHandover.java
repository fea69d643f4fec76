package dev.polyqueue.junit;

import com.grack.nanojson.JsonObject;
import com.grack.nanojson.JsonParser;
import com.grack.nanojson.JsonParserException;
import com.grack.nanojson.JsonWriter;
import java.net.URI;
import java.util.Map;
import java.util.Optional;

/**
 * Passes the account of a test class from {@link PolyqueueTestListener} to {@link PolyqueueExtension}. Quarkus loads
 * the extension with a class loader of its own, so the two share no static fields and use a system property instead.
 */
final class AccountHandover {

    private static final String PREFIX = "dev.polyqueue.account.";

    private AccountHandover() {}

    /** Leaves out the login of the server, because test reports list the system properties. */
    static void offer(String classId, Polyqueue account) {
        put(classId, Map.of("endpoint", account.endpoint().toString(), "details", account.details()));
    }

    /** JUnit only logs the exceptions of a listener, so the extension has to fail the class. */
    static void offerFailure(String classId, RuntimeException failure) {
        put(classId, Map.of("failure", failure.toString()));
    }

    private static void put(String classId, Map<String, ?> fields) {
        System.setProperty(PREFIX + classId, JsonWriter.string(fields));
    }

    static void withdraw(String classId) {
        System.clearProperty(PREFIX + classId);
    }

    /** @throws IllegalStateException if the listener could not create the account */
    static Optional<Polyqueue> take(String classId, PolyqueueTest annotation) {
        return Optional.ofNullable(System.getProperty(PREFIX + classId)).map(text -> {
            JsonObject offer = parse(text);
            if (offer.has("failure")) {
                throw new IllegalStateException("Cannot create the Polyqueue account: " + offer.getString("failure"));
            }
            URI server = URI.create(TestSettings.find("url").orElse(offer.getString("endpoint")));
            return new Polyqueue(server, offer.getObject("details"), TestSettings.resetTimeout(annotation));
        });
    }

    private static JsonObject parse(String text) {
        try {
            return JsonParser.object().from(text);
        } catch (JsonParserException e) {
            throw new IllegalStateException("A system property below " + PREFIX + " was changed", e);
        }
    }
}
