package dev.polyqueue.junit;

import com.grack.nanojson.JsonObject;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A function's environment variables. A copy leaves out those without a value, but asking for one of them fails. */
final class FunctionEnvironment extends AbstractMap<String, String> {

    private final Map<String, String> variables = new LinkedHashMap<>();
    private final Map<String, String> unresolved = new LinkedHashMap<>();

    FunctionEnvironment(JsonObject json) {
        json.getObject("variables").forEach((name, value) -> variables.put(name, value.toString()));
        json.getObject("unresolved").forEach((name, reason) -> unresolved.put(name, reason.toString()));
    }

    @Override
    public @Nullable String get(@Nullable Object name) {
        if (unresolved.containsKey(name)) {
            throw new IllegalStateException("Cannot read " + name + ": " + unresolved.get(name));
        }
        return variables.get(name);
    }

    @Override
    public Set<Map.Entry<String, String>> entrySet() {
        return Collections.unmodifiableMap(variables).entrySet();
    }
}
