package dev.polyqueue.junit;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;

/** Tells whether a test has extensions that could stop a consumer after it. If it has none, it saves a request. */
final class OtherExtensions {

    private static final ClassValue<Boolean> OF_CLASS = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return isExtended(type)
                    || Stream.of(AutoClose.class, RegisterExtension.class, ExtendWith.class)
                            .anyMatch(annotation -> !AnnotationSupport.findAnnotatedFields(type, annotation)
                                    .isEmpty());
        }
    };

    private OtherExtensions() {}

    /** @param classes the test class, then those that enclose it if it is {@code @Nested} */
    static boolean mayTearDown(List<Class<?>> classes, Method test) {
        return classes.stream().anyMatch(OF_CLASS::get)
                || isExtended(test)
                || Stream.of(test.getParameters()).anyMatch(OtherExtensions::isExtended);
    }

    /** A framework's application outlives the test, or announces its own end. */
    private static boolean isExtended(AnnotatedElement element) {
        return AnnotationSupport.findRepeatableAnnotations(element, ExtendWith.class).stream()
                .flatMap(extendWith -> Stream.of(extendWith.value()))
                .anyMatch(extension -> !extension.getPackageName().equals(OtherExtensions.class.getPackageName())
                        && !Framework.isExtension(extension));
    }
}
