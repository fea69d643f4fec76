package dev.polyqueue.junit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * The framework that starts a test class's application. It is detected by class name, because it may not be on the
 * class path.
 */
enum Framework {
    SPRING("org.springframework.test.context.junit.jupiter.SpringExtension"),
    QUARKUS("io.quarkus.test.junit.QuarkusTestExtension"),
    MICRONAUT("io.micronaut.test.extensions.junit5.MicronautJunit5Extension"),
    NONE("");

    private static final List<String> SERVICES = List.of("sqs", "sns", "sts");

    private final String extension;

    Framework(String extension) {
        this.extension = extension;
    }

    /** @param classes the test class, then those that enclose it if it is {@code @Nested} */
    static Framework of(List<Class<?>> classes) {
        List<String> extensions = classes.stream()
                .flatMap(each -> AnnotationSupport.findRepeatableAnnotations(each, ExtendWith.class).stream())
                .flatMap(extendWith -> Stream.of(extendWith.value()))
                .map(Class::getName)
                .toList();
        return Stream.of(values())
                .filter(framework -> extensions.contains(framework.extension))
                .findFirst()
                .orElse(NONE);
    }

    static boolean isExtension(Class<?> type) {
        return Stream.of(values()).anyMatch(framework -> framework.extension.equals(type.getName()));
    }

    /**
     * Quarkus and Micronaut always need the system properties, because nothing else keeps their applications away from
     * AWS.
     */
    boolean usesSystemProperties(PolyqueueTest annotation) {
        return annotation.systemProperties() || this == QUARKUS || this == MICRONAUT;
    }

    /**
     * System properties that override the application's own settings for SQS, SNS and STS. Quarkus reads them once, so
     * its clients keep their account when other test classes change the {@code aws.*} properties.
     *
     * @param application the application's class loader
     */
    Map<String, String> systemProperties(Polyqueue account, ClassLoader application) {
        Map<String, String> values = new HashMap<>();
        String endpoint = account.endpoint().toString();
        for (String service : SERVICES) {
            if (this == MICRONAUT) {
                values.put("aws.services." + service + ".endpoint-override", endpoint);
            } else if (this == QUARKUS && hasQuarkusExtension(service, application)) {
                String prefix = "quarkus." + service;
                values.put(prefix + ".endpoint-override", endpoint);
                values.put(prefix + ".aws.region", account.region());
                values.put(prefix + ".aws.credentials.type", "static");
                values.put(prefix + ".aws.credentials.static-provider.access-key-id", account.accessKeyId());
                values.put(prefix + ".aws.credentials.static-provider.secret-access-key", account.secretAccessKey());
            }
        }
        return values;
    }

    /** Quarkus warns about the properties of an extension that the application does not have. */
    private static boolean hasQuarkusExtension(String service, ClassLoader application) {
        String name = Character.toUpperCase(service.charAt(0)) + service.substring(1);
        return application.getResource("io/quarkiverse/amazon/%s/runtime/%sConfig.class".formatted(service, name))
                != null;
    }
}
