package dev.polyqueue.junit;

import com.grack.nanojson.JsonObject;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** A function's environment variables. Every way to read an unresolved variable's value goes through its entry. */
final class FunctionEnvironment extends AbstractMap<String, String> {

    private final Set<Map.Entry<String, String>> entries = new LinkedHashSet<>();

    FunctionEnvironment(JsonObject json) {
        json.getObject("variables")
                .forEach((name, value) -> entries.add(new SimpleImmutableEntry<>(name, value.toString())));
        json.getObject("unresolved").forEach((name, reason) -> entries.add(new Unresolved(name, reason.toString())));
    }

    @Override
    public Set<Map.Entry<String, String>> entrySet() {
        return Collections.unmodifiableSet(entries);
    }

    @Override
    public String toString() {
        return entries.toString();
    }

    private record Unresolved(String name, String reason) implements Map.Entry<String, String> {

        @Override
        public String getKey() {
            return name;
        }

        @Override
        public String getValue() {
            throw new IllegalStateException("Cannot read " + name + ": " + reason);
        }

        @Override
        public String setValue(String value) {
            throw new UnsupportedOperationException();
        }

        @Override
        public String toString() {
            return name + " (unresolved)";
        }
    }
}
