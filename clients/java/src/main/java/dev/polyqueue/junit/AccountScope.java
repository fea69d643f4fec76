package dev.polyqueue.junit;

import dev.polyqueue.junit.PolyqueueTest.Account;
import java.lang.annotation.Annotation;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/** The lifetime of an account. See {@link Account}. */
enum AccountScope {
    TEST,
    CLASS,
    SPRING_CONTEXT,
    QUARKUS_APPLICATION;

    /** @param classes the test class, then those that enclose it if it is {@code @Nested} */
    static AccountScope of(PolyqueueTest annotation, List<Class<?>> classes) {
        return switch (Framework.of(classes)) {
            case SPRING -> SPRING_CONTEXT;
            case QUARKUS -> QUARKUS_APPLICATION;
            case MICRONAUT -> CLASS;
            case NONE ->
                switch (annotation.account()) {
                    case SHARED, DEFAULT -> CLASS;
                    case AUTO, PER_TEST -> startsOnce(classes.getFirst()) ? CLASS : TEST;
                };
        };
    }

    /** The annotation of the innermost class that has one. */
    static Optional<PolyqueueTest> annotation(List<Class<?>> classes) {
        return classes.stream().flatMap(each -> annotation(each).stream()).findFirst();
    }

    /** Also works for a class loaded by Quarkus, which has its own copy of the annotation type. */
    static Optional<PolyqueueTest> annotation(Class<?> testClass) {
        try {
            Class<? extends Annotation> type = Class.forName(
                            PolyqueueTest.class.getName(), false, testClass.getClassLoader())
                    .asSubclass(Annotation.class);
            return AnnotationSupport.findAnnotation(testClass, type).map(AccountScope::inThisClassLoader);
        } catch (ClassNotFoundException _) {
            return Optional.empty();
        }
    }

    private static PolyqueueTest inThisClassLoader(Annotation annotation) {
        if (annotation instanceof PolyqueueTest same) {
            return same;
        }
        return (PolyqueueTest) Proxy.newProxyInstance(
                PolyqueueTest.class.getClassLoader(), new Class<?>[] {PolyqueueTest.class}, (_, method, arguments) -> {
                    Object value = annotation
                            .annotationType()
                            .getMethod(method.getName(), method.getParameterTypes())
                            .invoke(annotation, arguments);
                    return value instanceof Enum<?> account ? Account.valueOf(account.name()) : value;
                });
    }

    private static boolean startsOnce(Class<?> testClass) {
        return AnnotationSupport.findAnnotation(testClass, TestInstance.class)
                        .filter(instance -> instance.value() == TestInstance.Lifecycle.PER_CLASS)
                        .isPresent()
                || AnnotationSupport.findAnnotatedMethods(testClass, BeforeAll.class, HierarchyTraversalMode.TOP_DOWN)
                        .stream()
                        .anyMatch(method -> List.of(method.getParameterTypes()).contains(Polyqueue.class));
    }
}
