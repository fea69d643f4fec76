package dev.polyqueue.engine.function;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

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

    /** How a function is invoked now. It need not be declared. */
    public FunctionDefinition definition(FunctionKey key) {
        RemoteFunction function = byKey.get(key);
        return function == null ? FunctionDefinition.DEFAULT : function.effectiveDefinition();
    }

    /** The ID by which a test detaches the handler that a mapping invokes; empty if it invokes none. */
    public Optional<UUID> handlerId(EventSourceMapping mapping) {
        return mapping.attached()
                ? Optional.of(mapping.id()).filter(_ -> byKey.containsKey(mapping.function()))
                : Optional.ofNullable(byKey.get(mapping.function()))
                        .map(RemoteFunction::handler)
                        .map(RemoteFunction.Handler::id);
    }
}
