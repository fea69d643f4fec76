package dev.polyqueue.junit;

import java.net.URI;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives each test an account of its own on a running server, so that tests can share the server and run in parallel:
 *
 * <pre>{@code
 * @RegisterExtension
 * static PolyqueueExtension polyqueue = new PolyqueueExtension();
 *
 * @Test
 * void unpaidOrdersExpire(PolyqueueTest test) {
 *     ...
 *     test.advance(Duration.ofDays(14));
 *     test.await("orders").expired(2, SECONDS);
 * }
 * }</pre>
 *
 * <p>Methods annotated with {@code @BeforeEach} and {@code @AfterEach} can have the same parameter. The stack trace of
 * a test that failed ends with the latest events of its account. After each test, the account is reset.
 *
 * <p>Without an argument, the server is the one that the configuration parameter {@code polyqueue.url} of JUnit or the
 * environment variable {@code POLYQUEUE_URL} names, else {@code http://localhost:9324}.
 */
public final class PolyqueueExtension implements BeforeEachCallback, AfterEachCallback, ParameterResolver {

    private static final String DEFAULT_URL = "http://localhost:9324";

    private final @Nullable Supplier<URI> server;
    private final @Nullable String account;

    public PolyqueueExtension() {
        this(null, null);
    }

    /** @param url of the server, such as {@code http://localhost:9324} */
    public PolyqueueExtension(String url) {
        this(() -> URI.create(url), null);
    }

    /**
     * For a server whose address is not known yet, such as {@code new PolyqueueExtension(container::sqsEndpoint)}.
     *
     * @param server is asked before each test
     */
    public PolyqueueExtension(Supplier<URI> server) {
        this(server, null);
    }

    private PolyqueueExtension(@Nullable Supplier<URI> server, @Nullable String account) {
        this.server = server;
        this.account = account;
    }

    /**
     * The same with one account for all tests, for code that has credentials of its own. Such tests cannot run in parallel. Each
     * leaves the account as it was, with the queues that the code has created at its start.
     *
     * @param number {@code 000000000000} is the account of all access keys of SQS that are no account number
     */
    public PolyqueueExtension account(String number) {
        return new PolyqueueExtension(server, number);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        TestTools tools = new TestTools(url(context), account == null ? newAccount() : account);
        store(context).put(PolyqueueTest.class, new PolyqueueTest(tools, account != null));
    }

    @Override
    public void afterEach(ExtensionContext context) {
        PolyqueueTest test = store(context).remove(PolyqueueTest.class, PolyqueueTest.class);
        try {
            context.getExecutionException().ifPresent(failure -> failure.addSuppressed(test.history()));
            test.findCallWithoutEffect().ifPresent(problem -> {
                throw problem;
            });
        } finally {
            test.reset();
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == PolyqueueTest.class;
    }

    @Override
    public PolyqueueTest resolveParameter(ParameterContext parameter, ExtensionContext context) {
        PolyqueueTest test = store(context).get(PolyqueueTest.class, PolyqueueTest.class);
        if (test == null) {
            throw new ParameterResolutionException(
                    "Each test has its own PolyqueueTest. Only test methods and methods with"
                            + " @BeforeEach or @AfterEach can have it as a parameter");
        }
        return test;
    }

    private URI url(ExtensionContext context) {
        if (server != null) {
            return server.get();
        }
        String environment = System.getenv("POLYQUEUE_URL");
        return URI.create(context.getConfigurationParameter("polyqueue.url")
                .orElse(environment == null || environment.isBlank() ? DEFAULT_URL : environment));
    }

    /** A random number, because other processes may use the same server. */
    private static String newAccount() {
        return Long.toString(ThreadLocalRandom.current().nextLong(100_000_000_000L, 1_000_000_000_000L));
    }

    private Store store(ExtensionContext context) {
        return context.getStore(Namespace.create(this));
    }
}
