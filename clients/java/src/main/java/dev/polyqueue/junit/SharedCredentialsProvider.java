package dev.polyqueue.junit;

import java.lang.reflect.Field;
import java.util.List;

/**
 * The AWS SDK's {@code DefaultCredentialsProvider.create()} is one object for the whole JVM. Once a test without
 * Polyqueue has led it to the user's variables or profile, it no longer looks at the system properties.
 */
final class SharedCredentialsProvider {

    private static final String TYPE = "software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider";

    /** The fields that lead from the provider to its chain, because the SDK has no method to reset it. */
    private static final List<String> PATH = List.of("providerChain", "delegate", "value");

    private SharedCredentialsProvider() {}

    /** Makes the provider start again with its first source, the system properties. */
    static void forgetLastSource() {
        try {
            Object holder = Class.forName(TYPE).getMethod("create").invoke(null);
            for (String name : PATH) {
                holder = field(holder, name).get(holder);
                if (holder == null) { // the provider has not been used yet
                    return;
                }
            }
            field(holder, "lastUsedProvider").set(holder, null);
        } catch (ReflectiveOperationException _) {
            // The application does not use this SDK
        }
    }

    private static Field field(Object holder, String name) throws NoSuchFieldException {
        Field field = holder.getClass().getDeclaredField(name);
        field.trySetAccessible();
        return field;
    }
}
