package dev.polyqueue.cache;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The background process that extracts a jar into the cache, and creates its class archive in a training run. Its
 * output, and that of its child processes, goes to {@link #logFile}.
 */
final class Preparation {

    private static final String UNTIL_END_OF_INPUT = "--until-end-of-input";
    private static final List<String> QUICK_START = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");
    private static final Duration MAX_DURATION = Duration.ofMinutes(20);
    private static final Duration MAX_STOP = Duration.ofSeconds(5);

    /** Each run appends a few kilobytes. A longer log is started afresh. */
    private static final long MAX_LOG_BYTES = 1 << 20;

    /** Variables that are meant for the tests or their server, and must not configure the training run. */
    private static final Pattern NOT_INHERITED =
            Pattern.compile("(POLYQUEUE|SPRING|SERVER|MANAGEMENT|LOGGING|OTEL|LOADER)_.*");

    /**
     * Java may need its own system properties to work on this machine. Other options would shape an archive that all
     * runs share. The temporary directory is passed on the command line.
     */
    private static final Pattern INHERITED_OPTION = Pattern.compile("-D(?!java\\.io\\.tmpdir=)(javax?|jdk|sun)\\.");

    private final Path jar;
    private final UserCache cache;
    private @Nullable Path temporary;
    private boolean ending;

    private Preparation(Path jar, UserCache cache) {
        this.jar = jar;
        this.cache = cache;
    }

    /**
     * Starts the process with a low priority, where the system has {@code nice}.
     *
     * @param untilExit whether the process must end with this one
     */
    static Process start(Path jar, UserCache cache, boolean untilExit) throws IOException {
        return start(Processes.prefix("/usr/bin/nice"), jar, cache, untilExit);
    }

    /** @param prefix the words of the command before {@code java} */
    static Process start(List<String> prefix, Path jar, UserCache cache, boolean untilExit) throws IOException {
        List<String> command = new ArrayList<>(prefix);
        command.add(CachedJar.JAVA);
        command.addAll(QUICK_START);
        command.add("-Djava.io.tmpdir="
                + Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath());
        command.addAll(List.of("-Dloader.main=" + Preparation.class.getName(), "-cp", jar.toString()));
        command.add("org.springframework.boot.loader.launch.PropertiesLauncher");
        command.addAll(List.of(jar.toString(), cache.directory().toString()));
        if (untilExit) {
            command.add(UNTIL_END_OF_INPUT);
        }
        File log = logFile(cache).toFile();
        if (log.length() > MAX_LOG_BYTES) {
            Files.write(log.toPath(), new byte[0]);
        }
        Process process =
                builder(command, cache).redirectOutput(Redirect.appendTo(log)).start();
        if (untilExit) {
            // If this process is killed, the operating system closes the pipe instead
            Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(() -> abort(process)));
        }
        return process;
    }

    static Path logFile(UserCache cache) {
        return cache.directory().resolve("preparation.log");
    }

    private static void abort(Process process) {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            UserCache.failed(e);
        }
        if (process.supportsNormalTermination()) { // Windows would kill it before it has ended the training run
            process.destroy();
        }
        awaitEnd(List.of(process.toHandle()), MAX_STOP.multipliedBy(2));
    }

    /** Takes the jar, the cache directory, and optionally {@value #UNTIL_END_OF_INPUT}. */
    public static void main(String[] args) {
        UserCache.printFailures();
        System.out.println(Instant.now() + " Preparing " + args[0]);
        Preparation preparation = new Preparation(
                Path.of(args[0]), UserCache.open(Path.of(args[1])).orElseThrow());
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(preparation::cleanUp));
        CompletableFuture.delayedExecutor(MAX_DURATION.toSeconds(), TimeUnit.SECONDS, Runnable::run)
                .execute(() -> {
                    System.out.println("Giving up after " + MAX_DURATION.toMinutes() + " minutes");
                    System.exit(1);
                });
        if (List.of(args).contains(UNTIL_END_OF_INPUT)) {
            Thread.ofPlatform().name("standard-input").daemon().start(Preparation::exitAtEndOfInput);
        }
        preparation.run();
        System.exit(0);
    }

    /** Creates the missing entries, unless another process is doing so. */
    private void run() {
        CachedJar cached = new CachedJar(jar, cache);
        cache.findOrCreate(cached.extractedEntry(), directory -> extract(directory, cached.checksum()))
                .map(directory -> directory.resolve(CachedJar.JAR))
                .ifPresent(extracted -> cache.findOrCreate(
                        cached.archiveEntry(extracted),
                        directory -> train(extracted, directory.resolve(CachedJar.ARCHIVE))));
    }

    private void extract(Path directory, String checksum) throws IOException {
        List<String> command = java(List.of("-Djarmode=tools", "-jar", jar.toString(), "extract"));
        command.addAll(List.of("--destination", directory.toString(), "--application-filename", CachedJar.JAR));
        awaitSuccess(launch(builder(command, cache)));
        if (!CachedJar.checksumOf(jar).equals(checksum)) {
            throw new IOException(jar + " was replaced while it was being cached");
        }
    }

    /**
     * Runs the server once to record the archive. If Java ignores the options, the entry stays empty, so that the
     * training is not repeated on every run.
     */
    private void train(Path extracted, Path archive) throws IOException {
        Path files = createTemporaryDirectory();
        ProcessBuilder server = builder(Training.command(extracted, archive, files), cache);
        Training.run(launch(server.redirectOutput(Redirect.PIPE)), System.out::println);
        FileTrees.delete(files);
    }

    private synchronized Process launch(ProcessBuilder builder) throws IOException {
        checkNotEnding();
        return builder.start();
    }

    private synchronized Path createTemporaryDirectory() throws IOException {
        checkNotEnding();
        Path directory = TemporaryDirectory.create("polyqueue-training-");
        temporary = directory;
        return directory;
    }

    private void checkNotEnding() throws IOException {
        if (ending) {
            throw new IOException("The preparation was aborted");
        }
    }

    /** Kills the training run, which would otherwise write its archive first, and lets its PostgreSQL shut down. */
    private synchronized void cleanUp() {
        ending = true;
        List<ProcessHandle> all =
                new ArrayList<>(ProcessHandle.current().descendants().toList());
        if (temporary != null) {
            all.addAll(Processes.runningFrom(temporary));
        }
        ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
        all.forEach(ProcessHandle::destroy);
        awaitEnd(all, MAX_STOP);
        all.forEach(ProcessHandle::destroyForcibly);
        try {
            if (temporary != null) {
                FileTrees.delete(temporary);
            }
        } catch (IOException e) {
            UserCache.failed(e);
        }
    }

    private static void exitAtEndOfInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            UserCache.failed(e);
        }
        System.exit(1);
    }

    private static List<String> java(List<String> arguments) {
        return new ArrayList<>(Stream.of(List.of(CachedJar.JAVA), QUICK_START, arguments)
                .flatMap(List::stream)
                .toList());
    }

    private static ProcessBuilder builder(List<String> command, UserCache cache) {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(cache.directory().toFile())
                .redirectErrorStream(true)
                .redirectOutput(Redirect.INHERIT);
        keepInherited(builder.environment());
        return builder;
    }

    static void keepInherited(Map<String, String> environment) {
        environment
                .keySet()
                .removeIf(name ->
                        NOT_INHERITED.matcher(name.toUpperCase(Locale.ROOT)).matches());
        JavaOptions.removeIf(
                environment, option -> !INHERITED_OPTION.matcher(option).lookingAt());
    }

    private static void awaitSuccess(Process process) throws IOException {
        int status = process.onExit().join().exitValue();
        if (status != 0) {
            throw new IOException("Java exited with status " + status);
        }
    }

    private static void awaitEnd(List<ProcessHandle> processes, Duration limit) {
        CompletableFuture.allOf(processes.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, limit.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
