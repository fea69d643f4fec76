package dev.polyqueue.platform.settings;

import dev.polyqueue.platform.spelling.Spelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Checks the names of the settings that a user has given. */
final class GivenSettings {

    private static final String NAME = "polyqueue";
    private static final String OPTION = "--";
    private static final String VARIABLE = "environment variable";

    /** Prefixes of Spring Boot's settings, whose full names are not known here. */
    private static final List<String> PREFIXES =
            List.of("server.", "spring.", "logging.", "management.", "springdoc.", "info.");

    private static final Set<String> SWITCHES = Set.of("debug", "trace");

    /**
     * A cheap filter that spares most variables the spelling comparison. A misspelled POLYQUEUE still has one half
     * right.
     */
    private static final Pattern RESEMBLES_OURS = Pattern.compile("^POL|QU", Pattern.CASE_INSENSITIVE);

    private final Supplier<List<KnownSetting>> known;

    /** @param known all settings; only called if the user has given one */
    GivenSettings(Supplier<List<KnownSetting>> known) {
        this.known = known;
    }

    /** @throws InvalidSettingException for the first command-line argument that is not a setting */
    void refuseUnknownArguments(List<String> arguments) {
        for (String argument : arguments) {
            if (!argument.startsWith(OPTION) || argument.equals(OPTION)) {
                throw new InvalidSettingException("Unknown argument: " + argument
                        + ". Write settings like --polyqueue.port=9324. " + Usage.ALL_SETTINGS);
            }
            String name = argument.substring(OPTION.length()).split("=", 2)[0];
            refuseUnknown(name, () -> "argument", OPTION);
            if (!isOurs(name) && PREFIXES.stream().noneMatch(name::startsWith) && !SWITCHES.contains(name)) {
                throw unknown(
                        OPTION + name, "argument", suggestion(NAME + "." + name).map(OPTION::concat));
            }
        }
    }

    /**
     * Checks environment variables. Other programs may use the same prefix, so only near misses are refused.
     *
     * @return a warning for each remaining unknown variable with the prefix
     * @throws InvalidSettingException for the first near miss
     */
    List<String> checkVariables(Set<String> names) {
        List<String> warnings = new ArrayList<>();
        for (String name : new TreeSet<>(names)) {
            if (isOurs(name)) { // Docker allows dots in names
                refuseUnknown(name, () -> VARIABLE, "");
            } else if (RESEMBLES_OURS.matcher(name).find()
                    && known.get().stream().noneMatch(setting -> setting.matchesVariable(name))) {
                refuseNearMiss(name);
                if (isOurs(name, '_')) {
                    warnings.add("Ignoring the environment variable " + name + ", which is not a setting. "
                            + Usage.ALL_SETTINGS);
                }
            }
        }
        return warnings;
    }

    private void refuseNearMiss(String name) {
        String upper = name.toUpperCase(Locale.ROOT).replace('-', '_');
        List<String> candidates = known.get().stream()
                .flatMap(KnownSetting::variables)
                .filter(variable -> NearMisses.isAboutSecurity(upper) || NearMisses.isNear(upper, variable))
                .toList();
        if (!candidates.isEmpty()) {
            throw unknown(name, VARIABLE, Spelling.nearest(upper, candidates.stream()));
        }
    }

    /**
     * Checks that a setting exists, unless it belongs to Spring Boot or another program.
     *
     * @param origin where it was set, for the error message; lazy because the lookup is slow
     * @param prefix the text before the name at its origin, such as {@code --}
     * @throws InvalidSettingException if the setting does not exist
     */
    void refuseUnknown(String name, Supplier<String> origin, String prefix) {
        if (isOurs(name)) {
            ConfigurationPropertyName given = ConfigurationPropertyName.adapt(name, '.');
            if (known.get().stream().noneMatch(setting -> setting.matches(given))) {
                throw unknown(prefix + name, origin.get(), suggestion(name).map(prefix::concat));
            }
        }
    }

    private static InvalidSettingException unknown(String name, String origin, Optional<String> meant) {
        return new InvalidSettingException("Unknown setting " + name + " (" + origin + "). "
                + meant.map(each -> "Did you mean " + each + "? ").orElse("")
                + Usage.ALL_SETTINGS);
    }

    private Optional<String> suggestion(String name) {
        return Spelling.suggestion(name, known.get().stream().map(KnownSetting::key));
    }

    private static boolean isOurs(String name) {
        return isOurs(name, '.') || isOurs(name, '[');
    }

    private static boolean isOurs(String name, char separator) {
        return name.length() > NAME.length()
                && name.charAt(NAME.length()) == separator
                && name.regionMatches(true, 0, NAME, 0, NAME.length());
    }
}
