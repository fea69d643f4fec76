package dev.polyqueue.api.aws.lambda.management;

import dev.polyqueue.api.aws.lambda.FunctionArn;

/** A function in a result, with the members that the waiters of the SDKs read. */
record FunctionConfiguration(String functionName, String functionArn, String state, String lastUpdateStatus) {

    static FunctionConfiguration of(FunctionArn function) {
        return new FunctionConfiguration(function.name(), function.toString(), "Active", "Successful");
    }
}
