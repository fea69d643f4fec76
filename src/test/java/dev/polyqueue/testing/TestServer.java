package dev.polyqueue.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.PolyqueueApplication;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.ApplicationContextFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.web.server.WebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.io.Resource;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * The complete server within the test's process, on a free port and with its own database.
 *
 * <p>Use {@link #shared()} or another {@link SharedServer}. A test that starts its own server is {@link Slow}.
 */
public final class TestServer implements AutoCloseable {

    /**
     * The lock on names such as {@code mails} in the shared server's default accounts. While one test uses them, the
     * server refuses another test's check that nothing happened in its own queue of the same name.
     */
    public static final String COMMON_NAMES = "common names in the shared server's default accounts";

    private static final ReentrantLock LOGGING = new ReentrantLock();

    private final TestDatabase database;

    /** Null once closed: static fields of finished test classes would otherwise keep every server in the heap. */
    private volatile @Nullable ConfigurableApplicationContext context;

    private TestServer(TestDatabase database, Consumer<SpringApplication> more, String... properties) {
        ServerStarts.record(TestServer.class);
        this.database = database;
        SpringApplication application = new SpringApplication(PolyqueueApplication.class);
        application.setApplicationContextFactory(ApplicationContextFactory.of(CacheKeepingContext::new));
        more.accept(application);
        Map<String, String> arguments = new LinkedHashMap<>();
        Stream.concat(
                        Stream.of(
                                "server.port=0",
                                "polyqueue.test-tools=true",
                                "polyqueue.database.url=" + database.url(),
                                "polyqueue.database.user=" + database.user(),
                                "polyqueue.database.password=" + database.password()),
                        Stream.of(properties))
                .forEach(property -> arguments.put(property.substring(0, property.indexOf('=')), "--" + property));
        this.context = run(application, arguments.values().toArray(String[]::new));
    }

    /** Starts an application. All share one logging system, so only one at a time gets as far as its context. */
    public static ConfigurableApplicationContext run(SpringApplication application, String... arguments) {
        application.setDefaultProperties(Map.of("spring.autoconfigure.exclude", autoConfigurationsOfTestLibraries()));
        Runnable unlock = () -> {
            if (LOGGING.isHeldByCurrentThread()) {
                LOGGING.unlock();
            }
        };
        application.addInitializers(context -> unlock.run());
        LOGGING.lock();
        try {
            return application.run(arguments);
        } finally {
            unlock.run();
        }
    }

    /**
     * The value for {@code spring.autoconfigure.exclude}: they are on the class path of the tests, but not on that of
     * the server.
     */
    public static String autoConfigurationsOfTestLibraries() {
        return ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
                .filter(name -> name.startsWith("io.awspring.") || name.contains(".testcontainers."))
                .collect(Collectors.joining(","));
    }

    /** The server that tests share. It runs until all tests have ended. */
    public static TestServer shared() {
        return SharedServer.DEFAULT.get();
    }

    /** Starts a server with an empty database and properties such as {@code polyqueue.data-dir=somewhere}. */
    public static TestServer start(String... properties) {
        List<String> all = new ArrayList<>(List.of(properties));
        if (PostgresChoice.isCitus()) { // servers on a given database cover the way through the coordinator
            all.add("polyqueue.database.nodes="
                    + CitusCluster.addresses(CitusCluster.get().workers()));
        }
        return with(ReusedSecrets.class, new ReusedSecrets(), TestPostgres.newDatabase(), all.toArray(String[]::new));
    }

    /** Starts a server on an existing database, to restart on old data or to run several nodes. */
    public static TestServer on(TestDatabase database, String... properties) {
        return new TestServer(database, application -> {}, properties);
    }

    /** Starts a server with an additional bean. */
    public static <T> TestServer with(Class<T> type, T bean, TestDatabase database, String... properties) {
        return new TestServer(
                database,
                application -> application.addInitializers(
                        context -> ((GenericApplicationContext) context).registerBean(type, () -> bean)),
                properties);
    }

    /** The endpoint for clients, without a slash at the end. */
    public String url() {
        return "http://localhost:" + port();
    }

    /** The port that the server listens on. */
    public int port() {
        // A web server that is stopping reports its default port, where another program may listen
        return Objects.requireNonNull(context().getEnvironment().getProperty("local.server.port", Integer.class));
    }

    public WebServer webServer() {
        return ((WebServerApplicationContext) context()).getWebServer();
    }

    /** Returns a bean of the running server. */
    public <T> T bean(Class<T> type) {
        return context().getBean(type);
    }

    /** Returns all beans of a type. */
    public <T> List<T> beans(Class<T> type) {
        return List.copyOf(context().getBeansOfType(type).values());
    }

    /** Returns the bean of that name. */
    public <T> T bean(String name, Class<T> type) {
        return context().getBean(name, type);
    }

    /**
     * Runs an action while no scheduled job runs, so that none can lock the action's rows or do its work. Use it only
     * on a server that no other test is using.
     */
    public void withoutJobs(Runnable action) {
        ThreadPoolTaskScheduler jobs = bean(ThreadPoolTaskScheduler.class);
        CompletableFuture<Void> idle = new CompletableFuture<>();
        jobs.stop(() -> idle.complete(null));
        try {
            assertThat(idle).as("the end of the running jobs").succeedsWithin(Patience.TIMEOUT);
            action.run();
        } finally {
            jobs.start();
        }
    }

    /** The server's database. */
    public TestDatabase database() {
        return database;
    }

    @Override
    public void close() {
        ConfigurableApplicationContext running = context;
        if (running != null) {
            running.close();
            context = null;
        }
    }

    private ConfigurableApplicationContext context() {
        return Objects.requireNonNull(context, "The server has been closed");
    }

    /** Keeps what Spring has found out about classes and annotations, which makes the next start faster. */
    private static final class CacheKeepingContext extends AnnotationConfigServletWebServerApplicationContext {

        private static final Map<String, Resource[]> CLASS_FILES = new ConcurrentHashMap<>();

        /** Ignores {@code clear}, which Spring calls at the end of each start. */
        private static final Map<Resource, Object> PARSED_CLASSES = new ConcurrentHashMap<>() {
            @Override
            public void clear() {}
        };

        @Override
        protected void resetCommonCaches() {}

        @Override
        public Resource[] getResources(String pattern) throws IOException {
            if (!pattern.endsWith(".class")) {
                return super.getResources(pattern);
            }
            if (!CLASS_FILES.containsKey(pattern)) {
                CLASS_FILES.put(pattern, super.getResources(pattern));
            }
            return CLASS_FILES.get(pattern).clone();
        }

        @Override
        @SuppressWarnings("unchecked")
        public <T> Map<Resource, T> getResourceCache(Class<T> type) {
            return type == MetadataReader.class ? (Map<Resource, T>) PARSED_CLASSES : super.getResourceCache(type);
        }
    }

    /** All beans of the server. */
    public BeanFactory beans() {
        return context();
    }
}
