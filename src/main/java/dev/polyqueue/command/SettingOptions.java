package dev.polyqueue.command;

import dev.polyqueue.platform.settings.ForeignVariables;
import dev.polyqueue.platform.settings.SettingAliases;
import dev.polyqueue.platform.settings.Settings;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.StandardEnvironment;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The options {@code --<setting>=<value>}. Gives a command the server's settings and log, but none of its beans. */
@Command(footer = "%nAlso takes the server's settings, as variables or as --<setting>=<value>.")
final class SettingOptions {

    private static final Pattern SETTING = Pattern.compile("(?s)--([^=]+\\..*|(debug|trace)(=.*)?)");

    /** These describe a server's start. */
    private static final Map<String, Object> QUIET_LOGGERS = Map.of(
            "logging.level.dev.polyqueue.platform.database.DatabaseStart", "WARN",
            "logging.level.dev.polyqueue.platform.database.EmbeddedDatabase", "WARN",
            "logging.level.dev.polyqueue.platform.database.SchemaMigration", "WARN");

    private final Class<?> application;

    @Spec(Spec.Target.MIXEE)
    CommandSpec command = CommandSpec.create();

    SettingOptions(Class<?> application) {
        this.application = application;
    }

    /** Makes the parser leave the settings to this class, in the commands that have it. */
    static void allowIn(CommandLine line) {
        line.getSubcommands().values().stream()
                .filter(command -> command.getMixins().values().stream().anyMatch(SettingOptions.class::isInstance))
                .forEach(command -> command.setUnmatchedArgumentsAllowed(true));
    }

    List<String> given() {
        return command.commandLine().getUnmatchedArguments();
    }

    /** @throws ParameterException if an argument is neither one of the command's own nor like a setting */
    GenericApplicationContext load() {
        List<String> given = given();
        List<String> unknown =
                given.stream().filter(SETTING.asMatchPredicate().negate()).toList();
        if (!unknown.isEmpty()) {
            throw new UnmatchedArgumentException(command.commandLine(), unknown);
        }
        StandardEnvironment environment = new StandardEnvironment();
        ForeignVariables.hideFromCommand(environment);
        SpringApplication empty = new SpringApplication(NoBeans.class);
        empty.setWebApplicationType(WebApplicationType.NONE);
        empty.setEnvironment(environment);
        empty.setDefaultProperties(QUIET_LOGGERS);
        GenericApplicationContext context = (GenericApplicationContext) empty.run(given.toArray(String[]::new));
        new SettingAliases().initialize(context);
        return context;
    }

    /** @throws dev.polyqueue.platform.settings.InvalidSettingException if a setting is unknown or invalid */
    void check(ConfigurableEnvironment environment, Terminal terminal) {
        new Settings(application).check(environment).forEach(terminal::error);
    }

    /** Spring needs a class to start from. */
    static final class NoBeans {}
}
