package dev.polyqueue.api.aws.lambda.management;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;

/**
 * The operations with which init scripts manage functions. They succeed for a function with an endpoint, and store only
 * its name and timeout. For any other function, CreateFunction fails with 400, and the others with 404.
 *
 * @see <a href="https://docs.aws.amazon.com/lambda/latest/api/API_CreateFunction.html">Lambda API Reference</a>
 */
@ApiController(Api.LAMBDA)
@RequestMapping("/2015-03-31/functions")
class LambdaFunctionController {

    record CreateFunctionRequest(
            @Nullable String functionName, @Nullable Integer timeout) {}

    record UpdateFunctionConfigurationRequest(@Nullable Integer timeout) {}

    /** Any JSON object. */
    record IgnoredRequest() {}

    record GetFunctionResult(FunctionConfiguration configuration) {}

    record AddPermissionResult(String statement) {}

    private final LambdaFunctionService functions;

    LambdaFunctionController(LambdaFunctionService functions) {
        this.functions = functions;
    }

    @PostMapping
    @ResponseStatus(HttpStatus.CREATED)
    FunctionConfiguration createFunction(@RequestBody CreateFunctionRequest request, AwsCaller caller) {
        return functions.create(request.functionName(), request.timeout(), caller);
    }

    /** Returns a page of the created and the declared functions that the caller may see, by name. */
    @GetMapping
    ListFunctionsResult listFunctions(
            @RequestParam(name = "Marker", required = false) @Nullable String marker,
            @RequestParam(name = "MaxItems", required = false) @Nullable Integer maxItems,
            AwsCaller caller) {
        return functions.list(marker, maxItems, caller);
    }

    /** Forgets that a function was created. Its mappings, its subscriptions and its declaration stay. */
    @DeleteMapping("/{name}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void deleteFunction(
            @PathVariable String name,
            @RequestParam(name = "Qualifier", required = false) @Nullable String qualifier,
            AwsCaller caller) {
        functions.delete(name, qualifier, caller);
    }

    @GetMapping("/{name}")
    GetFunctionResult getFunction(@PathVariable String name, AwsCaller caller) {
        return new GetFunctionResult(functions.get(name, caller));
    }

    @GetMapping("/{name}/configuration")
    FunctionConfiguration getFunctionConfiguration(@PathVariable String name, AwsCaller caller) {
        return functions.get(name, caller);
    }

    @PutMapping("/{name}/configuration")
    FunctionConfiguration updateFunctionConfiguration(
            @PathVariable String name, @RequestBody UpdateFunctionConfigurationRequest request, AwsCaller caller) {
        return functions.update(name, request.timeout(), caller);
    }

    @PutMapping("/{name}/code")
    FunctionConfiguration updateFunctionCode(
            @PathVariable String name, @RequestBody IgnoredRequest request, AwsCaller caller) {
        return functions.update(name, null, caller);
    }

    @PostMapping("/{name}/policy")
    @ResponseStatus(HttpStatus.CREATED)
    AddPermissionResult addPermission(
            @PathVariable String name, @RequestBody AddPermissionRequest request, AwsCaller caller) {
        return new AddPermissionResult(
                request.statement(functions.get(name, caller).functionArn()));
    }
}
