package dev.polyqueue.testing;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Follows a documentation page as a reader would: runs its snippets in {@code sh}, {@code bash}, {@code python} and
 * {@code js} in order and in one directory, each with the variables that earlier ones have set. All must succeed.
 * Snippets that are marked as not to be run, or that need a program that is not installed, are skipped.
 *
 * <pre>{@code
 * new Walkthrough("README.md", TestServer.shared().url()).run();
 * }</pre>
 */
public final class Walkthrough {

    private static final Set<String> SHELL = Set.of("sh", "bash");
    private static final String PYTHON = "python";
    private static final String NODE = "js";

    /** The SDKs that snippets can import, once {@code npm ci} has run in {@code clients/node}. */
    private static final Path NODE_MODULES =
            Path.of("clients", "node", "node_modules").toAbsolutePath();

    /** Commands that fail if a program is missing, with the pattern of snippets that need it. */
    private static final Map<String, Pattern> TOOLS = Map.ofEntries(
            entry("aws --version", Pattern.compile("\\baws ")),
            entry("awslocal --version", Pattern.compile("\\bawslocal ")),
            entry("curl --version", Pattern.compile("\\bcurl ")),
            entry("docker --version", Pattern.compile("\\bdocker ")),
            entry("jq --version", Pattern.compile("\\bjq ")),
            entry("node --version && test -d clients/node/node_modules", Pattern.compile("^node \n")),
            entry("python3 --version", Pattern.compile("\\bpython3? ")),
            entry("python3 -c 'import boto3'", Pattern.compile("\\bimport boto3\\b")),
            entry("python3 -c 'import mns'", Pattern.compile("(?m)^from mns\\.")),
            entry("python3 -c 'import oci'", Pattern.compile("(?m)^import oci$")),
            entry("python3 -c 'import pytest; assert pytest.version_tuple >= (8,)'", Pattern.compile("\\bdef test_")));

    private static final Map<String, Boolean> INSTALLED = new ConcurrentHashMap<>();

    /** Keeps all variables and functions of a snippet for the next ones, whether exported or not. */
    private static final String IN_SHELL = """
            set -aeuo pipefail
            [ ! -f variables ] || . ./variables
            . "./$1"
            { export -p; declare -f; } > variables
            """;

    private static final String IN_PYTHON = """
            [ ! -f variables ] || . ./variables
            if grep -q '^def test_' "$1"; then exec python3 -m pytest -q -p pytest_polyqueue -p no:cacheprovider "$1"; fi
            exec python3 "$1"
            """;

    private static final String IN_NODE = """
            [ ! -f variables ] || . ./variables
            ln -sfn "$2" node_modules
            exec node "$1"
            """;

    private static final String PYTEST_PLUGIN =
            Path.of("clients", "python").toAbsolutePath().toString();

    private static final int PATIENCE_SECONDS = 120;

    private final String page;
    private final String url;
    private final Map<String, String> replacements = new LinkedHashMap<>();

    /**
     * @param page the path of the page, relative to the project
     * @param url the URL of the server that replaces {@code localhost:9324} and {@code localhost:4566}
     */
    public Walkthrough(String page, String url) {
        this.page = page;
        this.url = url;
        String authority = url.substring(url.indexOf("://") + 3);
        replacements.put("localhost:9324", authority);
        replacements.put("localhost:4566", authority);
    }

    /** Replaces text in the snippets. Replacements are made in the order given, after that of the server's address. */
    public Walkthrough with(String text, String replacement) {
        replacements.put(text, replacement);
        return this;
    }

    /**
     * Runs the snippets and fails at the first that fails. Skips the test if every snippet lacks a program.
     *
     * @return the output of each snippet that was run, including errors
     */
    public Map<Snippet, String> run() {
        List<Snippet> wanted = Snippet.of(page).stream()
                .filter(snippet -> snippet.notRun().isEmpty())
                .filter(snippet -> SHELL.contains(snippet.language())
                        || snippet.language().equals(PYTHON)
                        || snippet.language().equals(NODE))
                .toList();
        assertThat(wanted).as("snippets of %s that can be run", page).isNotEmpty();
        Set<String> missing = new TreeSet<>();
        Path directory = directory();
        Map<Snippet, String> printed = new LinkedHashMap<>();
        for (Snippet snippet : wanted) {
            Set<String> lacking = lacking(snippet);
            missing.addAll(lacking);
            if (lacking.isEmpty()) {
                printed.put(snippet, run(snippet, directory));
            }
        }
        assumeFalse(printed.isEmpty(), "nothing of " + page + " can be run here, for these fail: " + missing);
        return printed;
    }

    /** @param script runs the snippet in the file {@code $1} */
    private record Runner(String extension, String script) {}

    private String run(Snippet snippet, Path directory) {
        Runner runner = switch (snippet.language()) {
            case PYTHON -> new Runner(".py", IN_PYTHON);
            case NODE -> new Runner(".mjs", IN_NODE);
            default -> new Runner(".sh", IN_SHELL);
        };
        String file = "line-" + snippet.line() + runner.extension();
        Path output = directory.resolve(file + ".out");
        try {
            Files.writeString(directory.resolve(file), replaced(snippet.code()));
            ProcessBuilder builder = TestEnvironment.process(
                            "bash", "-c", runner.script(), "bash", file, NODE_MODULES.toString())
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            builder.environment().put("POLYQUEUE_URL", url);
            builder.environment().put("PYTHONPATH", PYTEST_PLUGIN);
            Process process = builder.start();
            process.getOutputStream().close();
            boolean ended = process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS);
            process.destroyForcibly();
            String printed = Files.readString(output);
            assertThat(ended).as("%s ends; it has printed %s", snippet, printed).isTrue();
            assertThat(process.exitValue())
                    .as("exit code of %s, which has printed %s", snippet, printed)
                    .isZero();
            return printed;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private String replaced(String code) {
        String replaced = code;
        for (Map.Entry<String, String> replacement : replacements.entrySet()) {
            replaced = replaced.replace(replacement.getKey(), replacement.getValue());
        }
        return replaced;
    }

    private static Set<String> lacking(Snippet snippet) {
        String code = switch (snippet.language()) {
            case PYTHON -> "python3 \n" + snippet.code();
            case NODE -> "node \n";
            default -> snippet.code();
        };
        return TOOLS.entrySet().stream()
                .filter(tool -> tool.getValue().matcher(code).find())
                .map(Map.Entry::getKey)
                .filter(tool -> !INSTALLED.computeIfAbsent(tool, Walkthrough::works))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether a shell command succeeds. */
    public static boolean works(String command) {
        try {
            Process process = TestEnvironment.process("bash", "-c", command + " >/dev/null 2>&1")
                    .start();
            return process.waitFor() == 0;
        } catch (IOException noBash) {
            return false;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Path directory() {
        try {
            return Files.createTempDirectory(Files.createDirectories(Path.of("target", "walkthroughs")), "run")
                    .toAbsolutePath();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
