package dev.polyqueue.platform.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.PolyqueueApplication;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertiesPropertySource;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.type.filter.AnnotationTypeFilter;

/** Runs in isolation because it sets a system property with which no server would start. */
@Isolated
class SettingsTest {

    private static final String UNKNOWN = "polyqueue.unknown-on-purpose";

    /** Shared, because finding the settings scans the class path. */
    private static final Settings SETTINGS = new Settings(PolyqueueApplication.class);

    @ParameterizedTest
    @CsvSource({
        "POLYQUEUE_SQS_INFLIGHTLIMITS, POLYQUEUE_SQS_INFLIGHTLIMIT",
        "POLYQUEUE_SQS_IN_FLIGHT_LIMITS, POLYQUEUE_SQS_IN_FLIGHT_LIMIT",
        "POLYQUEUE_OCI_KEYS_0_IT, POLYQUEUE_OCI_KEYS_0_ID",
        "POLYQUEUE_OCI_KEYS_ID, POLYQUEUE_OCI_KEYS_0_ID",
        "polyqueue_data_dri, POLYQUEUE_DATA_DIR",
        "POLYQUEUE_KEY_FILE, POLYQUEUE_KEYS_FILE",
        "POLYQUEUE_STRICT, POLYQUEUE_SQS_STRICT",
        "POLYQUEUE_LENIENT, POLYQUEUE_AWS_LENIENT",
        "POLYQUEUE_PROT, POLYQUEUE_PORT",
        "POLYQUEUE_QUEUE, POLYQUEUE_QUEUES",
        "POLYQUEUE_CORS_ORIGINS, POLYQUEUE_AWS_CORS_ORIGINS",
        "POLYQUE_KEYS_FILE, POLYQUEUE_KEYS_FILE",
        "POLY_QUEUE_KEYS_FILE, POLYQUEUE_KEYS_FILE",
        "POLYQEUE_KEYS_FILE, POLYQUEUE_KEYS_FILE",
        "POLYQUEUE-KEYS-FILE, POLYQUEUE_KEYS_FILE",
        "POLYQUEUE_Keys_File, POLYQUEUE_KEYS_FILE",
        "POLYQUEUE_CONSOLE_ENABLED, POLYQUEUE_CONSOLE",
        "POLYQUEUE_CONSOLE_READ_ONLY, POLYQUEUE_CONSOLE",
        "POLYQUEUE_DISABLE_TEST_TOOLS, POLYQUEUE_TEST_TOOLS",
    })
    void aNearMissIsRefusedWithTheMostSimilarSetting(String variable, String meant) {
        assertThatThrownBy(() -> SETTINGS.check(variables(Map.of(variable, "1"))))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessage("Unknown setting " + variable + " (environment variable). Did you mean " + meant
                        + "? For all settings, see docs/operations/configuration.md.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "POLYQUEUE_FOO",
                "POLYQUEUE_SQS_FOO",
                "POLYQUEUE_SQS",
                "POLYQUEUE_",
                "POLYQUEUE_HOST",
                "POLYQUEUE_ENABLED",
                "POLYQUEUE_ACCESS_KEY",
                "POLYQUEUE_CONSOLE_URL"
            })
    void anyOtherUnknownVariableIsAWarning(String variable) {
        assertThat(SETTINGS.check(variables(Map.of(variable, "secret", "MY_QUEUE_PORT", "1"))))
                .containsExactly("Ignoring the environment variable " + variable
                        + ", which is not a setting. For all settings, see docs/operations/configuration.md.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "POLYQUEUE_KEYS",
                "POLYQUEUE_KEYS_PATH",
                "POLYQUEUE_AWS_KEY_ID",
                "POLYQUEUE_SQS_KEY_ID",
                "POLYQUEUE_SNS_KEYS_0_ID",
                "POLYQUEUE_TLS_CERT",
                "POLYQUEUE_SSL",
                "POLYQUEUE_AUTHENTICATION",
                "POLYQUEUE_REQUIRE_AUTH",
                "POLYQUEUE_OAUTH2_CLIENT_ID",
                "POLYQUEUE_CONSOLE_PASSWORD"
            })
    void anUnknownVariableAboutAccessIsAlwaysRefused(String variable) {
        assertThatThrownBy(() -> SETTINGS.check(variables(Map.of(variable, ""))))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageStartingWith("Unknown setting " + variable + " (environment variable). Did you mean POL");
    }

