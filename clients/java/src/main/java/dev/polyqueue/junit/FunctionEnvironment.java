package dev.polyqueue.junit;

import com.grack.nanojson.JsonObject;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A function's environment variables. A copy leaves out those without a value, but asking for one of them fails. */
final class FunctionEnvironment extends AbstractMap<String, String> {

    private final Map<String, String> variables = new LinkedHashMap<>();
    private final Map<String, String> unresolved = new LinkedHashMap<>();

    FunctionEnvironment(JsonObject json) {
        json.getObject("variables").forEach((name, value) -> variables.put(name, value.toString()));
        json.getObject("unresolved").forEach((name, reason) -> unresolved.put(name, reason.toString()));
    }

    /** Names the variables without a value, and says how to supply each. */
    Optional<String> note(String function) {
        return unresolved.isEmpty()
                ? Optional.empty()
                : Optional.of(unresolved.entrySet().stream()
                        .map(each -> each.getKey() + " (" + each.getValue() + ")")
                        .collect(Collectors.joining(
                                ", ", "The function " + function + " does not get these variables: ", "")));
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
