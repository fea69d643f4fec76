package dev.polyqueue.junit;

import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/**
 * Refuses to look up the hosts that {@link QueueHosts} refuses, on Java 17. That version has no API for resolvers, so
 * this wraps the private one in {@link InetAddress}.
 */
final class NameServiceGuard {

    private NameServiceGuard() {}

    static void install() {
        try {
            Lookup lookup = privateLookup();
            Class<?> type = Class.forName("java.net.InetAddress$NameService");
            VarHandle field = lookup.findStaticVarHandle(InetAddress.class, "nameService", type);
            Object original = field.get();
            InvocationHandler guard = (proxy, method, arguments) -> {
                Optional<String> refusal = method.getName().equals("lookupAllHostAddr")
                        ? QueueHosts.refusal((String) arguments[0])
                        : Optional.empty();
                if (refusal.isPresent()) {
                    throw new UnknownHostException(refusal.get());
                }
                return lookup.unreflect(method).bindTo(original).invokeWithArguments(arguments);
            };
            field.setVolatile(Proxy.newProxyInstance(null, new Class<?>[] {type}, guard));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Polyqueue cannot block the MNS SDK on this JVM. Use Java 18 or later", e);
        }
    }

    /** Needs no {@code --add-opens}, which users would have to add to each build. */
    private static Lookup privateLookup() throws ReflectiveOperationException {
        Class<?> type = Class.forName("sun.misc.Unsafe");
        Field instance = type.getDeclaredField("theUnsafe");
        instance.setAccessible(true);
        Object unsafe = instance.get(null);
        Field field = Lookup.class.getDeclaredField("IMPL_LOOKUP");
        Object base = type.getMethod("staticFieldBase", Field.class).invoke(unsafe, field);
        Object offset = type.getMethod("staticFieldOffset", Field.class).invoke(unsafe, field);
        return (Lookup) type.getMethod("getObject", Object.class, long.class).invoke(unsafe, base, offset);
    }
}