    @ParameterizedTest
    @CsvSource({
        "--polyqueue.foo=1, Unknown setting --polyqueue.foo (argument).",
        "--polyqueue.oci.foo=1, Unknown setting --polyqueue.oci.foo (argument).",
        "--polyqueue.aws.regoin=1, Did you mean --polyqueue.aws.region?",
        "--polyqueue.oci.keys[0].foo=1, Unknown setting --polyqueue.oci.keys[0].foo (argument).",
        "--polyqueue.aws.region.more=1, Unknown setting --polyqueue.aws.region.more (argument).",
        "--port=1, Did you mean --polyqueue.port?",
        "foo, Unknown argument: foo.",
        "-port=1, Unknown argument: -port=1.",
    })
    void anUnknownArgumentIsRefused(String argument, String message) {
        assertThatThrownBy(() -> SETTINGS.check(arguments(argument)))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining(message);
    }

    @Test
    void anUnknownSystemPropertyIsRefused() {
        StandardEnvironment environment = empty();
        environment
                .getPropertySources()
                .addLast(new PropertiesPropertySource(
                        StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME, System.getProperties()));
        assertThatCode(() -> SETTINGS.check(environment)).doesNotThrowAnyException();
        System.setProperty(UNKNOWN, "1");
        try {
            assertThatThrownBy(() -> SETTINGS.check(environment)).hasMessageContaining(UNKNOWN + " (system property)");
        } finally {
            System.clearProperty(UNKNOWN);
        }
    }

    @Test
    void anUnknownSettingInAFileIsRefused() {
        StandardEnvironment environment = empty();
        environment.getPropertySources().addLast(new MapPropertySource("some file", Map.of("polyqueue.foo", "1")));
        assertThatThrownBy(() -> SETTINGS.check(environment)).hasMessageContaining("polyqueue.foo (some file)");
    }

