package dev.polyqueue.engine.function;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Reads from the database what {@link FunctionRegistry} holds. */
@Service
class FunctionLoader {

    /** If more rows have changed, the whole table is read instead. */
    private static final int MAX_KEYS_PER_QUERY = 100;

    /** Each function and mapping is at least as recent as its version. */
    record Snapshot(Functions functions, Map<FunctionKey, String> functionVersions, Map<UUID, String> mappingVersions) {

        static final Snapshot EMPTY = new Snapshot(new Functions(Map.of(), List.of()), Map.of(), Map.of());

        Snapshot with(Functions newer) {
            return new Snapshot(newer, functionVersions, mappingVersions);
        }
    }

    private final FunctionRepository functions;
    private final MappingRepository mappings;
    private final FunctionVersionRepository versions;

    FunctionLoader(FunctionRepository functions, MappingRepository mappings, FunctionVersionRepository versions) {
        this.functions = functions;
        this.mappings = mappings;
        this.versions = versions;
    }

    /**
     * The two tables are read at different moments. An attached mapping is left out if its function was not seen, or
     * its messages would go to the default endpoint.
     *
     * @param known an earlier result. Only the rows that have changed since are read
     */
    @Transactional(readOnly = true)
    Snapshot load(Snapshot known) {
        Map<UUID, String> mappingVersions = versions.ofMappings();
        Map<UUID, EventSourceMapping> byId = new Table<>(mappings, MappingEntity::toMapping, EventSourceMapping::id)
                .update(known.functions().mappings(), known.mappingVersions(), mappingVersions);
        Map<FunctionKey, String> functionVersions = versions.ofFunctions();
        Map<FunctionKey, RemoteFunction> byKey = new Table<>(functions, FunctionEntity::toFunction, RemoteFunction::key)
                .update(known.functions().byKey().values(), known.functionVersions(), functionVersions);
        List<EventSourceMapping> usable = byId.values().stream()
                .filter(mapping -> !mapping.attached() || byKey.containsKey(mapping.function()))
                .toList();
        return new Snapshot(new Functions(byKey, usable), functionVersions, mappingVersions);
    }

    /**
     * Brings one mapping up to date, which must not be an attached one. Empty if its function has changed too, perhaps
     * on another server.
     */
    @Transactional(readOnly = true)
    Optional<Functions> loadMapping(Functions known, UUID id) {
        Optional<EventSourceMapping> found = mappings.findById(id).map(MappingEntity::toMapping);
        if (found.isPresent() && hasChanged(known, found.get().function())) {
            return Optional.empty();
        }
        Stream<EventSourceMapping> others =
                known.mappings().stream().filter(mapping -> !mapping.id().equals(id));
        return Optional.of(new Functions(
                known.byKey(), Stream.concat(others, found.stream()).toList()));
    }

    private boolean hasChanged(Functions known, FunctionKey key) {
        RemoteFunction stored =
                functions.findById(key).map(FunctionEntity::toFunction).orElse(null);
        return !Objects.equals(stored, known.byKey().get(key));
    }

    private record Table<E, K, V>(JpaRepository<E, K> repository, Function<E, V> valueOf, Function<V, K> keyOf) {

        /** @param current must have been read first, so that a change that the values miss has another version */
        Map<K, V> update(Collection<V> known, Map<K, String> knownVersions, Map<K, String> current) {
            Map<K, V> values = new HashMap<>();
            for (V value : known) {
                K key = keyOf.apply(value);
                if (Objects.equals(knownVersions.get(key), current.get(key))) {
                    values.put(key, value);
                }
            }
            List<K> changed = current.keySet().stream()
                    .filter(key -> !values.containsKey(key))
                    .toList();
            List<E> rows = changed.size() > MAX_KEYS_PER_QUERY ? repository.findAll() : repository.findAllById(changed);
            rows.stream().map(valueOf).forEach(value -> values.put(keyOf.apply(value), value));
            Map<K, V> existing = new LinkedHashMap<>();
            current.keySet()
                    .forEach(key -> Optional.ofNullable(values.get(key)).ifPresent(value -> existing.put(key, value)));
            return existing;
        }
    }
}
