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
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.util.ClassUtils;
import org.springframework.util.unit.DataSize;

/**
 * The page that lists all settings. The part between its two marks is generated from the settings records: names, types
 * and defaults from the components, ranges from the constraints, and descriptions from the Javadoc. The rest is written
 * by hand.
 */
final class ConfigurationPage {

    static final Path FILE = Path.of("docs/operations/configuration.md");
    private static final String BEGIN = "<!-- settings: written by ConfigurationPageTest, do not edit -->";
    private static final String END = "<!-- end of the settings -->";

    /** The title of each table, by the prefix of the record. */
    private static final Map<String, String> TITLES = Map.ofEntries(
            Map.entry("polyqueue", "The server"),
            Map.entry("polyqueue.init-scripts", "Init scripts"),
            Map.entry("polyqueue.aws", "Amazon SQS and SNS"),
            Map.entry("polyqueue.sqs", "Amazon SQS"),
            Map.entry("polyqueue.sns", "Amazon SNS"),
            Map.entry("polyqueue.lambda", "Lambda functions"),
            Map.entry("polyqueue.oci", "OCI Queue"),
            Map.entry("polyqueue.mns", "Alibaba Cloud MNS"),
            Map.entry("polyqueue.push", "Pushes to HTTP endpoints"),
            Map.entry("polyqueue.invoke", "Lambda invocations"),
            Map.entry("polyqueue.oidc", "OpenID Connect"),
            Map.entry("polyqueue.archive", "Archives"),
            Map.entry("polyqueue.metrics", "Metrics"),
            Map.entry("polyqueue.tracing", "Traces"));

    private static final Map<Class<?>, String> TYPES = Map.of(
            Boolean.class, "`true`, `false`",
            Integer.class, "number",
            Long.class, "number",
            Double.class, "number",
            Duration.class, "duration",
            DataSize.class, "size",
            Path.class, "path",
            String.class, "string");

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
                .as("run this test with -Dconfiguration.write=true to regenerate the tables")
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
                .map(entry -> "## " + title(entry.getKey()) + "\n\n"
                        + "| Setting | Environment variable | Values | Default | Description |\n"
                        + "| --- | --- | --- | --- | --- |\n"
                        + entry.getValue().stream().map(this::row).collect(Collectors.joining()) + "\n")
                .collect(Collectors.joining());
    }

    private static String title(String prefix) {
        return Objects.requireNonNull(TITLES.get(prefix), "add a title for " + prefix);
    }

    private String row(KnownSetting setting) {
        return Stream.of(
                        code(setting.key()),
                        code(setting.variables().findFirst().orElseThrow()),
                        values(setting),
                        defaultValue(setting).isEmpty() ? "" : code(defaultValue(setting)),
                        meaning(setting))
                .map(cell -> cell.replace("|", "\\|"))
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    private static String values(KnownSetting setting) {
        String range = range(setting);
        return range.isEmpty() ? type(setting) : type(setting) + ", " + range;
    }

    private static String type(KnownSetting setting) {
        Class<?> type = ClassUtils.resolvePrimitiveIfNecessary(setting.type());
        if (type.isEnum()) {
            return Stream.of(type.getEnumConstants())
                    .map(constant ->
                            code(constant.toString().toLowerCase(Locale.ROOT).replace('_', '-')))
                    .collect(Collectors.joining(", "));
        }
        if (setting.kind() != Kind.ONE) {
            return setting.kind() == Kind.LIST ? "list" : "map";
        }
        return Objects.requireNonNull(TYPES.get(type), "add a name for the type of " + setting.key());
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
            return "at least " + time(least.days(), least.hours(), least.minutes(), least.seconds(), least.millis());
        }
        if (constraint instanceof DurationMax most) {
            return "at most " + time(most.days(), most.hours(), most.minutes(), most.seconds(), most.millis());
        }
        if (constraint instanceof Pattern pattern) {
            return pattern.message().replaceFirst("^must be ", "");
        }
        throw new IllegalArgumentException("say here how " + constraint + " reads");
    }

    /** Writes a duration in the largest unit that divides it. */
    private static String time(long days, long hours, long minutes, long seconds, long millis) {
        Duration time = Duration.ofDays(days)
                .plusHours(hours)
                .plusMinutes(minutes)
                .plusSeconds(seconds)
                .plusMillis(millis);
        ChronoUnit unit = Stream.of(ChronoUnit.DAYS, ChronoUnit.HOURS, ChronoUnit.MINUTES, ChronoUnit.SECONDS)
                .filter(each -> time.toMillis() % each.getDuration().toMillis() == 0)
                .findFirst()
                .orElse(ChronoUnit.MILLIS);
        return DurationStyle.SIMPLE.print(time, time.isZero() ? ChronoUnit.SECONDS : unit);
    }

    private String meaning(KnownSetting setting) {
        String text = descriptions.of(setting);
        return text.isEmpty() ? "" : text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }

    private static String code(String text) {
        return "`" + text + "`";
    }

    /** The default value, or an empty string if there is none. */
    static String defaultValue(KnownSetting setting) {
        DefaultValue defaultValue = setting.parameter().getAnnotation(DefaultValue.class);
        return defaultValue == null ? "" : String.join(",", defaultValue.value());
    }
}
