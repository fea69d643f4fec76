package dev.polyqueue.api.aws.lambda.management;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.lambda.Endpoint;
import dev.polyqueue.api.aws.lambda.EndpointResolver;
import dev.polyqueue.api.aws.lambda.FunctionArn;
import dev.polyqueue.api.aws.lambda.LambdaError;
import dev.polyqueue.api.aws.lambda.Page;
import dev.polyqueue.api.aws.lambda.mapping.MappingService;
import dev.polyqueue.engine.function.CreatedFunction;
import dev.polyqueue.engine.function.CreatedFunctionService;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.function.FunctionRegistry;
import dev.polyqueue.engine.function.FunctionService;
import dev.polyqueue.engine.function.RemoteFunction;
import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;

/**
 * Finds every function that has an endpoint, and remembers the names and timeouts of those that were created. Nothing
 * here changes where or how a function is invoked.
 *
 * <p>That is deliberate. Otherwise DeleteFunction could remove a declared endpoint, and a script's 3-second timeout
 * would fail every cold start and breakpoint.
 */
@Service
class LambdaFunctionService {

    private static final Logger log = LoggerFactory.getLogger(LambdaFunctionService.class);

    private static final int MAX_CREATED = 1_000;
    private static final int PAGE_SIZE = 50;

    private final MappingService mappings;
    private final CreatedFunctionService created;
    private final FunctionRegistry declared;
    private final FunctionService stored;
    private final EndpointResolver endpoints;
    private final LambdaAccessControl access;

    LambdaFunctionService(
            MappingService mappings,
            CreatedFunctionService created,
            FunctionRegistry declared,
            FunctionService stored,
            EndpointResolver endpoints,
            LambdaAccessControl access) {
        this.mappings = mappings;
        this.created = created;
        this.declared = declared;
        this.stored = stored;
        this.endpoints = endpoints;
        this.access = access;
    }

    FunctionConfiguration create(@Nullable String name, @Nullable Integer timeout, AwsCaller caller) {
        FunctionArn function = function(name, caller);
        Endpoint endpoint = endpoint(function, LambdaError.NO_ENDPOINT);
        remember(function, timeout);
        return ignoreCode(function, endpoint);
    }

    /** @param timeout seconds; null keeps the timeout */
    FunctionConfiguration update(String name, @Nullable Integer timeout, AwsCaller caller) {
        FunctionArn function = function(name, caller);
        Endpoint endpoint = endpoint(function, LambdaError.FUNCTION_NOT_FOUND);
        if (timeout != null) {
            remember(function, timeout);
        }
        return ignoreCode(function, endpoint);
    }

    FunctionConfiguration get(String name, AwsCaller caller) {
        FunctionArn function = function(name, caller);
        endpoint(function, LambdaError.FUNCTION_NOT_FOUND);
        return describe(function);
    }

    /** A qualifier names only a version, so the function then stays. */
    void delete(String name, @Nullable String qualifier, AwsCaller caller) {
        FunctionArn function = function(name, caller);
        boolean forgotten = qualifier == null && function.qualifier() == null && created.delete(function.key());
        if (!forgotten) {
            endpoint(function, LambdaError.FUNCTION_NOT_FOUND);
        }
    }

    ListFunctionsResult list(@Nullable String marker, @Nullable Integer maxItems, AwsCaller caller) {
        Stream<FunctionKey> all = Stream.concat(
                        created.list(caller.account(), caller.region()).stream().map(CreatedFunction::key),
                        declared.current().byKey().values().stream()
                                .filter(function -> !function.attached())
                                .map(RemoteFunction::key))
                .filter(key -> key.account().equals(caller.account())
                        && key.region().equals(caller.region())
                        && access.maySee(caller, key)
                        && endpoints.find(key).isPresent())
                .distinct();
        String scope = "functions " + caller.account() + " " + caller.region();
        Page<FunctionKey> page = Page.of(all, FunctionKey::name, scope, PAGE_SIZE, marker, maxItems);
        return new ListFunctionsResult(
                page.items().stream().map(FunctionArn::of).map(this::describe).toList(), page.nextMarker());
    }

    private void remember(FunctionArn function, @Nullable Integer seconds) {
        long max = EndpointResolver.MAX_TIMEOUT.toSeconds();
        if (seconds != null && (seconds < 1 || seconds > max)) {
            throw LambdaError.OUT_OF_RANGE.exception("Timeout", 1, max, seconds);
        }
        Duration timeout = seconds == null ? null : Duration.ofSeconds(seconds);
        if (!created.put(new CreatedFunction(function.key(), timeout), MAX_CREATED)) {
            throw LambdaError.TOO_MANY_FUNCTIONS.exception(MAX_CREATED);
        }
    }

    private FunctionConfiguration ignoreCode(FunctionArn function, Endpoint endpoint) {
        log.info(
                "Ignoring the code for function {}. Its events go to {}",
                function.name(),
                endpoint.urlWithoutSecrets());
        return describe(function);
    }

    private FunctionConfiguration describe(FunctionArn function) {
        return FunctionConfiguration.of(
                function, mappings.timeout(function.key(), declared.current().definition(function.key())));
    }

    private Endpoint endpoint(FunctionArn function, LambdaError ifNone) {
        return endpoints
                .find(function.key())
                .or(() -> {
                    stored.catchUp(function.key());
                    return endpoints.find(function.key());
                })
                .orElseThrow(() -> ifNone.exception(function.name()));
    }

    private FunctionArn function(@Nullable String name, AwsCaller caller) {
        FunctionArn function = mappings.function(caller.account(), caller.region(), name);
        access.checkFunction(caller, function);
        return function;
    }
}
