package dev.polyqueue.junit;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.util.ClassUtils;

/**
 * Gives the application context of a {@link PolyqueueTest} its account. Spring finds this class in
 * {@code META-INF/spring.factories}; without Spring, nothing loads it.
 */
final class PolyqueueContextCustomizerFactory implements ContextCustomizerFactory {

    private static final String SPRING_CLOUD_AWS = "io.awspring.cloud.autoconfigure.sqs.SqsAsyncClientCustomizer";
    private static final String SQS_SDK = "software.amazon.awssdk.services.sqs.SqsAsyncClient";
    private static final String SNS_SDK = "software.amazon.awssdk.services.sns.SnsClient";

    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        PolyqueueTest annotation = TestContextAnnotationUtils.findMergedAnnotation(testClass, PolyqueueTest.class);
        return annotation == null ? null : new Customizer(annotation);
    }

    /** Spring includes this in its context cache key, so classes with equal annotations can share a context. */
    private record Customizer(PolyqueueTest annotation) implements ContextCustomizer {

        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            ApplicationContext parent = configuration.getParentApplicationContext();
            Polyqueue account = parent != null && parent.containsBean(SpringAccount.BEAN)
                    ? SpringAccount.of(parent).polyqueue()
                    : SpringAccount.register(
                            context, ManagedAccount.open(annotation, configuration.getTestClass(), Framework.SPRING));
            context.getEnvironment().getPropertySources().addFirst(new AccountPropertySource(account));
            SpringQueueClients.connect(context, account);
            ClassLoader loader = context.getClassLoader();
            boolean hasSqs = ClassUtils.isPresent(SQS_SDK, loader);
            boolean hasSns = ClassUtils.isPresent(SNS_SDK, loader);
            if ((hasSqs || hasSns) && ClassUtils.isPresent(SPRING_CLOUD_AWS, loader)) {
                SpringCloudAws.connect(context, account, hasSqs, hasSns);
            }
        }
    }
}
