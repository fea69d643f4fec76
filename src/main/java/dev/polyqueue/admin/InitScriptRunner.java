package dev.polyqueue.admin;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Runs init scripts as LocalStack does: at every start, one after the other, and also after one has failed. The APIs
 * are available meanwhile, but Spring Boot reports readiness only when its runners have returned.
 */
@Component
@EnableConfigurationProperties(InitScriptSettings.class)
class InitScriptRunner implements ApplicationRunner, DisposableBean {

    private final InitScriptSettings settings;
    private final ServerProperties server;
    private final ApplicationContext context;
    private final List<InitScript> scripts;
    private final Set<InitStage> completed = ConcurrentHashMap.newKeySet();
    private final CountDownLatch destroyed = new CountDownLatch(1);
    private volatile boolean stopping;

    InitScriptRunner(InitScriptSettings settings, ServerProperties server, ApplicationContext context) {
        this.settings = settings;
        this.server = server;
        this.context = context;
        List<Path> roots = settings.directory().stream().map(Path::of).toList();
        this.scripts = Stream.of(InitStage.values())
                .flatMap(stage -> InitScript.find(roots, stage).stream())
                .toList();
    }

    /** All scripts, in the order in which they run. */
    List<InitScript> all() {
        return scripts;
    }

    List<InitScript> of(InitStage stage) {
        return scripts.stream().filter(script -> script.stage() == stage).toList();
    }

    boolean isCompleted(InitStage stage) {
        return completed.contains(stage);
    }

    @Override
    public void run(ApplicationArguments arguments) throws InterruptedException {
        Stream.of(InitStage.BOOT, InitStage.START, InitStage.READY).forEach(this::runStage);
        if (stopping) {
            // If this returned while the context still runs, Spring Boot would announce that it is ready
            destroyed.await(settings.timeout().toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void runStage(InitStage stage) {
        String url = (Ssl.isEnabled(server.getSsl()) ? "https" : "http") + "://localhost:"
                + context.getEnvironment().getProperty("local.server.port");
        of(stage).forEach(script -> script.run(Map.of("AWS_ENDPOINT_URL", url), settings.timeout()));
        if (!stopping || stage == InitStage.SHUTDOWN) { // otherwise its scripts were cancelled
            completed.add(stage);
        }
    }

    /**
     * Prints the lines that Testcontainers and many scripts wait for in ElasticMQ's and LocalStack's output, unless all
     * output must be JSON.
     */
    @EventListener
    void announce(AvailabilityChangeEvent<ReadinessState> event) {
        if (event.getState() == ReadinessState.ACCEPTING_TRAFFIC
                && !settings.directory().isEmpty()
                && !context.getEnvironment().containsProperty("logging.structured.format.console")) {
            System.out.println("For compatibility with ElasticMQ: Started SQS rest server, ElasticMQ server started");
            System.out.println("Ready.");
        }
    }

    /** Called while the APIs still answer. */
    @EventListener
    void stop(ContextClosedEvent event) {
        if (context.equals(event.getApplicationContext())) { // ignores the context of a separate management port
            stopping = true;
            for (InitScript script : scripts.reversed()) { // backwards, or killing one script would start the next
                if (script.stage() != InitStage.SHUTDOWN) {
                    script.cancel();
                }
            }
            runStage(InitStage.SHUTDOWN);
        }
    }

    @Override
    public void destroy() {
        destroyed.countDown();
    }
}
