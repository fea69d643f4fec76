package dev.polyqueue.platform.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.core.env.CommandLinePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.function.SingletonSupplier;

/**
 * Checks the settings of an application. Their names, types and constraints come from its
 * {@code @ConfigurationProperties} records.
 */
public final class Settings {

    private static final String SYSTEM_PROPERTY = "system property";

    private final List<SettingsRecord> records;
    private final GivenSettings given;
    private final Constraints constraints = new Constraints();

    /** @param application the class whose package contains the list of settings records */
    public Settings(Class<?> application) {
        this.records = SettingsRecord.of(application);
        this.given = new GivenSettings(SingletonSupplier.of(
                () -> records.stream().flatMap(SettingsRecord::settings).toList()));
    }

    /**
     * Checks all settings, including those in files, before anything starts.
     *
     * @return warnings about environment variables that are ignored
     * @throws InvalidSettingException for the first setting that is unknown or has an invalid value
     */
    public List<String> check(ConfigurableEnvironment environment) {
        List<String> warnings = new ArrayList<>();
        environment.getPropertySources().forEach(source -> checkNames(source, warnings));
        Binder binder = Binder.get(environment);
        try {
            for (SettingsRecord each : records) {
                if (isAnySet(each.prefix(), environment)) { // the defaults are valid
                    binder.bindOrCreate(each.prefix(), each.type());
                    each.settings().forEach(setting -> constraints.check(setting, binder));
                }
            }
        } catch (BindException unreadable) {
            throw new InvalidSettingException(InvalidSettingException.describe(unreadable), unreadable);
        }
        return warnings;
    }

    private static boolean isAnySet(String prefix, ConfigurableEnvironment environment) {
        ConfigurationPropertyName name = ConfigurationPropertyName.of(prefix);
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            if (source.containsDescendantOf(name) != ConfigurationPropertyState.ABSENT) {
                return true;
            }
        }
        return false;
    }

    private void checkNames(PropertySource<?> source, List<String> warnings) {
        switch (source) {
            case CommandLinePropertySource<?> args -> {
                String nonOption = args.getProperty(CommandLinePropertySource.DEFAULT_NON_OPTION_ARGS_PROPERTY_NAME);
                given.refuseUnknownArguments(
                        nonOption != null
                                ? List.of(nonOption)
                                : Stream.of(args.getPropertyNames())
                                        .map("--"::concat)
                                        .toList());
            }
            case SystemEnvironmentPropertySource variables ->
                warnings.addAll(given.checkVariables(variables.getSource().keySet()));
            case EnumerablePropertySource<?> others -> {
                for (String name : others.getPropertyNames()) {
                    given.refuseUnknown(name, () -> origin(name, others), "");
                }
            }
            default -> {}
        }
    }

    private static String origin(String name, PropertySource<?> source) {
        if (source.getSource() == System.getProperties()) {
            return SYSTEM_PROPERTY;
        }
        Origin known = OriginLookup.getOrigin(source, name);
        return known != null ? known.toString() : source.getName();
    }
}
