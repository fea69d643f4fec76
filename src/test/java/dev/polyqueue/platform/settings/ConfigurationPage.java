package dev.polyqueue.platform.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.platform.settings.KnownSetting.Kind;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * The page that lists all settings. The part between its two marks is generated from the settings records: names, types and
 * defaults from the components, ranges from the constraints, and descriptions from the Javadoc. The rest is written by hand.
 */
final class ConfigurationPage {

    private static final Path FILE = Path.of("docs", "configuration.md");
    private static final String BEGIN = "<!-- settings: written by ConfigurationPageTest, do not edit -->";
    private static final String END = "<!-- end of the settings -->";

    /** The title of each table, by the prefix of the record. */
    private static final Map<String, String> TITLES = Map.of(
            "polyqueue", "The server",
            "polyqueue.sqs", "Amazon SQS",
            "polyqueue.sns", "Amazon SNS",
            "polyqueue.oci", "OCI Queue",
            "polyqueue.mns", "Alibaba Cloud MNS",
            "polyqueue.push", "Pushes of topics to HTTP endpoints",
            "polyqueue.oidc", "OpenID Connect",
            "polyqueue.metrics", "Metrics",
            "polyqueue.tracing", "Traces");

    private final List<SettingsRecord> records;
    private final ParameterDescriptions descriptions = new ParameterDescriptions();

    /** @param application the class beside which the settings records are listed */
    ConfigurationPage(Class<?> application) {
        this.records = SettingsRecord.of(application);
    }

    /** Fails if the page is outdated. With {@code -Dconfiguration.write=true}, writes the page first. */
    void assertCurrent() throws IOException {
        String page = Files.readString(FILE);
        assertThat(page).containsSubsequence(BEGIN, END);
        String current =
                page.substring(0, page.indexOf(BEGIN)) + BEGIN + "\n\n" + tables() + page.substring(page.indexOf(END));
        if (Boolean.getBoolean("configuration.write")) {
            Files.writeString(FILE, current);
        }
        assertThat(FILE)
                .as("run this test with -Dconfiguration.write=true to write the tables anew")
                .content()
                .isEqualTo(current);
    }

    /** The settings without a description. */
    List<String> withoutMeaning() {
        return records.stream()
                .flatMap(SettingsRecord::settings)
                .filter(setting -> descriptions.of(setting).isEmpty())
                .map(KnownSetting::key)
                .toList();
    }

    private String tables() {
        Map<String, List<KnownSetting>> byPrefix = new LinkedHashMap<>();
        for (SettingsRecord record : records) {
            byPrefix.computeIfAbsent(record.prefix(), prefix -> new ArrayList<>())
                    .addAll(record.settings().toList());
        }
        return byPrefix.entrySet().stream()
                .map(entry -> "## " + TITLES.getOrDefault(entry.getKey(), "`" + entry.getKey() + ".*`") + "\n\n"
                        + "| Setting | Environment variable | Type | Default | Range | Meaning |\n"
                        + "| --- | --- | --- | --- | --- | --- |\n"
                        + entry.getValue().stream().map(this::row).collect(Collectors.joining()) + "\n")
                .collect(Collectors.joining());
    }

    private String row(KnownSetting setting) {
        return Stream.of(
                        code(setting.key()),
                        code(setting.variables().findFirst().orElseThrow()),
                        type(setting),
                        setting.defaultValue().isEmpty() ? "none" : code(setting.defaultValue()),
                        range(setting),
                        meaning(setting))
                .map(cell -> cell.replace("|", "\\|"))
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    private static String type(KnownSetting setting) {
        Class<?> type = setting.type();
        if (type.isEnum()) {
            return Stream.of(type.getEnumConstants())
                    .map(constant ->
                            code(constant.toString().toLowerCase(Locale.ROOT).replace('_', '-')))
                    .collect(Collectors.joining(", "));
        }
        if (setting.kind() != Kind.ONE) {
            return setting.kind() == Kind.LIST ? "list" : "map";
        }
        if (type == boolean.class) {
            return "`true`, `false`";
        }
        if (type == Duration.class) {
            return "time";
        }
        return type.isPrimitive() ? "number" : "text";
    }

    private static String range(KnownSetting setting) {
        return setting.constraints().stream()
                .map(ConfigurationPage::range)
                .collect(Collectors.joining(", "))
                .replaceFirst("^at least (\\S+), at most ", "$1 to ");
    }

    private static String range(Annotation constraint) {
        if (constraint instanceof Min least) {
            return "at least " + least.value();
        }
        if (constraint instanceof Max most) {
            return "at most " + most.value();
        }
        if (constraint instanceof DurationMin least) {
            return "at least " + text(Duration.ofSeconds(least.seconds()).plusMillis(least.millis()));
        }
        if (constraint instanceof DurationMax most) {
            return "at most " + text(Duration.ofSeconds(most.seconds()).plusMillis(most.millis()));
        }
        if (constraint instanceof Pattern pattern) {
            return pattern.message().replaceFirst("^must be (of )?", "");
        }
        throw new IllegalArgumentException("say here how " + constraint + " reads");
    }

    private static String text(Duration time) {
        return time.toMillis() % 1000 == 0 ? time.toSeconds() + "s" : time.toMillis() + "ms";
    }

    private String meaning(KnownSetting setting) {
        String text = descriptions.of(setting);
        return text.isEmpty() ? "" : text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }

    private static String code(String text) {
        return "`" + text + "`";
    }
}
