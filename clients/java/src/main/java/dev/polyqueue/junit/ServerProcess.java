package dev.polyqueue.junit;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs the jar's {@code lease} command as a child process. The command provides a server, usually one kept between
 * runs, until its standard input is closed. The operating system closes it however this JVM exits.
 */
final class ServerProcess implements LocalServer {

    /** A first start takes about 30 seconds of CPU time, and a busy build machine may spare only a fifth of a core. */
    private static final Duration MAX_START = Duration.ofSeconds(300);

    private static final Duration MAX_STOP = Duration.ofSeconds(20);
    private static final int MAX_LINES = 50;
    private static final String READY = "POLYQUEUE_URL=";
    private static final String NOTICE = "POLYQUEUE_NOTICE=";

    /** The same three patterns as in the server's {@code JavaOptions}. */
    private static final Pattern VARIABLE = Pattern.compile("JAVA_TOOL_OPTIONS|JDK_JAVA_OPTIONS|_JAVA_OPTIONS");

    private static final Pattern OPTION = Pattern.compile("(?:[^\\s\"']+|\"[^\"]*\"|'[^']*')+");
    private static final Pattern AGENT =
            Pattern.compile("-(agentlib:|agentpath:|javaagent:|Xrun|Dcom[.]sun[.]management)");

    private final Process process;
    private final CompletableFuture<URI> url = new CompletableFuture<>();
    private final Deque<String> latestOutput = new ArrayDeque<>();

    private ServerProcess(Process process) {
        this.process = process;
    }

    /** @throws IllegalStateException with the server's output, if it does not become ready */
    static ServerProcess start(Path jar) {
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-jar",
                        jar.toString(),
                        "lease")
                .redirectErrorStream(true);
        builder.environment().putAll(TestSettings.ofServer());
        removeAgents(builder.environment());
        ServerProcess server;
        try {
            server = new ServerProcess(builder.start());
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot start Polyqueue: " + e.getMessage(), e);
        }
        Thread.ofPlatform().name("polyqueue-output").daemon().start(server::readOutput);
        server.awaitReady(jar);
        return server;
    }

    /** Debuggers, profilers and JMX are meant for this JVM, which already uses their ports and files. */
    private static void removeAgents(Map<String, String> environment) {
        for (Map.Entry<String, String> variable : environment.entrySet()) {
            if (VARIABLE.matcher(variable.getKey().toUpperCase(Locale.ROOT)).matches()) {
                String others = OPTION.matcher(variable.getValue())
                        .results()
                        .map(MatchResult::group)
                        .filter(option ->
                                !AGENT.matcher(option.replaceAll("[\"']", "")).lookingAt())
                        .collect(Collectors.joining(" "));
                if (!others.equals(variable.getValue())) { // an untouched value keeps bytes that Java cannot decode
                    variable.setValue(others);
                }
            }
        }
    }

    private void readOutput() {
        try (BufferedReader output = process.inputReader()) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                remember(line);
                if (line.startsWith(READY)) {
                    url.complete(URI.create(line.substring(READY.length())));
                } else if (line.startsWith(NOTICE)) {
                    System.err.println(line.substring(NOTICE.length()));
                }
            }
            url.completeExceptionally(new IOException("The process exited"));
        } catch (IOException e) {
            url.completeExceptionally(e);
        }
    }

    private synchronized void remember(String line) {
        if (latestOutput.size() == MAX_LINES) {
            latestOutput.removeFirst();
        }
        latestOutput.addLast(line);
    }

    private synchronized String latestOutput() {
        return String.join("\n", latestOutput);
    }

    private void awaitReady(Path jar) {
        String problem;
        try {
            url.get(MAX_START.toSeconds(), TimeUnit.SECONDS);
            return;
        } catch (ExecutionException _) {
            problem = "exited before it was ready";
        } catch (TimeoutException _) {
            problem = "was not ready after " + MAX_START.toSeconds() + " seconds";
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            problem = "was still starting when the test was interrupted";
        }
        String output = latestOutput();
        process.destroy();
        stop();
        throw new IllegalStateException("Polyqueue (" + jar + ") " + problem + ". Its latest output:\n" + output);
    }

    @Override
    public URI url() {
        return url.join();
    }

    @Override
    public void stop() {
        try {
            process.getOutputStream().close();
            if (!process.waitFor(MAX_STOP.toSeconds(), TimeUnit.SECONDS)) {
                kill();
            }
        } catch (IOException _) {
            kill();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // the server ends without being waited for
        }
    }

    private void kill() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
