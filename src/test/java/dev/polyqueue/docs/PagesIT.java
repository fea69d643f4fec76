package dev.polyqueue.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.Snippet;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.Walkthrough;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.xml.sax.InputSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.json.JsonMapper;

/** Tests the snippets on all documentation pages, according to their language. */
@Order(1)
@ResourceLock(TestServer.COMMON_NAMES)
class PagesIT {

    private static final Set<String> SHELL = Set.of("sh", "bash");
    private static final Set<String> RUN = Set.of("sh", "bash", "python", "js");
    /** The languages that snippets may have. Text diagrams and program output have none. */
    private static final Set<String> KNOWN = Set.of(
            "",
            "text",
            "sh",
            "bash",
            "python",
            "java",
            "js",
            "go",
            "sql",
            "yaml",
            "json",
            "xml",
            "groovy",
            "hcl",
            "hocon",
            "mermaid",
            "nginx",
            "properties",
            "toml");

    /** Text that the commands of a page must print. */
    private static final Map<String, List<String>> PRINTED = Map.of(
            "README.md",
            List.of("Hello from SQS"),
            "docs/guides/first-message.md",
            List.of("<Body>Hello</Body>", "\"Body\": \"Hello\""),
            "docs/guides/mns.md",
            List.of(
                    "<MessageBody>Hello</MessageBody>",
                    "Hello from Python\n",
                    "Hello\n",
                    "<ActiveMessages>1<",
                    "<InactiveMessages>1<",
                    "<DelayMessages>1<",
                    "old handle: 404\nnew handle: 204",
                    "\"MessageBody\":\"Two\"",
                    "\"MessageBody\":\"Hello in JSON\""),
            "docs/guides/console.md",
            List.of("\"body\":\"order 42\""),
            "docs/guides/sns.md",
            List.of("Hello", "its filter policy does not match"),
            "docs/guides/oci-queue.md",
            List.of(
                    "\"content\": \"Hello\"",
                    "Hello from Python",
                    "Hello from Node",
                    "primary: [\"lunch\",\"server\"]",
                    "large: [\"server\"]",
                    "dead: [\"server\"]",
                    """
                            duplicates: [False, False, True]
                            attempt 1: placed
                            second consumer: 409 ChannelBusy
                            attempt 2: placed
                            next: paid
                            dead letter: placed
                            """),
            "docs/guides/moving.md",
            List.of(
                    "/000000000000/from-localstack']",
                    "Hello\nhello/world",
                    "\"Body\": \"Hello\"",
                    "/000000000000/from-elasticmq",
                    "{\"name\":\"from-elasticmq\",\"statistics\":",
                    "<Body>Hello again</Body>"));

    private static final Pattern OMISSION = Pattern.compile("(?m)^(//|#) \\.\\.\\.$");
    private static final Pattern SHELL_COMMENT = Pattern.compile("(^|[\\s;&|()])#");

