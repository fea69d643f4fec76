package dev.polyqueue.api.aws.lambda.management;

import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.lambda.LambdaError;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The required members of AddPermission. The conditions are ignored. */
record AddPermissionRequest(
        @Nullable String statementId,
        @Nullable String action,
        @Nullable String principal) {

    private static final int MAX_CHARS = 256;

    /**
     * The statement of a policy, in JSON.
     *
     * @throws AwsException if a member is missing or too long
     */
    String statement(String functionArn) {
        String grantee = check("Principal", principal);
        ObjectNode statement = JsonNodeFactory.instance.objectNode();
        statement.put("Sid", check("StatementId", statementId)).put("Effect", "Allow");
        statement.putObject("Principal").put(grantee.endsWith(".amazonaws.com") ? "Service" : "AWS", grantee);
        return statement
                .put("Action", check("Action", action))
                .put("Resource", functionArn)
                .toString();
    }

    private static String check(String member, @Nullable String value) {
        if (value == null) {
            throw LambdaError.MISSING_MEMBER.exception(member);
        }
        if (value.length() > MAX_CHARS) {
            throw LambdaError.TOO_LONG.exception(member, MAX_CHARS);
        }
        return value;
    }
}
