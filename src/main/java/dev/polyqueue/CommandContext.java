package dev.polyqueue;

import dev.polyqueue.platform.settings.ForeignVariables;
import dev.polyqueue.platform.settings.SettingAliases;
import dev.polyqueue.platform.settings.Settings;
import java.util.List;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.StandardEnvironment;

/** Gives a command the server's settings and log, but none of its beans. */
final class CommandContext {

    /** These describe a server's start. */
    private static final Map<String, Object> QUIET_LOGGERS = Map.of(
            "logging.level.dev.polyqueue.platform.database.DatabaseStart", "WARN",
            "logging.level.dev.polyqueue.platform.database.EmbeddedDatabase", "WARN",
            "logging.level.dev.polyqueue.platform.database.SchemaMigration", "WARN");

    private CommandContext() {}

    /** The arguments that are not settings. */
    static List<String> files(List<String> arguments) {
        return arguments.stream().filter(each -> !isOption(each)).toList();
    }

    private static boolean isOption(String argument) {
        return argument.startsWith("-");
    }

    static GenericApplicationContext load(List<String> arguments) {
        StandardEnvironment environment = new StandardEnvironment();
        ForeignVariables.hide(environment);
        SpringApplication application = new SpringApplication(CommandContext.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        application.setEnvironment(environment);
        application.setDefaultProperties(QUIET_LOGGERS);
        String[] options = arguments.stream().filter(CommandContext::isOption).toArray(String[]::new);
        GenericApplicationContext context = (GenericApplicationContext) application.run(options);
        new SettingAliases().initialize(context);
        return context;
    }

    /** @throws dev.polyqueue.platform.settings.InvalidSettingException if a setting is unknown or invalid */
    static void checkSettings(ConfigurableEnvironment environment) {
        new Settings(PolyqueueApplication.class).check(environment).forEach(System.err::println);
    }
}
