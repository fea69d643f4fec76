package dev.polyqueue.junit;

import com.grack.nanojson.JsonObject;
import com.grack.nanojson.JsonParser;
import com.grack.nanojson.JsonParserException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The queue files and templates to declare in an account.
 *
 * @param texts by what the server's messages call them
 */
record QueueFile(Map<String, String> texts, Map<String, String> parameters) {

    private static final String MANIFEST = "manifest.json";
    private static final Set<String> printed = ConcurrentHashMap.newKeySet();

    QueueFile {
        if (texts.isEmpty() && !parameters.isEmpty()) {
            throw new IllegalArgumentException("parameters has no effect without a template in queues");
        }
        parameters = Map.copyOf(parameters);
    }

    /** @param text empty if there is no file */
    static QueueFile ofText(String text, Map<String, String> parameters) {
        return new QueueFile(text.isEmpty() ? Map.of() : Map.of("queues", text), parameters);
    }

    /** @param read gives a file's text, or null if it is no file. Such a name must be a {@code cdk.out} directory */
    static QueueFile read(List<String> names, Function<String, @Nullable String> read, Map<String, String> parameters) {
        Map<String, String> texts = new LinkedHashMap<>();
        for (String name : names) {
            String directory = name.replaceFirst("/?$", "/");
            String manifest = read.apply(directory + MANIFEST);
            if (manifest != null) {
                texts.put(directory + MANIFEST, manifest);
            }
            for (String file : manifest == null ? List.of(name) : stackFiles(directory, manifest)) {
                String text = read.apply(file);
                if (text == null) {
                    throw new IllegalArgumentException("The queue file " + file
                            + " is neither on the class path nor at "
                            + Path.of(file.replaceFirst("^classpath:", "")).toAbsolutePath());
                }
                texts.put(file, text);
            }
        }
        return new QueueFile(texts, parameters);
    }

    /** A file's text; null if there is no such file. */
    static @Nullable String readFile(String name) {
        try {
            return Files.isRegularFile(Path.of(name)) ? Files.readString(Path.of(name)) : null;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the queue file " + name, e);
        }
    }

    private static List<String> stackFiles(String directory, String manifest) {
        try {
            return JsonParser.object().from(manifest).getObject("artifacts", new JsonObject()).values().stream()
                    .map(JsonObject.class::cast)
                    .filter(artifact -> "aws:cloudformation:stack".equals(artifact.getString("type")))
                    .map(stack -> directory + stack.getObject("properties").getString("templateFile"))
                    .toList();
        } catch (JsonParserException e) {
            throw new IllegalArgumentException(directory + MANIFEST + " is not valid JSON", e);
        }
    }

    /** Returns the account's description. Prints the notes and warnings that this JVM has not printed yet. */
    JsonObject declare(TestTools tools, String method, String path) {
        List<Map<String, String>> files = texts.entrySet().stream()
                .map(file -> Map.of("name", file.getKey(), "text", file.getValue()))
                .toList();
        Map<String, Object> body = Map.of("files", files, "parameters", parameters);
        JsonObject account = tools.send(method, path, Map.of(), body);
        account.getArray("notes").forEach(note -> printOnce("Polyqueue: " + note));
        account.getArray("warnings").forEach(warning -> printOnce("Polyqueue warning: " + warning));
        return account;
    }

    static void printOnce(String line) {
        if (printed.add(line)) {
            System.err.println(line);
        }
    }
}