    static List<Path> pages() throws IOException {
        try (Stream<Path> docs = Files.walk(Path.of("docs"));
                Stream<Path> clients = Files.list(Path.of("clients"))) {
            return Stream.of(
                            Stream.of("README.md", "CONTRIBUTING.md", "bench/README.md")
                                    .map(Path::of),
                            clients.filter(Files::isDirectory)
                                    .map(client -> client.resolve("README.md"))
                                    .sorted(),
                            docs.filter(page -> page.toString().endsWith(".md"))
                                    .filter(page -> !page.startsWith("spec"))
                                    .sorted())
                    .flatMap(pages -> pages)
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void everySnippetHasALanguageThatIsTested(Path page) {
        assertThat(Snippet.of(page.toString())).extracting(Snippet::language).isSubsetOf(KNOWN);
    }

    static List<Path> pagesWithCommands() throws IOException {
        return pages().stream()
                .filter(page -> commands(page).findAny().isPresent())
                .toList();
    }

    private static Stream<Snippet> commands(Path page) {
        return snippets(page)
                .filter(snippet ->
                        RUN.contains(snippet.language()) && snippet.notRun().isEmpty());
    }

    @ParameterizedTest
    @MethodSource("pagesWithCommands")
    @Extended
    void commandsDoWhatThePageSays(Path page) {
        Map<Snippet, String> printed =
                new Walkthrough(page.toString(), TestServer.shared().url()).run();
        if (printed.size() == commands(page).count()) { // all have run, none lacked a program
            assertThat(PRINTED.getOrDefault(page.toString(), List.of()))
                    .allSatisfy(words ->
                            assertThat(String.join("\n", printed.values())).contains(words));
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    @Extended
    void javaDoesWhatThePageSays(Path page) throws Exception {
        String url = TestServer.shared().url();
        for (Snippet snippet : in(page, "java").toList()) {
            if (snippet.notRun().isEmpty() && !isExampleOfATest(snippet)) {
                new Recipe(snippet).run(url.substring(url.indexOf("://") + 3));
            }
        }
    }

    /**
     * The examples are run as projects of their own, by {@code scripts/examples.sh}. Quotes may skip lines at
     * {@code ...}.
     */
    @ParameterizedTest
    @MethodSource("pages")
    void quotesMatchTheirFilesWordForWord(Path page) throws IOException {
        for (Snippet snippet : snippets(page).toList()) {
            if (snippet.quotedFrom() != null) {
                assertThat(unindented(Files.readString(snippet.quotedFrom())))
                        .as(snippet.toString())
                        .containsSubsequence(OMISSION.splitAsStream(unindented(snippet.code()))
                                .map(String::strip)
                                .toList());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    @Extended
    void sqlSnippetsWork(Path page) throws Exception {
        for (Snippet snippet : in(page, "sql").toList()) {
            if (snippet.notRun().isEmpty()) {
                new SqlRecipe(snippet).run();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void yamlJsonAndXmlSnippetsAreValid(Path page) {
        in(page, "yaml").forEach(yaml -> readable(yaml, () -> new Yaml().load(yaml.code())));
        in(page, "json")
                .forEach(json -> readable(json, () -> JsonMapper.shared().readTree(json.code())));
        in(page, "xml")
                .forEach(xml -> readable(
                        xml,
                        () -> DocumentBuilderFactory.newDefaultInstance()
                                .newDocumentBuilder()
                                .parse(new InputSource(new StringReader("<all>" + xml.code() + "</all>")))));
    }

    /** PowerShell splits an option such as {@code -Da.b} at the dot, and has another way to continue a line. */
    @Test
    void theReadmesCommandsSuitPowerShell() throws IOException {
        assertThat(Files.readString(Path.of("README.md"))).doesNotContainPattern("-D\\w+\\.");
        assertThat(Snippet.of("README.md"))
                .map(Snippet::code)
                .filteredOn(code -> code.contains("java -jar target/polyqueue.jar"))
                .singleElement(STRING)
                .hasLineCount(1)
                .startsWith("mvn -D maven.test.skip=true ");
    }

    /** At the prompt of zsh, the Mac's shell, {@code #} starts no comment, so the words after it become arguments. */
    @ParameterizedTest
    @MethodSource("dev.polyqueue.docs.ProjectFiles#pages")
    void shellCommandsHaveNoComments(Path page) {
        assertThat(snippets(page).filter(snippet -> SHELL.contains(snippet.language())))
                .allSatisfy(snippet -> assertThat(snippet.code()).doesNotContainPattern(SHELL_COMMENT));
    }

    private static void readable(Snippet snippet, org.assertj.core.api.ThrowableAssert.ThrowingCallable reading) {
        assertThatCode(reading).as(snippet.toString()).doesNotThrowAnyException();
    }

    private static Stream<Snippet> in(Path page, String language) {
        return snippets(page).filter(snippet -> snippet.language().equals(language));
    }

    private static Stream<Snippet> snippets(Path page) {
        return Snippet.of(page.toString()).stream();
    }

    /**
     * Whether the snippet is part of an {@code ExampleTest}, word for word. Such a test runs it with another class
     * path.
     */
    private static boolean isExampleOfATest(Snippet snippet) throws IOException {
        try (Stream<Path> tests = Files.walk(Path.of("src/test/java"))) {
            for (Path test : tests.filter(file -> file.toString().endsWith("ExampleIT.java"))
                    .toList()) {
                if (unindented(Files.readString(test)).contains(unindented(snippet.code()))) {
                    return true;
                }
            }
            return false;
        }
    }

    private static String unindented(String code) {
        return code.lines().map(String::strip).collect(Collectors.joining("\n"));
    }
}
