package dev.polyqueue.junit;

import static org.assertj.core.api.Assertions.assertThat;

import com.amazonaws.services.lambda.runtime.RequestStreamHandler;
import com.grack.nanojson.JsonObject;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client works for users who lack AWS's libraries for Lambda, or some of them. */
class OptionalLambdaLibrariesTest {

    @TempDir
    Path directory;

    @Test
    void withoutThemTheClientCanBeCompiledAgainstAndReflectedOn() throws Exception {
        assertThat(compileAndCall(List.of(), """
                        java.util.function.Consumer<Polyqueue> test = polyqueue -> polyqueue.awaitIdle("orders");
                        for (Class<?> type : java.util.List.of(Polyqueue.class, Trigger.class, Events.class)) {
                            Class.forName(type.getName());
                            type.getDeclaredConstructors();
                            java.util.stream.Stream.of(type.getDeclaredFields()).forEach(f -> f.toGenericString());
                            java.util.stream.Stream.of(type.getDeclaredMethods()).forEach(m -> m.toGenericString());
                        }
                        return "reflected";
                        """)).isEqualTo("reflected");
    }

    @Test
    void aStreamHandlerNeedsOnlyTheCoreLibrary() throws Exception {
        assertThat(compileAndCall(
                        List.of(RequestStreamHandler.class),
                        "return TriggerSpec.streamHandler((in, out, context) -> {}).batchSize(5).toString();"))
                .isEqualTo("{concurrency=1, BatchSize=5}");
    }

    /** Runs statements with only the client, its dependency and the libraries of these classes. */
    private Object compileAndCall(List<Class<?>> libraries, String statements) throws Exception {
        List<URL> urls = new ArrayList<>(List.of(directory.toUri().toURL()));
        List<String> paths = new ArrayList<>();
        for (Class<?> type : Stream.concat(Stream.of(Polyqueue.class, JsonObject.class), libraries.stream())
                .toList()) {
            URL location = type.getProtectionDomain().getCodeSource().getLocation();
            urls.add(location);
            paths.add(Path.of(location.toURI()).toString());
        }
        compile(statements, String.join(File.pathSeparator, paths));
        try (URLClassLoader loader =
                new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            return ((Callable<?>) loader.loadClass("User").getConstructor().newInstance()).call();
        }
    }

    private void compile(String statements, String classPath) throws IOException {
        Path source = Files.writeString(directory.resolve("User.java"), """
                import dev.polyqueue.junit.*;

                public class User implements java.util.concurrent.Callable<String> {
                    public String call() throws Exception { %s }
                }
                """.formatted(statements));
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", classPath, source.toString()))
                .isZero();
    }
}
