package dev.polyqueue.engine.function;

import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.WakeupNotifier;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.ChangeCounter;
import dev.polyqueue.engine.transaction.DefinitionLimit;
import dev.polyqueue.engine.transaction.TransactionRunner;
import jakarta.persistence.EntityManager;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Creates, changes, lists and deletes functions and event source mappings. When a change returns, the listeners of
 * {@link FunctionRegistry} on this server know of it, so a transaction of the caller must lie within
 * {@link #asOneChange}. Other servers follow within a second.
 */
@Service
public class FunctionService {

    private final FunctionRepository functions;
    private final MappingRepository mappings;
    private final EntityManager entities;
    private final FunctionRegistry registry;
    private final TransactionRunner transactions;
    private final ChangeCounter changes;
    private final DefinitionLimit limit;
    private final WakeupNotifier wakeupNotifier;
    private final ClockRegistry clocks;

    /** While a thread is in {@link #asOneChange}, whether it has changed anything. */
    private final ScopedValue<AtomicBoolean> unannounced = ScopedValue.newInstance();

    FunctionService(
            FunctionRepository functions,
            MappingRepository mappings,
            EntityManager entities,
            FunctionRegistry registry,
            TransactionRunner transactions,
            ChangeCounter changes,
            DefinitionLimit limit,
            WakeupNotifier wakeupNotifier,
            ClockRegistry clocks) {
        this.functions = functions;
        this.mappings = mappings;
        this.entities = entities;
        this.registry = registry;
        this.transactions = transactions;
        this.changes = changes;
        this.limit = limit;
        this.wakeupNotifier = wakeupNotifier;
        this.clocks = clocks;
    }

    @Transactional(readOnly = true)
    public Optional<RemoteFunction> findFunction(FunctionKey key) {
        return functions.findById(key).map(FunctionEntity::toFunction);
    }

    /** Updates the {@link FunctionRegistry} if another server has just changed this function. */
    public void catchUp(FunctionKey key) {
        Optional<RemoteFunction> stored = transactions.call(() -> findFunction(key));
        if (!stored.equals(Optional.ofNullable(registry.current().byKey().get(key)))) {
            registry.refresh();
        }
    }

    /** Creates the function; empty if the key is taken. */
    public Optional<RemoteFunction> createFunction(FunctionKey key, FunctionDefinition definition) {
        return change(() -> functions.existsById(key) ? Optional.empty() : Optional.of(insert(key, definition, false)));
    }

    /** Replaces the definition of a function; empty if it does not exist. */
    public Optional<RemoteFunction> changeFunction(FunctionKey key, FunctionDefinition definition) {
        return change(() -> functions.findForUpdateByFunctionKey(key).map(function -> {
            function.define(definition);
            return function.toFunction();
        }));
    }

    @Transactional(readOnly = true)
    public Optional<EventSourceMapping> findMapping(UUID id) {
        return mappings.findById(id).map(MappingEntity::toMapping);
    }

    @Transactional(readOnly = true)
    public Optional<EventSourceMapping> findMapping(QueueKey queue, String functionName) {
        return mappings.find(queue, functionName).map(MappingEntity::toMapping);
    }

    /** The mappings of an account in a region, sorted by the text of their IDs. */
    @Transactional(readOnly = true)
    public List<EventSourceMapping> listMappings(String account, String region) {
        return toMappings(mappings.findByAccountAndRegionOrderById(account, region));
    }

    /** A function's mappings, in any order. */
    @Transactional(readOnly = true)
    public List<EventSourceMapping> listMappings(FunctionKey function) {
        return toMappings(
                mappings.findByAccountAndRegionAndFunctionName(function.account(), function.region(), function.name()));
    }

    /** A queue's mappings, in any order. */
    @Transactional(readOnly = true)
    public List<EventSourceMapping> listMappings(QueueKey queue) {
        return toMappings(mappings.findByAccountAndRegionAndQueueName(queue.account(), queue.region(), queue.name()));
    }

    private static List<EventSourceMapping> toMappings(List<MappingEntity> entities) {
        return entities.stream().map(MappingEntity::toMapping).toList();
    }

    /** The number of an account's mappings in all regions. */
    @Transactional(readOnly = true)
    public long countMappings(String account) {
        return mappings.countByAccount(account);
    }

    /** @throws MappingExistsException if the queue and the function have a mapping */
    public EventSourceMapping createMapping(QueueKey queue, MappingDefinition definition) {
        return changeOneMapping(() -> Optional.of(insert(queue, definition, false)))
                .orElseThrow();
    }

    /** Like {@link #createMapping}, but empty if there is one, so that a surrounding transaction can go on. */
    public Optional<EventSourceMapping> createMappingIfAbsent(QueueKey queue, MappingDefinition definition) {
        return changeOneMapping(() ->
                mappings.find(queue, definition.functionName()).isPresent()
                        ? Optional.empty()
                        : Optional.of(mappings.save(new MappingEntity(queue, definition, false, now(queue)))
                                .toMapping()));
    }

    /**
     * Changes the definition of a mapping; empty if it does not exist. The operator may be called more than once; if it
     * throws, nothing is stored.
     *
     * @throws MappingExistsException if the queue has a mapping to the new function
     */
    public Optional<EventSourceMapping> changeMapping(UUID id, UnaryOperator<MappingDefinition> change) {
        return changeOneMapping(() -> mappings.findForUpdateById(id).map(entity -> {
            EventSourceMapping before = entity.toMapping();
            MappingDefinition definition = change.apply(before.definition());
            if (!definition.functionName().equals(before.definition().functionName())) {
                checkUnused(before.queue(), definition.functionName());
            }
            entity.define(definition, now(before.queue()));
            return entity.toMapping();
        }));
    }

    /** Deletes a mapping, with its function if both are attached. Returns what it was; empty if it did not exist. */
    public Optional<EventSourceMapping> deleteMapping(UUID id) {
        return changeOneMapping(() -> mappings.findForUpdateById(id).map(entity -> {
            EventSourceMapping mapping = entity.toMapping();
            mappings.delete(entity);
            if (mapping.attached()) {
                functions
                        .findForUpdateByFunctionKey(mapping.function())
                        .filter(function -> function.toFunction().attached())
                        .ifPresent(functions::delete);
            }
            return mapping;
        }));
    }

    /**
     * Creates a test's function and its mapping in one step. {@link #deleteMapping} deletes both.
     *
     * @param mapping has a function name that is not in use
     */
    public EventSourceMapping attach(QueueKey queue, FunctionDefinition function, MappingDefinition mapping) {
        return change(() -> {
                    insert(new FunctionKey(queue.account(), queue.region(), mapping.functionName()), function, true);
                    return Optional.of(insert(queue, mapping, true));
                })
                .orElseThrow();
    }

    /** Lets a test's handler run in place of a function, or of its earlier handler; empty if there is no function. */
    public Optional<RemoteFunction> setHandler(FunctionKey key, RemoteFunction.Handler handler) {
        return change(() -> functions.findForUpdateByFunctionKey(key).map(function -> {
            function.setHandler(handler);
            return function.toFunction();
        }));
    }

    /** Undoes {@link #setHandler}; empty if no function has that handler. */
    public Optional<RemoteFunction> removeHandler(UUID id) {
        return change(() -> functions.findForUpdateByHandlerId(id).map(function -> {
            function.setHandler(null);
            return function.toFunction();
        }));
    }

    /**
     * Runs many changes, and announces them only at the end, because an announcement may visit all functions and
     * mappings. Each change has its own transaction, unless the work starts one.
     */
    public void asOneChange(Runnable work) {
        if (unannounced.isBound()) {
            work.run();
            return;
        }
        AtomicBoolean changed = new AtomicBoolean();
        try {
            ScopedValue.where(unannounced, changed).run(work);
        } finally {
            if (changed.get()) {
                announce(registry::refresh);
            }
        }
    }

    private void announce(Runnable refresh) {
        if (unannounced.isBound()) {
            unannounced.get().set(true);
        } else {
            wakeupNotifier.notifyQueuesChanged();
            refresh.run();
        }
    }

    /** Persists, because the repository would overwrite a function that another server has just created. */
    private RemoteFunction insert(FunctionKey key, FunctionDefinition definition, boolean attached) {
        FunctionEntity function = new FunctionEntity(key, definition, attached);
        entities.persist(function);
        return function.toFunction();
    }

    private EventSourceMapping insert(QueueKey queue, MappingDefinition definition, boolean attached) {
        checkUnused(queue, definition.functionName());
        return mappings.save(new MappingEntity(queue, definition, attached, now(queue)))
                .toMapping();
    }

    private void checkUnused(QueueKey queue, String functionName) {
        mappings.find(queue, functionName).ifPresent(existing -> {
            throw new MappingExistsException(existing.toMapping());
        });
    }

    private <T> Optional<T> change(Supplier<Optional<T>> statements) {
        Optional<T> changed = commit(statements);
        changed.ifPresent(_ -> announce(registry::refresh));
        return changed;
    }

    /** An attached mapping comes and goes with its function, so it is never the only change. */
    private Optional<EventSourceMapping> changeOneMapping(Supplier<Optional<EventSourceMapping>> statements) {
        Optional<EventSourceMapping> changed = commit(statements);
        changed.ifPresent(
                mapping -> announce(mapping.attached() ? registry::refresh : () -> registry.refresh(mapping.id())));
        return changed;
    }

    /** @param statements run in one transaction; they return empty if they have changed nothing */
    private <T> Optional<T> commit(Supplier<Optional<T>> statements) {
        return transactions.call(() -> {
            Optional<T> result = statements.get();
            if (result.isPresent()) {
                mappings.flush();
                limit.check();
                changes.raise();
            }
            return result;
        });
    }

    private Instant now(QueueKey queue) {
        return Instant.ofEpochMilli(clocks.now(queue.account()));
    }
}