    /** Checks every spelling, so that no setting that works is refused as unknown. */
    @Test
    void everySpellingThatSpringBootReadsIsAccepted() {
        for (KnownSetting known : all()) {
            Stream<String> lowerCase = known.variables().map(variable -> variable.toLowerCase(Locale.ROOT));
            Stream.concat(known.variables(), lowerCase).forEach(variable -> {
                StandardEnvironment environment = variables(Map.of(variable, "x"));
                assertThat(Binder.get(environment)
                                .bind(known.key(), String.class)
                                .get())
                        .as(variable)
                        .isEqualTo("x");
                assertThatCode(() -> requireKnownName(environment)).as(variable).doesNotThrowAnyException();
            });
            assertThatCode(() -> requireKnownName(arguments("--" + known.key() + "=x")))
                    .doesNotThrowAnyException();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--polyqueue.sqs.inFlightLimit=5",
                "--polyqueue.aws.cors-origins[1]=http://a",
                "--polyqueue.database.wait=1s",
                "--polyqueue.oci.keys[12].id=a",
                "--server.port=0",
                "--server.ssl.enabled=true",
                "--logging.level.root=WARN",
                "--spring.datasource.url=x",
                "--debug"
            })
    void settingsThatSpringBootReadsAreAccepted(String argument) {
        assertThatCode(() -> requireKnownName(arguments(argument))).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({"URL", "JAR", "DOWNLOAD_URL", "IMAGE", "TIMEOUT", "RESET_TIMEOUT"})
    void clientVariablesAreIgnored(String name) {
        assertThat(SETTINGS.check(variables(Map.of("POLYQUEUE_" + name, "any value"))))
                .isEmpty();
    }

    @Test
    void serviceLinkVariablesAreIgnored() {
        Map<String, Object> told = Map.of(
                "POLYQUEUE_SERVICE_HOST", "10.0.0.1",
                "POLYQUEUE_SERVICE_PORT_HTTP", "9324",
                "POLYQUEUE_PORT", "tcp://10.0.0.1:9324",
                "POLYQUEUE_NAME", "/app/polyqueue",
                "POLYQUEUE_ENV_POLYQUEUE_KEYS_FILE", "keys.yaml",
                "POLYQUEUE_PORT_9324_TCP", "tcp://10.0.0.1:9324",
                "POLYQUEUE_PORT_9324_TCP_ADDR", "10.0.0.1",
                "POLYQUEUE_CONSOLE_PORT", "tcp://10.0.0.2:80",
                "POLYQUEUE_CONSOLE_SERVICE_HOST", "10.0.0.2",
                "POLYQUEUER", "somebody else");
        assertThat(SETTINGS.check(variables(told))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "polyqueue.aws.region, not a region!, 'polyqueue.aws.region must be at most 63 letters, digits and hyphens'",
        "polyqueue.aws.cors-origins, foo bar, Each entry in polyqueue.aws.cors-origins must be localhost",
        "polyqueue.aws.cors-origins, https://app.example/, Each entry in polyqueue.aws.cors-origins must be localhost",
        "polyqueue.aws.public-base-url, ftp://x, polyqueue.aws.public-base-url must be a URL such as https://host/path",
        "polyqueue.oci.public-base-url, ftp://x, polyqueue.oci.public-base-url must be a URL such as https://host/path",
        "polyqueue.sqs.in-flight-limit, few, 'polyqueue.sqs.in-flight-limit must be a number, but is \"few\"'",
        "polyqueue.oci.work-request-delay, soon, 'must be a duration such as 500ms, 10s or 2m, but is \"soon\"'",
        "polyqueue.history-size, lots, 'polyqueue.history-size must be a size such as 64MB, but is \"lots\"'",
        "polyqueue.database.user, me, 'polyqueue.database.user is set, but polyqueue.database.url is not'",
        "polyqueue.port, 65536, 'polyqueue.port must be at most 65535, but is \"65536\"'",
        "polyqueue.aws.account, 12x, polyqueue.aws.account must be 12 digits",
        "polyqueue.sqs.in-flight-limit, 0, polyqueue.sqs.in-flight-limit must be at least 1",
        "polyqueue.database.wait, 60, 'polyqueue.database.wait must have a unit, such as 60s or 60ms, but is \"60\"'",
        "polyqueue.mns.keys[1].id, a, 'polyqueue.mns.keys must be numbered from 0 without gaps, but'",
        "polyqueue.oci.region, Berlin, polyqueue.oci.region must be at most 40 lowercase letters",
        "polyqueue.oci.work-request-delay, -1s, polyqueue.oci.work-request-delay must not be negative",
        "polyqueue.database.wait, -1s, 'polyqueue.database.wait must not be negative, but is \"-1000ms\"'",
        "polyqueue.mns.account, 12x, polyqueue.mns.account must be 1 to 20 digits",
        "polyqueue.mns.account, '', polyqueue.mns.account must be 1 to 20 digits",
        "polyqueue.mns.region, CN, polyqueue.mns.region must be at most 40 lowercase letters",
        "polyqueue.push.timeout, 0s, polyqueue.push.timeout must be at least 1ms",
        "polyqueue.push.timeout, 21s, polyqueue.push.timeout must be at most 20s",
        "polyqueue.push.in-flight, 0, polyqueue.push.in-flight must be at least 1",
        "polyqueue.push.in-flight-per-endpoint, 0, polyqueue.push.in-flight-per-endpoint must be at least 1",
        "polyqueue.metrics.queues, -1, polyqueue.metrics.queues must be at least 0",
        "polyqueue.metrics.queues, 10001, polyqueue.metrics.queues must be at most 10000",
        "polyqueue.metrics.refresh, -1s, polyqueue.metrics.refresh must not be negative",
        "polyqueue.oci.keys[0].id, a/b/c, polyqueue.oci.keys[0].key is missing",
        "polyqueue.oci.keys[0].key, /nope.pem, polyqueue.oci.keys[0].id is missing",
    })
    void invalidValuesAreRefusedWithAReason(String key, String value, String message) {
        assertThatThrownBy(() -> SETTINGS.check(arguments("--" + key + "=" + value)))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining(message);
    }

    @Test
    void valuesWithinTheirRangesAreAccepted() {
        assertThatCode(() -> SETTINGS.check(arguments(
                        "--polyqueue.port=0",
                        "--polyqueue.aws.account=123456789012",
                        "--polyqueue.push.timeout=20s",
                        "--polyqueue.metrics.queues=10000",
                        "--polyqueue.metrics.refresh=0s")))
                .doesNotThrowAnyException();
    }

    /** The server does not check defaults against their constraints, so this test does. */
    @Test
    void theDefaultsAreWithinTheirRanges() {
        for (KnownSetting known : all()) {
            String defaultValue = ConfigurationPage.defaultValue(known);
            if (!known.constraints().isEmpty() && !defaultValue.isEmpty()) {
                assertThatCode(() -> SETTINGS.check(arguments("--" + known.key() + "=" + defaultValue)))
                        .doesNotThrowAnyException();
            }
        }
    }

    @Test
    void theErrorForAnUnreadableKeyNamesItsFile() {
        assertThatThrownBy(() -> SETTINGS.check(
                        arguments("--polyqueue.oci.keys[0].id=a/b/c", "--polyqueue.oci.keys[0].key=/nope.pem")))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessage("polyqueue.oci.keys[0].key is neither a key in PEM format nor a readable file: /nope.pem.");
    }

    @Test
    void theHelpFitsOneScreenAndPointsToAllSettings() {
        String text = Usage.answer(new String[] {"--help"});
        assertThat(text.lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
        assertThat(text).contains("--polyqueue.queues=", "--polyqueue.keys-file=", "--polyqueue.ephemeral=");
        assertThat(text).contains(ConfigurationPage.FILE.toString());
        assertThat(text.lines().map(String::strip).filter(line -> line.startsWith("--polyqueue")))
                .hasSizeGreaterThan(2)
                .allSatisfy(line -> requireKnownName(arguments(line.split("[ =]")[0] + "=x")));
    }

    @Test
    void everySettingsRecordIsListed() {
        ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.addIncludeFilter(new AnnotationTypeFilter(ConfigurationProperties.class));
        List<String> found = scanner.findCandidateComponents(PolyqueueApplication.class.getPackageName()).stream()
                .map(BeanDefinition::getBeanClassName)
                .toList();

        assertThat(SettingsRecord.of(PolyqueueApplication.class))
                .as("settings-records.txt")
                .map(each -> each.type().getName())
                .containsExactlyInAnyOrderElementsOf(found);
    }

    private static List<KnownSetting> all() {
        return SettingsRecord.of(PolyqueueApplication.class).stream()
                .flatMap(SettingsRecord::settings)
                .toList();
    }

    /** Checks the names only: the values are invalid for most settings. */
    private void requireKnownName(StandardEnvironment environment) {
        try {
            SETTINGS.check(environment);
        } catch (InvalidSettingException refused) {
            assertThat(refused).hasMessageNotContaining("Unknown");
        }
    }

    private static StandardEnvironment variables(Map<String, Object> variables) {
        StandardEnvironment environment = empty();
        environment
                .getPropertySources()
                .addLast(new SystemEnvironmentPropertySource(
                        StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, variables));
        ForeignVariables.hide(environment);
        return environment;
    }

    private static StandardEnvironment arguments(String... arguments) {
        StandardEnvironment environment = empty();
        environment.getPropertySources().addLast(new SimpleCommandLinePropertySource(arguments));
        return environment;
    }

    private static StandardEnvironment empty() {
        StandardEnvironment environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .forEach(source -> environment.getPropertySources().remove(source.getName()));
        return environment;
    }
}
