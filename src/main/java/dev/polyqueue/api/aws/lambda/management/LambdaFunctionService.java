package dev.polyqueue.api.aws.lambda.management;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.lambda.Endpoint;
import dev.polyqueue.api.aws.lambda.Endpoints;
import dev.polyqueue.api.aws.lambda.FunctionArn;
import dev.polyqueue.api.aws.lambda.LambdaError;
import dev.polyqueue.api.aws.lambda.mapping.MappingService;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;

/** Answers for the functions that have an endpoint as if they existed, and stores nothing. */
@Service
class LambdaFunctionService {

    private static final Logger log = LoggerFactory.getLogger(LambdaFunctionService.class);

    private final MappingService mappings;
    private final Endpoints endpoints;
    private final LambdaAccessControl access;

    LambdaFunctionService(MappingService mappings, Endpoints endpoints, LambdaAccessControl access) {
        this.mappings = mappings;
        this.endpoints = endpoints;
        this.access = access;
    }

    FunctionConfiguration create(@Nullable String name, AwsCaller caller) {
        return ignoreCode(function(name, caller), LambdaError.NO_ENDPOINT);
    }

    FunctionConfiguration update(String name, AwsCaller caller) {
        return ignoreCode(function(name, caller), LambdaError.FUNCTION_NOT_FOUND);
    }

    FunctionConfiguration get(String name, AwsCaller caller) {
        FunctionArn function = function(name, caller);
        if (endpoints.find(function.key()).isEmpty()) {
            throw LambdaError.FUNCTION_NOT_FOUND.exception(function.name());
        }
        return FunctionConfiguration.of(function);
    }

    private FunctionConfiguration ignoreCode(FunctionArn function, LambdaError withoutEndpoint) {
        Endpoint endpoint =
                endpoints.find(function.key()).orElseThrow(() -> withoutEndpoint.exception(function.name()));
        log.info(
                "The code and the configuration of the function {} are ignored. Its events go to {}",
                function.name(),
                endpoint.urlWithoutSecrets());
        return FunctionConfiguration.of(function);
    }

    private FunctionArn function(@Nullable String name, AwsCaller caller) {
        FunctionArn function = mappings.function(caller.account(), caller.region(), name);
        access.checkFunction(caller, function);
        return function;
    }
}
