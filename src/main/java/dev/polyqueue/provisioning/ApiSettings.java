package dev.polyqueue.provisioning;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * The APIs' settings, for reading queue files even before their beans exist. Like a bean, each is bound only once,
 * because that takes longer than reading a test's file.
 */
public final class ApiSettings {

    private final Environment environment;
    private final Map<Class<?>, Object> bound = new ConcurrentHashMap<>();

    ApiSettings(Environment environment) {
        this.environment = environment;
    }

    public <T> T get(String prefix, Class<T> type) {
        return type.cast(
                bound.computeIfAbsent(type, _ -> Binder.get(environment).bindOrCreate(prefix, type)));
    }
}
