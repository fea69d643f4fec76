package dev.polyqueue.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * The compiled server as a jar with an AOT cache, which halves the processor time of a start. Java cannot cache classes
 * from a directory. Both files are made on first use. The training is only a start, because the image's, with its
 * requests, costs four times as much.
 */
final class TrainedJar {

    private static final String LIBRARIES = "lib";
    private static final Duration MAX_TRAINING = Duration.ofMinutes(8);
    private static final Path DIRECTORY = Path.of("target", "trained-jar").toAbsolutePath();
    private static final Supplier<Path> JAR = SingletonSupplier.of(TrainedJar::pack);
    private static final Supplier<Path> CACHE = SingletonSupplier.of(TrainedJar::train);

    private TrainedJar() {}

    /** The arguments with which {@code java} runs the server. Only a long run wins back the time of the training. */
    static List<String> program() {
        return TestSize.FULL
                ? List.of("-XX:AOTCache=" + CACHE.get(), "-jar", JAR.get().toString())
                : List.of("-jar", JAR.get().toString());
    }

    private static Path pack() {
        Path classes = Path.of("target", "classes");
        Path jar = DIRECTORY.resolve("polyqueue.jar");
        try (Stream<Path> files = Files.walk(classes)) {
            FileSystemUtils.deleteRecursively(DIRECTORY);
            Manifest manifest = ThinJar.manifest(linkLibraries().stream());
            try (JarOutputStream output = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
                for (Path file : files.skip(1).toList()) {
                    output.putNextEntry(new JarEntry(
                            classes.toUri().relativize(file.toUri()).getPath()));
                    if (Files.isRegularFile(file)) {
                        Files.copy(file, output);
                    }
                }
            }
            return jar;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns paths relative to the jar, because Java caches no library that a manifest names by its URL. */
    private static List<String> linkLibraries() throws IOException {
        Files.createDirectories(DIRECTORY.resolve(LIBRARIES));
        List<String> links = new ArrayList<>();
        for (Path library : ThinJar.libraries()) {
            links.add(LIBRARIES + "/" + library.getFileName());
            Files.createSymbolicLink(DIRECTORY.resolve(links.getLast()), library);
        }
        return links;
    }

    private static Path train() {
        Path cache = DIRECTORY.resolve("polyqueue.aot");
        Path log = Path.of("target", "training.log");
        List<String> command = ServerProcess.command(List.of(
                "-XX:+BytecodeVerificationRemote", // Java caches only verified classes
                "-XX:AOTCacheOutput=" + cache,
                "-XX:-AOTAdapterCaching", // as in Training
                "-jar",
                JAR.get().toString(),
                "--polyqueue.ephemeral=true"));
        try {
            Process training = TestEnvironment.process(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            training.getOutputStream().close(); // ends the server as soon as it is ready
            try {
                assertThat(training.onExit()).as("see %s", log).succeedsWithin(MAX_TRAINING);
            } finally {
                training.destroyForcibly();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        assertThat(cache).as("see %s", log).isNotEmptyFile();
        return cache;
    }
}
