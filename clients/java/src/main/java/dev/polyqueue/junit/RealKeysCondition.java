package dev.polyqueue.junit;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails a test class whose application would call a cloud with the user's keys because system properties do not reach
 * it. It is an execution condition, because those run before any extension can start the application.
 */
final class RealKeysCondition implements ExecutionCondition {

    private static final Set<String> SEPARATE_PROCESS = Set.of(
            "io.quarkus.test.junit.QuarkusIntegrationTest", "io.quarkus.test.junit.main.QuarkusMainIntegrationTest");

    /**
     * An SDK that reads its access key from the environment, which Java cannot change.
     *
     * @param realKey matches the keys that its cloud issues, long-term and temporary
     */
    private record Sdk(String name, String cloud, List<String> classes, List<String> variables, String realKey) {

        boolean isAvailableTo(Class<?> testClass) {
            return classes.stream().anyMatch(each -> testClass.getClassLoader().getResource(each) != null);
        }
    }

    private static final List<Sdk> SDKS = List.of(
            new Sdk(
                    "Version 1 of the AWS SDK",
                    "AWS",
                    List.of("com/amazonaws/services/sqs/AmazonSQS.class", "com/amazonaws/services/sns/AmazonSNS.class"),
                    List.of("AWS_ACCESS_KEY_ID", "AWS_ACCESS_KEY"),
                    "(AKIA|ASIA).*"),
            new Sdk(
                    "The MNS SDK",
                    "Alibaba Cloud",
                    List.of(QueueHosts.MNS_SDK),
                    List.of("ALIBABA_CLOUD_ACCESS_KEY_ID"),
                    "(LTAI|STS\\.).*"));

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        Class<?> testClass = context.getRequiredTestClass();
        if (Stream.of(testClass.getAnnotations())
                .anyMatch(
                        each -> SEPARATE_PROCESS.contains(each.annotationType().getName()))) {
            throw new ExtensionConfigurationException("@PolyqueueTest cannot redirect an application that Quarkus"
                    + " starts as a separate process, so it would call AWS. Use @QuarkusTest");
        }
        for (Sdk sdk : SDKS) {
            for (String variable : sdk.variables) {
                if (System.getenv().getOrDefault(variable, "").matches(sdk.realKey) && sdk.isAvailableTo(testClass)) {
                    throw new ExtensionConfigurationException(sdk.name + " is on the class path. It would call "
                            + sdk.cloud + " with the key in " + variable + ", which @PolyqueueTest cannot hide."
                            + " Unset that variable before you run the tests");
                }
            }
        }
        return ConditionEvaluationResult.enabled("The application gets dummy keys");
    }
}
