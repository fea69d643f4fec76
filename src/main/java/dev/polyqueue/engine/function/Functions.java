package dev.polyqueue.engine.function;

import java.util.List;
import java.util.Map;

/**
 * The functions and mappings of all accounts.
 *
 * @param mappings also the disabled ones
 */
public record Functions(Map<FunctionKey, RemoteFunction> byKey, List<EventSourceMapping> mappings) {

    public Functions {
        byKey = Map.copyOf(byKey);
        mappings = List.copyOf(mappings);
    }

    /** The definition of a function, which need not be declared. */
    public FunctionDefinition definition(FunctionKey key) {
        RemoteFunction function = byKey.get(key);
        return function == null ? FunctionDefinition.DEFAULT : function.definition();
    }
}
