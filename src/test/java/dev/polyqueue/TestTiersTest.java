package dev.polyqueue;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.properties.HasAnnotations;
import dev.polyqueue.junit.PolyqueueTest;
import dev.polyqueue.testing.CitusCluster;
import dev.polyqueue.testing.Sample;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestClasses;
import dev.polyqueue.testing.TestPostgres;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.springframework.boot.test.system.CapturedOutput;

/**
 * Keeps {@code mvn verify} quick, portable and free of skipped tests, by following the calls of each test that is not
 * {@link Slow}.
 */
class TestTiersTest {

    /** The methods that start a server, a process, a container or a browser, or that skip a test. */
    private static final Pattern SLOW_CALL = Pattern.compile(String.join(
            "|",
            ".*\\.TestServer\\.run\\(.*",
            ".*\\.EmbeddedPostgres\\.start\\(.*",
            "java\\.lang\\.(ProcessBuilder\\.start|Runtime\\.exec).*",
            "org\\.testcontainers\\..*\\.start\\(.*",
            "org\\.openqa\\.selenium\\..*",
            "org\\.(junit|assertj)\\..*\\.Assumptions\\..*"));

    /**
     * What commonly works only on Linux: its file systems, loopback addresses besides 127.0.0.1, and resolving the
     * machine's own name.
     */
    private static final Pattern NEEDS_LINUX =
            Pattern.compile("\"/(proc|sys)\\b|127\\.0\\.0\\.(?![01]\\b)\\d|\\.getLocalHost\\(");

    /** The classes that start what all tests share. */
    private static final Set<String> SHARED =
            Set.of(SharedServer.class.getName(), TestPostgres.class.getName(), CitusCluster.class.getName());

    /** It starts servers, but nobody may skip it, because a mistake would lock users out of their data. */
    private static final String ALWAYS_QUICK = "StoredFormatsIT";

    private static final JavaClasses TESTS = TestClasses.in("dev.polyqueue");

    /** Each is a package, a space and a location such as {@code (Name.java:12)}. ArchUnit doesn't see strings. */
    private static final Set<String> LINES_THAT_NEED_LINUX = linesThatNeedLinux();

    @Test
    void testsThatStartSomethingOrCanBeSkippedAreSlow() {
        List<String> violations = TESTS.stream()
                .filter(type -> outermost(type).getName().matches(".*(IT|Test)") && !isSlow(type))
                .filter(type -> !type.getSimpleName().equals(ALWAYS_QUICK))
                .filter(type -> !type.getModifiers().contains(JavaModifier.ABSTRACT))
                .filter(type -> type.isTopLevelClass() || type.isAnnotatedWith("org.junit.jupiter.api.Nested"))
                .flatMap(TestTiersTest::violations)
                .sorted()
                .toList();

        assertThat(violations)
                .withFailMessage("Use a SharedServer, or mark these with @Slow:%n%s", String.join("\n", violations))
                .isEmpty();
    }

    /** The client would look for an installed server, which only a developer's machine has. */
    @Test
    void testsThatUseTheJUnitClientAreSamples() {
        assertThat(TESTS.stream()
                        .filter(type -> type.isAnnotatedWith(PolyqueueTest.class))
                        .map(TestTiersTest::outermost))
                .as("Classes that need @Sample")
                .isNotEmpty()
                .allMatch(type -> type.isAnnotatedWith(Sample.class));
    }

    /** A second capture takes the output away from the first. */
    @Test
    void testsThatCaptureOutputTakeTurns() {
        assertThat(TESTS.stream()
                        .flatMap(type -> type.getMethods().stream())
                        .filter(method -> method.getRawParameterTypes().stream()
                                .anyMatch(type -> type.isEquivalentTo(CapturedOutput.class)))
                        .filter(method -> !method.isAnnotatedWith(ResourceLock.class)
                                && !method.getOwner().isAnnotatedWith(ResourceLock.class)))
                .as("Tests that lack @ResourceLock(Resources.SYSTEM_OUT)")
                .isEmpty();
    }

    @Test
    void testsHideTheUsersVariablesFromChildProcesses() {
        assertThat(TESTS.stream()
                        .filter(type -> !type.getPackageName().startsWith(PolyqueueTest.class.getPackageName()))
                        .filter(type -> type.getConstructorCallsFromSelf().stream()
                                .anyMatch(call -> call.getTargetOwner().isEquivalentTo(ProcessBuilder.class)))
                        .map(JavaClass::getSimpleName))
                .as("Use TestEnvironment.process instead of new ProcessBuilder")
                .containsExactly("TestEnvironment");
    }

