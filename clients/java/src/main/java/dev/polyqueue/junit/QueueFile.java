package dev.polyqueue.junit;

import com.grack.nanojson.JsonObject;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A queue file or template to declare in an account.
 *
 * @param name what the server's messages call it; null if the test gave only the text
 * @param text empty if there is no file
 */
record QueueFile(@Nullable String name, String text, Map<String, String> parameters) {

    private static final Set<String> printed = ConcurrentHashMap.newKeySet();

    QueueFile {
        if (text.isEmpty() && !parameters.isEmpty()) {
            throw new IllegalArgumentException("parameters has no effect without a template in queues");
        }
        parameters = Map.copyOf(parameters);
    }

    /** Returns the account's description. Prints the notes and warnings that this JVM has not printed yet. */
    JsonObject declare(TestTools tools, String method, String path) {
        Map<String, Object> body = new HashMap<>();
        if (!text.isEmpty()) {
            body.putAll(Map.of("queues", text, "parameters", parameters));
            if (name != null) {
                body.put("fileName", name);
            }
        }
        JsonObject account = tools.send(method, path, Map.of(), body);
        account.getArray("notes").forEach(note -> printOnce("Polyqueue: " + note));
        account.getArray("warnings").forEach(warning -> printOnce("Polyqueue warning: " + warning));
        return account;
    }

    private static void printOnce(String line) {
        if (printed.add(line)) {
            System.err.println(line);
        }
    }
}
