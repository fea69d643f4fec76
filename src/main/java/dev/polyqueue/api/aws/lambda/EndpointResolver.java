package dev.polyqueue.api.aws.lambda;

import dev.polyqueue.engine.function.FunctionDefinition;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.function.FunctionRegistry;
import dev.polyqueue.engine.function.Functions;
import dev.polyqueue.engine.function.RemoteFunction;
import dev.polyqueue.platform.push.HttpAddress;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/** Finds the endpoints of functions (contract sections 1 and 2.3). */
@Component
public class EndpointResolver {

    /** Completes "must ..." for a text that {@link #isValid} refuses. */
    public static final String RULE = "be an HTTP or HTTPS URL without a query string, such as http://localhost:3001";

    /** The longest timeout of a function, which AWS allows on Lambda Managed Instances. */
    public static final Duration MAX_TIMEOUT = Duration.ofSeconds(5_400);

    /** How long an invocation may take if its function has no timeout. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(900);

    /** The highest concurrency that can be declared. */
    public static final int MAX_CONCURRENCY = 1_000;

    private static final int DEFAULT_CONCURRENCY = 5;

    /** A URL that ends in this is used as it is. */
    public static final String INVOCATIONS = "/invocations";

    /** The only path of the Runtime Interface Emulator, which a second request at a time crashes. */
    private static final String EMULATOR_PATH = "/functions/function" + INVOCATIONS;

    /** The lowest declared concurrency of each URL, and the functions from which it was computed. */
    private record Limits(Map<FunctionKey, RemoteFunction> functions, Map<String, Integer> byUrl) {}

    private final FunctionRegistry registry;
    private final LambdaSettings settings;
    private volatile @Nullable Limits limits;

    EndpointResolver(FunctionRegistry registry, LambdaSettings settings) {
        this.registry = registry;
        this.settings = settings;
    }

    /** Whether the text can be the endpoint of a function. */
    public static boolean isValid(String endpoint) {
        return HttpAddress.of(endpoint)
                .filter(address ->
                        address.url().getRawQuery() == null && address.url().getRawFragment() == null)
                .isPresent();
    }

    /**
     * The endpoint of a function, which need not be declared; empty if it has none. Answers from memory, like
     * {@link FunctionRegistry#current}.
     *
     * @param function has a valid name
     */
    public Optional<Endpoint> find(FunctionKey function) {
        Functions functions = registry.current();
        FunctionDefinition definition = functions.definition(function);
        return url(function, definition)
                .map(url -> new Endpoint(
                        function,
                        URI.create(url),
                        limits(functions).getOrDefault(url, url.endsWith(EMULATOR_PATH) ? 1 : DEFAULT_CONCURRENCY),
                        timeout(functions.byKey().get(function)),
                        definition.allowEmptyAnswer()));
    }

    /** A test's handler may be in a debugger, so its function's timeout can only give it more time. */
    private static Duration timeout(@Nullable RemoteFunction function) {
        Duration declared = function == null ? null : function.definition().timeout();
        if (function == null || declared == null) {
            return DEFAULT_TIMEOUT;
        }
        return function.handler() != null && declared.compareTo(DEFAULT_TIMEOUT) < 0 ? DEFAULT_TIMEOUT : declared;
    }

    /** Whether a file has declared the function, in which case it may lack an endpoint on purpose. */
    public boolean isDeclared(FunctionKey function) {
        return registry.current().byKey().containsKey(function);
    }

    private Optional<String> url(FunctionKey function, FunctionDefinition definition) {
        return Optional.ofNullable(definition.endpoint())
                .or(() -> Optional.ofNullable(settings.endpoint()))
                .map(endpoint -> StringUtils.trimTrailingCharacter(endpoint, '/'))
                .map(endpoint -> endpoint.endsWith(INVOCATIONS)
                        ? endpoint
                        : endpoint + "/2015-03-31/functions/" + function.name() + INVOCATIONS);
    }

    @SuppressWarnings("ReferenceEquality") // the registry makes a new map for each change to a function
    private Map<String, Integer> limits(Functions functions) {
        Limits known = limits;
        if (known != null && known.functions() == functions.byKey()) {
            return known.byUrl();
        }
        Map<String, Integer> byUrl = new HashMap<>();
        for (RemoteFunction function : functions.byKey().values()) {
            Integer declared = function.effectiveDefinition().concurrency();
            if (declared != null) {
                url(function.key(), function.effectiveDefinition())
                        .ifPresent(url -> byUrl.merge(url, declared, Math::min));
            }
        }
        limits = new Limits(functions.byKey(), byUrl);
        return byUrl;
    }
}