    /** Each client has its own threads and connections, and by default waits forever. */
    @Test
    void onlyTestsWithSpecialNeedsBuildAnHttpClient() {
        assertThat(TESTS.stream()
                        .filter(type -> !type.getPackageName().startsWith(PolyqueueTest.class.getPackageName()))
                        .filter(type -> type.getMethodCallsFromSelf().stream()
                                .anyMatch(call -> call.getTargetOwner().isEquivalentTo(HttpClient.class)
                                        && call.getName().matches("newHttpClient|newBuilder")))
                        .map(type -> outermost(type).getSimpleName()))
                .as("Use Http instead of building an HttpClient")
                .containsOnly(
                        "Http",
                        "AbandonedConnectionsIT", // TLS, and new connections
                        "MisbehavingClientsIT", // TLS, and HTTP/2
                        "OidcOutageIT", // cookies
                        "SwaggerUiIT", // redirects
                        "TlsIT");
    }

    /** The pool has few threads, so one test's long poll would hold up another test. */
    @Test
    void testsDoNotBlockOnTheCommonPool() {
        assertThat(TESTS.stream()
                        .flatMap(type -> type.getMethodCallsFromSelf().stream())
                        .filter(call -> call.getTargetOwner().isEquivalentTo(CompletableFuture.class)
                                && call.getName().matches("(supply|run)Async")
                                && call.getTarget().getRawParameterTypes().size() == 1)
                        .map(JavaAccess::getSourceCodeLocation))
                .as("Use Background, or pass an executor")
                .isEmpty();
    }

    private static Stream<String> violations(JavaClass test) {
        if (isConditional(test)) {
            return Stream.of(test.getName() + " can be skipped");
        }
        return test.getClassHierarchy().stream()
                .flatMap(type -> type.getCodeUnits().stream())
                .filter(code -> !isMarked(code) && isCalledByJUnit(code))
                .flatMap(code -> (isConditional(code) ? Optional.of("can be skipped") : slowCall(code, new HashSet<>()))
                        .map(reason -> test.getName() + "#" + code.getName() + " " + reason).stream());
    }

    /** Returns a slow call that the code makes, directly or through other test code. */
    private static Optional<String> slowCall(JavaCodeUnit code, Set<JavaCodeUnit> visited) {
        if (!visited.add(code) || SHARED.contains(outermost(code.getOwner()).getName())) {
            return Optional.empty();
        }
        for (JavaAccess<?> access : code.getAccessesFromSelf()) {
            if (SLOW_CALL.matcher(access.getTarget().getFullName()).matches()) {
                return Optional.of("calls %s.%s %s"
                        .formatted(
                                access.getTargetOwner().getSimpleName(),
                                access.getName(),
                                access.getSourceCodeLocation()));
            }
            if (LINES_THAT_NEED_LINUX.contains(
                    code.getOwner().getPackageName() + " " + access.getSourceCodeLocation())) {
                return Optional.of("needs Linux, and so @EnabledOnOs too " + access.getSourceCodeLocation());
            }
        }
        return code.getAccessesFromSelf().stream()
                .flatMap(TestTiersTest::executedBy)
                .flatMap(next -> slowCall(next, visited).stream())
                .findFirst();
    }

    private static Set<String> linesThatNeedLinux() {
        Path sources = Path.of("src", "test", "java");
        Set<String> found = new HashSet<>();
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".java")).toList()) {
                String packageName =
                        sources.relativize(file.getParent()).toString().replace(File.separatorChar, '.');
                List<String> lines = Files.readAllLines(file);
                for (int i = 0; i < lines.size(); i++) {
                    if (NEEDS_LINUX.matcher(lines.get(i)).find()) {
                        found.add("%s (%s:%s)".formatted(packageName, file.getFileName(), i + 1));
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }

    /** The called method, and the static initializer of the class that is used. */
    private static Stream<JavaCodeUnit> executedBy(JavaAccess<?> access) {
        Optional<? extends JavaCodeUnit> called =
                access instanceof JavaCodeUnitAccess<?> call ? call.getTarget().resolveMember() : Optional.empty();
        return Stream.concat(called.stream(), access.getTargetOwner().getStaticInitializer().stream());
    }

    /** Tests, lifecycle methods, argument sources and initializers are those that no other code calls. */
    private static boolean isCalledByJUnit(JavaCodeUnit code) {
        return code.isConstructor() || code.getAccessesToSelf().isEmpty();
    }

    private static boolean isConditional(HasAnnotations<?> element) {
        return element.getAnnotations().stream()
                .map(annotation -> annotation.getRawType())
                .anyMatch(type -> type.getName().matches("org\\.junit\\..*\\.(Enabled|Disabled)\\w*")
                        || (type.getName().startsWith("dev.polyqueue.") && isConditional(type)));
    }

    private static boolean isSlow(JavaClass type) {
        return type.getClassHierarchy().stream().anyMatch(TestTiersTest::isMarked)
                || type.getEnclosingClass().filter(TestTiersTest::isSlow).isPresent();
    }

    private static boolean isMarked(HasAnnotations<?> element) {
        return element.isMetaAnnotatedWith(Slow.class);
    }

    private static JavaClass outermost(JavaClass type) {
        return type.getEnclosingClass().map(TestTiersTest::outermost).orElse(type);
    }
}
