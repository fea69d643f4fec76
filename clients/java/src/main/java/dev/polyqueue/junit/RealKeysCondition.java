package dev.polyqueue.junit;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails a test class whose application would call AWS with the user's keys because system properties do not reach it.
 * It is an execution condition, because those run before any extension can start the application.
 */
final class RealKeysCondition implements ExecutionCondition {

    private static final Set<String> SEPARATE_PROCESS = Set.of(
            "io.quarkus.test.junit.QuarkusIntegrationTest", "io.quarkus.test.junit.main.QuarkusMainIntegrationTest");

    private static final List<String> VERSION_1_CLIENTS =
            List.of("com/amazonaws/services/sqs/AmazonSQS.class", "com/amazonaws/services/sns/AmazonSNS.class");
    private static final List<String> VERSION_1_VARIABLES = List.of("AWS_ACCESS_KEY_ID", "AWS_ACCESS_KEY");

    /** The access keys that AWS issues, long-term and temporary. */
    private static final String REAL_KEY = "(AKIA|ASIA).*";

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        Class<?> testClass = context.getRequiredTestClass();
        if (Stream.of(testClass.getAnnotations())
                .anyMatch(
                        each -> SEPARATE_PROCESS.contains(each.annotationType().getName()))) {
            throw new ExtensionConfigurationException("@PolyqueueTest cannot redirect an application that Quarkus"
                    + " starts as a separate process, so it would call AWS. Use @QuarkusTest");
        }
        for (String variable : VERSION_1_VARIABLES) {
            if (System.getenv().getOrDefault(variable, "").matches(REAL_KEY) && hasVersion1(testClass)) {
                throw new ExtensionConfigurationException("Version 1 of the AWS SDK is on the class path. It would call"
                        + " AWS with the key in " + variable + ", which @PolyqueueTest cannot hide. Run the tests"
                        + " without that variable");
            }
        }
        return ConditionEvaluationResult.enabled("The application gets dummy keys");
    }

    private static boolean hasVersion1(Class<?> testClass) {
        return VERSION_1_CLIENTS.stream()
                .anyMatch(name -> testClass.getClassLoader().getResource(name) != null);
    }
}
