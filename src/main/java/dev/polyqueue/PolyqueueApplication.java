package dev.polyqueue;

import dev.polyqueue.security.keys.KeysFile;
import dev.polyqueue.api.mns.MnsKeys;
import dev.polyqueue.api.mns.provisioning.MnsPart;
import dev.polyqueue.api.oci.OciKeys;
import dev.polyqueue.api.oci.provisioning.OciPart;
import dev.polyqueue.platform.FatalErrors;
import dev.polyqueue.platform.StartChecks;
import dev.polyqueue.platform.database.DatabaseInitializer;
import dev.polyqueue.platform.settings.BadSetting;
import dev.polyqueue.platform.settings.Settings;
import dev.polyqueue.platform.settings.Usage;
import dev.polyqueue.provisioning.QueueFiles;
import dev.polyqueue.api.aws.sqs.SqsKeys;
import dev.polyqueue.api.aws.sqs.provisioning.SqsPart;
import java.util.List;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.webmvc.autoconfigure.WebMvcObservationAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.error.ErrorMvcAutoConfiguration;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The server. */
@SpringBootApplication(proxyBeanMethods = false, exclude = {ErrorMvcAutoConfiguration.class, WebMvcObservationAutoConfiguration.class})
public class PolyqueueApplication {

    private static final Settings SETTINGS = new Settings(PolyqueueApplication.class);



    /** Starts the server, or prints the help or the version if the arguments ask for it. */
    public static void main(String[] args) {
        prepareJava();
        String answer = Usage.answer(args, PolyqueueApplication.class);
        if (answer != null) {
            System.out.print(answer);
            return;
        }
        SpringApplication server;
        try {
            server = application(args);
        } catch (BadSetting mistake) {
            System.err.println("Cannot start. " + mistake.sentence());
            System.exit(1);
            return;
        }
        FatalErrors.endProcessOf(server);
        server.run(args);
    }

    /**
     * Prepares the server without starting it. First reports mistakes that can be found before Spring Boot starts, because
     * that takes longer; {@link StartChecks} finds the others.
     *
     * @throws BadSetting for an unknown setting or for mistakes in queue files
     */
    public static SpringApplication application(String[] args) {
        SETTINGS.refuseUnknown(args);
        QueueFiles queues = queueFiles();
        queues.readEarly(args);
        return application(queues);
    }

    /** Prepares the server without starting it, for tests that run it in their own process. */
    public static SpringApplication application() {
        return application(queueFiles());
    }

    private static QueueFiles queueFiles() {
        return new QueueFiles(List.of(new SqsPart(), new OciPart(), new MnsPart()));
    }

    private static SpringApplication application(QueueFiles queues) {
        System.setProperty("spring.backgroundpreinitializer.ignore", "true"); // prepares parts that are not needed yet
        SpringApplication application = new SpringApplication(PolyqueueApplication.class);
        KeysFile keys = new KeysFile(List.of(new SqsKeys(), new OciKeys(), new MnsKeys()));
        application.addInitializers(new StartChecks(SETTINGS), keys, queues, new DatabaseInitializer());
        return application;
    }

    /** Sets properties that Java reads only once, so it must be called first. Those that the user has set stay. */
    public static void prepareJava() {
        // Spring calls most methods only once, and native code does that sooner than code that must be generated first
        System.getProperties().putIfAbsent("jdk.reflect.useNativeAccessorOnly", "true");
        if (Runtime.getRuntime().availableProcessors() <= 2) {
            // else the common pool has a single thread, and Java starts a new one for each asynchronous task
            System.getProperties().putIfAbsent("java.util.concurrent.ForkJoinPool.common.parallelism", "2");
        }
    }
}
