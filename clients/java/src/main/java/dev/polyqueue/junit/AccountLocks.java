package dev.polyqueue.junit;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.parallel.ResourceLocksProvider;
import org.junit.jupiter.api.parallel.Resources;

/** Keeps tests that share an account or the system properties from running in parallel. */
final class AccountLocks implements ResourceLocksProvider {

    private static final String PREFIX = "dev.polyqueue.account.";

    @Override
    public Set<Lock> provideForClass(Class<?> testClass) {
        return provideForNestedClass(List.of(), testClass);
    }

    @Override
    public Set<Lock> provideForNestedClass(List<Class<?>> enclosingTypes, Class<?> testClass) {
        List<Class<?>> classes = new ArrayList<>(enclosingTypes.reversed());
        classes.addFirst(testClass);
        PolyqueueTest annotation = AccountScope.annotation(classes).orElseThrow();
        Set<Lock> locks = new HashSet<>();
        if (Framework.of(classes).usesSystemProperties(annotation)) {
            locks.add(new Lock(Resources.SYSTEM_PROPERTIES));
        }
        if (TestSettings.usesDefaultAccounts(annotation)) {
            locks.add(new Lock(PREFIX + "default"));
        }
        switch (AccountScope.of(annotation, classes)) {
            // Classes can share a context only if their annotations are equal
            case SPRING_CONTEXT -> locks.add(new Lock(PREFIX + "spring." + annotation.hashCode()));
            case CLASS -> locks.add(new Lock(PREFIX + testClass.getName()));
            case QUARKUS_APPLICATION -> {} // already holds the system properties lock
            case TEST -> {}
        }
        return locks;
    }
}
