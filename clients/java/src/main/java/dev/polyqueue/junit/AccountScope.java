package dev.polyqueue.junit;

import dev.polyqueue.junit.PolyqueueTest.Account;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/** What an account belongs to. See {@link Account}. */
enum AccountScope {
    TEST,
    CLASS,
    SPRING_CONTEXT;

    private static final String SPRING_EXTENSION = "org.springframework.test.context.junit.jupiter.SpringExtension";

    /** @param classes the test class, then those that enclose it if it is {@code @Nested} */
    static AccountScope of(PolyqueueTest annotation, List<Class<?>> classes) {
        if (classes.stream().anyMatch(AccountScope::usesSpring)) {
            return SPRING_CONTEXT;
        }
        return annotation.account() != Account.AUTO || startsOnce(classes.get(0)) ? CLASS : TEST;
    }

    /** The annotation of the innermost class that has one. */
    static Optional<PolyqueueTest> annotation(List<Class<?>> classes) {
        return classes.stream()
                .flatMap(each -> AnnotationSupport.findAnnotation(each, PolyqueueTest.class).stream())
                .findFirst();
    }

    /** By name, because Spring may be missing. */
    private static boolean usesSpring(Class<?> testClass) {
        return AnnotationSupport.findRepeatableAnnotations(testClass, ExtendWith.class).stream()
                .flatMap(extendWith -> Stream.of(extendWith.value()))
                .anyMatch(extension -> extension.getName().equals(SPRING_EXTENSION));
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
