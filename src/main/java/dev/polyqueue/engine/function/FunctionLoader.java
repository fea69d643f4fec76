package dev.polyqueue.engine.function;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Reads from the database what {@link FunctionRegistry} holds. */
@Service
class FunctionLoader {

    private final FunctionRepository functions;
    private final MappingRepository mappings;

    FunctionLoader(FunctionRepository functions, MappingRepository mappings) {
        this.functions = functions;
        this.mappings = mappings;
    }

    /**
     * The two tables are read at different moments. An attached mapping is left out if its function was not seen, or
     * its messages would go to the default endpoint.
     */
    @Transactional(readOnly = true)
    public Functions load() {
        List<EventSourceMapping> all =
                mappings.findAll().stream().map(MappingEntity::toMapping).toList();
        Map<FunctionKey, RemoteFunction> byKey = functions.findAll().stream()
                .map(FunctionEntity::toFunction)
                .collect(Collectors.toMap(RemoteFunction::key, function -> function));
        return new Functions(
                byKey,
                all.stream()
                        .filter(mapping -> !mapping.attached() || byKey.containsKey(mapping.function()))
                        .toList());
    }
}
