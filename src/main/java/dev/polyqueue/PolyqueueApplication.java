package dev.polyqueue;

import dev.polyqueue.command.Commands;
import dev.polyqueue.launcher.Launcher;
import dev.polyqueue.platform.FatalErrors;
import dev.polyqueue.platform.HeadStart;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import dev.polyqueue.platform.settings.Usage;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.security.autoconfigure.UserDetailsServiceAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.WebMvcObservationAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.error.ErrorMvcAutoConfiguration;

/** The main class. {@link StartSequence} runs before the first bean is created. */
@SpringBootApplication(
        proxyBeanMethods = false,
        exclude = {
            ErrorMvcAutoConfiguration.class,
            UserDetailsServiceAutoConfiguration.class,
            WebMvcObservationAutoConfiguration.class
        })
@EnableConfigurationProperties(PolyqueueSettings.class)
public class PolyqueueApplication {

    /** Starts the server, unless the arguments ask for the help, the version or a command. */
    public static void main(String[] args) {
        if (args.length == 1 && Launcher.isCommand(args[0])) {
            System.exit(Launcher.run(args[0]));
        }
        List<String> arguments = extractSystemProperties(args);
        if (!arguments.isEmpty() && !arguments.getFirst().startsWith("-") && !arguments.contains("--version")) {
            System.exit(Commands.run(PolyqueueApplication.class, arguments));
        }
        String answer = Usage.answer(args);
        if (answer == null) {
            startServer(arguments);
        } else {
            System.out.print(answer);
        }
    }

    private static void startServer(List<String> arguments) {
        HeadStart.begin();
        // Logging is not set up yet, and standard output may be reserved for JSON logs
        System.err.println("Polyqueue is starting");
        SpringApplication application = new SpringApplication(PolyqueueApplication.class);
        FatalErrors.installFor(application);
        application.run(arguments.toArray(String[]::new));
    }

    /**
     * Turns {@code -Dname=value} arguments into system properties and returns the other arguments. Users of ElasticMQ's
     * image pass such options after the program name.
     */
    private static List<String> extractSystemProperties(String[] args) {
        List<String> others = new ArrayList<>();
        for (String argument : args) {
            if (argument.matches("(?s)-D[^=]+=.*")) {
                String[] property = argument.substring(2).split("=", 2);
                System.setProperty(property[0], property[1]);
            } else {
                others.add(argument);
            }
        }
        return others;
    }
}
