package dev.polyqueue;

import dev.polyqueue.admin.AdminConfiguration;
import dev.polyqueue.admin.console.ConsoleConfiguration;
import dev.polyqueue.admin.console.ConsoleServlets;
import dev.polyqueue.security.keys.KeysConfiguration;
import dev.polyqueue.security.keys.KeysFile;
import dev.polyqueue.api.mns.MnsConfiguration;
import dev.polyqueue.api.mns.MnsKeys;
import dev.polyqueue.api.mns.push.PushConfiguration;
import dev.polyqueue.api.mns.provisioning.MnsPart;
import dev.polyqueue.api.oci.OciConfiguration;
import dev.polyqueue.api.oci.OciKeys;
import dev.polyqueue.api.oci.provisioning.OciPart;
import dev.polyqueue.platform.EngineConfiguration;
import dev.polyqueue.platform.FatalErrors;
import dev.polyqueue.platform.PlatformConfiguration;
import dev.polyqueue.platform.StartChecks;
import dev.polyqueue.platform.cluster.ClusterConfiguration;
import dev.polyqueue.platform.database.DatabaseInitializer;
import dev.polyqueue.platform.openapi.SwaggerUiServlet;
import dev.polyqueue.platform.settings.BadSetting;
import dev.polyqueue.platform.settings.Settings;
import dev.polyqueue.platform.settings.Usage;
import dev.polyqueue.platform.web.HttpApi;
import dev.polyqueue.platform.web.ServletConfiguration;
import dev.polyqueue.platform.web.ServletContainer;
import dev.polyqueue.platform.web.WebConfiguration;
import dev.polyqueue.provisioning.QueueFileConfiguration;
import dev.polyqueue.provisioning.QueueFiles;
import dev.polyqueue.api.aws.sqs.SqsConfiguration;
import dev.polyqueue.api.aws.sqs.SqsKeys;
import dev.polyqueue.api.aws.sqs.provisioning.SqsPart;
import dev.polyqueue.admin.testtools.TestToolsConfiguration;
import dev.polyqueue.admin.testtools.TestToolsServlets;
import java.util.List;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The server. Imports the configuration class of each part by name. */
@Configuration(proxyBeanMethods = false)
@Import({
    PlatformConfiguration.class,
    KeysConfiguration.class,
    QueueFileConfiguration.class,
    EngineConfiguration.class,
    ClusterConfiguration.class,
    SqsConfiguration.class,
    OciConfiguration.class,
    MnsConfiguration.class,
    PushConfiguration.class,
    ConsoleConfiguration.class,
    TestToolsConfiguration.class
})
public class PolyqueueApplication {

    private static final Settings SETTINGS = new Settings(PolyqueueApplication.class);

    /**
     * The APIs on the server's port, in the order in which they are asked whether a request is theirs. The JSON protocol of SQS
     * is recognized by its content type. The peek endpoint, the console, the test tools and Swagger UI have fixed paths. MNS is
     * recognized by its signature or a complete MNS path, and OCI Queue by the version in the path. The query protocol of SQS
     * comes last, because it treats any path with two segments as the path of a queue.
     */
    @Bean(WebConfiguration.APIS)
    List<HttpApi> apis(
            @Qualifier("sqsJson") HttpApi sqsJson,
            @Qualifier("sqsPeek") HttpApi sqsPeek,
            @Qualifier("console") HttpApi console,
            @Qualifier("testTools") HttpApi testTools,
            @Qualifier("swaggerUi") HttpApi swaggerUi,
            @Qualifier("mnsCertificate") HttpApi mnsCertificate,
            @Qualifier("mns") HttpApi mns,
            @Qualifier("oci") HttpApi oci,
            @Qualifier("sqsQuery") HttpApi sqsQuery) {
        return List.of(sqsJson, sqsPeek, console, testTools, swaggerUi, mnsCertificate, mns, oci, sqsQuery);
    }

    /** Everything that runs as a servlet. The APIs do not. */
    @Bean
    ServletContainer servlets(ApplicationContext server) {
        return new ServletContainer(
                server,
                ServletConfiguration.class,
                SwaggerUiServlet.class,
                AdminConfiguration.class,
                ConsoleServlets.class,
                TestToolsServlets.class);
    }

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
