package dev.polyqueue.junit;

import com.grack.nanojson.JsonObject;
import com.grack.nanojson.JsonParser;
import com.grack.nanojson.JsonParserException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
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
 * @param contents each file's bytes in Base64, by what the server's messages call it. The server decodes the text
 */
record QueueFile(Map<String, String> contents, Map<String, String> parameters) {

    private static final String MANIFEST = "manifest.json";
    private static final Set<String> printed = ConcurrentHashMap.newKeySet();

    QueueFile {
        if (contents.isEmpty() && !parameters.isEmpty()) {
            throw new IllegalArgumentException("parameters has no effect without a template in queues");
        }
        parameters = Map.copyOf(parameters);
    }

    /** @param text empty if there is no file */
    static QueueFile ofText(String text, Map<String, String> parameters) {
        String content = base64(text.getBytes(StandardCharsets.UTF_8));
        return new QueueFile(text.isEmpty() ? Map.of() : Map.of("queues", content), parameters);
    }

    /** @param read gives a file's bytes, or null if it is no file. Such a name must be a {@code cdk.out} directory */
    static QueueFile read(
            List<String> names, Function<String, byte @Nullable []> read, Map<String, String> parameters) {
        Map<String, String> contents = new LinkedHashMap<>();
        for (String name : names) {
            String directory = name.replaceFirst("/?$", "/");
            byte[] manifest = read.apply(directory + MANIFEST);
            if (manifest != null) {
                contents.put(directory + MANIFEST, base64(manifest));
            }
            for (String file : manifest == null ? List.of(name) : stackFiles(directory, manifest)) {
                byte[] bytes = read.apply(file);
                if (bytes == null) {
                    throw new IllegalArgumentException("The queue file " + file
                            + " is neither on the class path nor at "
                            + Path.of(file.replaceFirst("^classpath:", "")).toAbsolutePath());
                }
                contents.put(file, base64(bytes));
            }
        }
        return new QueueFile(contents, parameters);
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    /** A file's bytes; null if there is no such file. */
    static byte @Nullable [] readFile(String name) {
        try {
            return Files.isRegularFile(Path.of(name)) ? Files.readAllBytes(Path.of(name)) : null;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the queue file " + name, e);
        }
    }

    private static List<String> stackFiles(String directory, byte[] manifest) {
        try {
            JsonObject parsed = JsonParser.object().from(new ByteArrayInputStream(manifest));
            return parsed.getObject("artifacts", new JsonObject()).values().stream()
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
        List<Map<String, String>> files = contents.entrySet().stream()
                .map(file -> Map.of("name", file.getKey(), "bytes", file.getValue()))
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
