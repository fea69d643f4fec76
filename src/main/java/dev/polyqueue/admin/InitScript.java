package dev.polyqueue.admin;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A shell or Python script that runs once. It writes to the server's standard output and error. */
final class InitScript {

    /** LocalStack's states. {@code UNKNOWN} means that the script has not started. */
    enum State {
        UNKNOWN,
        RUNNING,
        SUCCESSFUL,
        ERROR
    }

    private static final Logger log = LoggerFactory.getLogger(InitScript.class);

    private final InitStage stage;
    private final Path file;
    private volatile State state = State.UNKNOWN;
    private @Nullable Process process;
    private volatile boolean cancelled;

    private InitScript(InitStage stage, Path file) {
        this.stage = stage;
        this.file = file;
    }

    /**
     * Returns the scripts of a stage in LocalStack's order: a directory's files by name, and then its subdirectories by
     * name. The roots are merged, as in floci: of entries with the same name, only the first counts.
     */
    static List<InitScript> find(List<Path> roots, InitStage stage) {
        List<Path> directories = roots.stream()
                .flatMap(root -> stage.directoryNames().stream().map(root.toAbsolutePath()::resolve))
                .filter(Files::isDirectory)
                .toList();
        return files(directories).stream()
                .map(file -> new InitScript(stage, file))
                .toList();
    }

    private static List<Path> files(List<Path> directories) {
        Map<Path, Path> entries = new TreeMap<>();
        for (Path directory : directories) {
            try (Stream<Path> list = Files.list(directory)) {
                list.forEach(entry -> entries.putIfAbsent(entry.getFileName(), entry));
            } catch (IOException e) {
                log.error("Cannot read the init scripts in {}: {}", directory, e.toString());
            }
        }
        List<Path> files = new ArrayList<>();
        List<Path> below = new ArrayList<>();
        for (Path entry : entries.values()) {
            String name = entry.getFileName().toString();
            if (Files.isRegularFile(entry) && (name.endsWith(".sh") || name.endsWith(".py"))) {
                files.add(entry);
            } else if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS) && !name.startsWith("..")) {
                below.addAll(files(List.of(entry))); // Kubernetes duplicates a ConfigMap's files in "..<date>"
            }
        }
        files.addAll(below);
        return files;
    }

    InitStage stage() {
        return stage;
    }

    String name() {
        return file.getFileName().toString();
    }

    State state() {
        return state;
    }

    /**
     * Runs the script to its end, unless it was cancelled. A failure is logged, and shows in {@link #state}.
     *
     * @param defaults environment variables to set unless the server's environment has them
     */
    void run(Map<String, String> defaults, Duration timeout) {
        try {
            Process started = start(defaults);
            if (started == null) {
                return;
            }
            started.getOutputStream().close();
            if (!started.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                cancel();
                fail("was killed after " + timeout.toSeconds() + " s (POLYQUEUE_INIT_SCRIPTS_TIMEOUT)");
            } else if (started.exitValue() == 0) {
                state = State.SUCCESSFUL;
            } else if (cancelled) {
                state = State.ERROR;
                log.warn("The init script {} was killed because the server is stopping", file);
            } else {
                fail("failed with exit status " + started.exitValue());
            }
        } catch (IOException e) {
            fail("could not be started: " + e.getMessage());
        } catch (InterruptedException _) {
            cancel();
            fail("was interrupted");
            Thread.currentThread().interrupt();
        }
    }

    private synchronized @Nullable Process start(Map<String, String> defaults) throws IOException {
        if (cancelled) {
            return null;
        }
        log.info("Running {}", file);
        state = State.RUNNING;
        ProcessBuilder builder =
                new ProcessBuilder(command()).redirectOutput(Redirect.INHERIT).redirectError(Redirect.INHERIT);
        defaults.forEach(builder.environment()::putIfAbsent);
        process = builder.start();
        return process;
    }

    private List<String> command() {
        if (name().endsWith(".py")) {
            return List.of("python3", file.toString());
        }
        // Bash honors a shebang line, and interprets a script without one itself
        return Files.isExecutable(file)
                ? List.of("bash", "-c", "\"$0\"", file.toString())
                : List.of("bash", file.toString());
    }

    /** Kills the script and its child processes, or prevents it from starting. Has no effect once it has ended. */
    synchronized void cancel() {
        cancelled = true;
        if (process != null && process.isAlive()) {
            List<ProcessHandle> descendants = process.descendants().toList();
            process.destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private void fail(String how) {
        state = State.ERROR;
        log.error("The init script {} {}", file, how);
    }
}
