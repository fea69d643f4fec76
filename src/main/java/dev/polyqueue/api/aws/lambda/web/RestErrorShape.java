package dev.polyqueue.api.aws.lambda.web;

import dev.polyqueue.api.aws.error.ErrorShape;

/** An error shape as REST clients see it: the code is the name of the type, and not that of the query protocol. */
record RestErrorShape(String code, int status) implements ErrorShape {

    static ErrorShape of(ErrorShape shape) {
        return new RestErrorShape(shape.type().substring(shape.type().indexOf('#') + 1), shape.status());
    }

    @Override
    public String type() {
        return code;
    }
}
