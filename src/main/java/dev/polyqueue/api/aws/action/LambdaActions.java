package dev.polyqueue.api.aws.action;

import java.util.Set;

/** The names of the operations of Lambda that the server has (Lambda contract section 6). */
public final class LambdaActions {

    public static final Set<String> SUPPORTED = Set.of(
            "AddPermission",
            "CreateEventSourceMapping",
            "CreateFunction",
            "DeleteEventSourceMapping",
            "DeleteFunction",
            "GetEventSourceMapping",
            "GetFunction",
            "GetFunctionConfiguration",
            "ListEventSourceMappings",
            "ListFunctions",
            "ListTags",
            "TagResource",
            "UntagResource",
            "UpdateEventSourceMapping",
            "UpdateFunctionCode",
            "UpdateFunctionConfiguration");

    private LambdaActions() {}
}
