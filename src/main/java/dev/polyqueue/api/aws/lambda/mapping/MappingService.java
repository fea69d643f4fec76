package dev.polyqueue.api.aws.lambda.mapping;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.Leniency;
import dev.polyqueue.api.aws.OwnerResolver;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.lambda.EndpointResolver;
import dev.polyqueue.api.aws.lambda.FunctionArn;
import dev.polyqueue.api.aws.lambda.LambdaError;
import dev.polyqueue.api.aws.lambda.LambdaSettings;
import dev.polyqueue.api.aws.lambda.Page;
import dev.polyqueue.api.aws.sqs.queue.QueueArn;
import dev.polyqueue.api.aws.sqs.queue.QueueNames;
import dev.polyqueue.engine.function.CreatedFunction;
import dev.polyqueue.engine.function.CreatedFunctionService;
import dev.polyqueue.engine.function.EventSourceMapping;
import dev.polyqueue.engine.function.FunctionDefinition;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.function.FunctionService;
import dev.polyqueue.engine.function.MappingDefinition;
import dev.polyqueue.engine.function.MappingExistsException;
import dev.polyqueue.engine.function.RemoteFunction;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/**
 * The operations on event source mappings (contract section 6). All block on the database, and throw an
 * {@link AwsException} for bad input. The caller checks rights.
 */
@Service
public class MappingService {

    /** Every server holds each mapping in memory and polls for it. */
    private static final int MAX_MAPPINGS = 1_000;

    private static final int PAGE_SIZE = 100;
    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private final FunctionService functions;
    private final CreatedFunctionService created;
    private final Leniency leniency;
    private final QueueService queues;
    private final AwsSettings aws;
    private final LambdaSettings settings;

    MappingService(
            FunctionService functions,
            CreatedFunctionService created,
            Leniency leniency,
            QueueService queues,
            AwsSettings aws,
            LambdaSettings settings) {
        this.functions = functions;
        this.created = created;
        this.leniency = leniency;
        this.queues = queues;
        this.aws = aws;
        this.settings = settings;
    }

    /** Reads the member {@code EventSourceArn} of a caller. The queue need not exist. */
    public QueueKey source(String account, String region, @Nullable String arn) {
        if (arn == null) {
            throw LambdaError.MISSING_MEMBER.exception("EventSourceArn");
        }
        return findSource(account, region, arn)
                .orElseThrow(() -> LambdaError.NOT_A_QUEUE.exception(account, region, arn));
    }

    /** Like {@link #source}, but empty if the ARN cannot be that of a queue of the caller. */
    private Optional<QueueKey> findSource(String account, String region, String arn) {
        return QueueArn.parse(arn)
                .filter(queue -> queue.service().equals("sqs")
                        && queue.account().equals(account)
                        && (aws.oneRegion() || queue.region().equals(region))
                        && QueueNames.isValid(queue.name(), QueueNames.kindOf(queue.name())))
                .map(queue -> new QueueKey(Provider.AWS, account, region, queue.name()));
    }

    /** Reads the member {@code FunctionName} of a caller. The function need not have an endpoint. */
    public FunctionArn function(String account, String region, @Nullable String name) {
        if (name == null) {
            throw LambdaError.MISSING_MEMBER.exception("FunctionName");
        }
        return FunctionArn.resolve(name, account, region, aws.oneRegion());
    }

    /**
     * Creates a mapping that the caller owns.
     *
     * @param function in the account and region of the queue
     */
    public EventSourceMapping create(
            QueueKey source, FunctionArn function, MappingMembers members, Map<String, String> tags, AwsCaller caller) {
        MappingDefinition definition =
                ownedBy(caller, MappingDefinitions.tagged(define(source, function, members), tags));
        Queue queue = queue(source);
        checkTimeout(timeout(function.key(), invocable(function.key())), queue, caller);
        checkRoom(source.account());
        return unique(source, () -> functions.createMapping(source, definition));
    }

    /**
     * Maps a queue to a test's handler, as a function with a name of its own.
     *
     * @param endpoint a text that {@link EndpointResolver#isValid} accepts
     * @param concurrency null for the default
     */
    public EventSourceMapping attach(
            QueueKey source, String endpoint, @Nullable Integer concurrency, MappingMembers members) {
        checkConcurrency(concurrency);
        FunctionKey function = new FunctionKey(source.account(), source.region(), "test-handler-" + UUID.randomUUID());
        MappingDefinition definition = define(source, FunctionArn.of(function), members);
        checkRoom(source.account());
        return functions.attach(source, new FunctionDefinition(endpoint, concurrency, null, false), definition);
    }

    /** Like {@link #attach(QueueKey, String, Integer, MappingMembers)}, in place of a declared function. */
    public UUID attach(FunctionKey function, String endpoint, @Nullable Integer concurrency) {
        checkConcurrency(concurrency);
        RemoteFunction.Handler handler = new RemoteFunction.Handler(UUID.randomUUID(), endpoint, concurrency);
        return functions
                .setHandler(function, handler)
                .map(_ -> handler.id())
                .orElseThrow(LambdaError.NOT_FOUND::exception);
    }

    private static void checkConcurrency(@Nullable Integer concurrency) {
        if (concurrency != null && (concurrency < 1 || concurrency > EndpointResolver.MAX_CONCURRENCY)) {
            throw LambdaError.OUT_OF_RANGE.exception("concurrency", 1, EndpointResolver.MAX_CONCURRENCY, concurrency);
        }
    }

    /** The longer of the timeouts with which a function was declared and created; null if it has neither. */
    public @Nullable Duration timeout(FunctionKey function, FunctionDefinition declared) {
        return Stream.concat(
                        Stream.ofNullable(declared.timeout()),
                        created.find(function).map(CreatedFunction::timeout).stream())
                .max(Comparator.naturalOrder())
                .orElse(null);
    }

    private static MappingDefinition ownedBy(AwsCaller caller, MappingDefinition definition) {
        return definition.withAttributes(OwnerResolver.set(definition.attributes(), caller));
    }

    private void checkTimeout(@Nullable Duration timeout, Queue queue, AwsCaller caller) {
        try {
            MappingDefinitions.checkTimeout(timeout, queue.settings().visibilityTimeout());
        } catch (AwsException tooLong) {
            String mistake = "%s for the queue %s: %s"
                    .formatted(caller.action(), queue.key().name(), tooLong.getMessage());
            if (!leniency.tolerates(caller, mistake)) {
                throw tooLong;
            }
        }
    }

    /** Takes no lock, so simultaneous requests can each exceed the limit by one. */
    private void checkRoom(String account) {
        if (functions.countMappings(account) >= MAX_MAPPINGS) {
            throw LambdaError.TOO_MANY_MAPPINGS.exception(MAX_MAPPINGS);
        }
    }

    /** Removes a test's handler, and returns its function's key. Does nothing for any other ID. */
    public Optional<FunctionKey> detach(String id) {
        if (!ID.matcher(id).matches()) {
            return Optional.empty();
        }
        return find(id).filter(EventSourceMapping::attached)
                .flatMap(mapping -> functions.deleteMapping(mapping.id()))
                .map(EventSourceMapping::function)
                .or(() -> functions.removeHandler(UUID.fromString(id)).map(RemoteFunction::key));
    }

    private static MappingDefinition define(QueueKey source, FunctionArn function, MappingMembers members) {
        return MappingDefinitions.checkBatching(
                MappingDefinitions.change(MappingDefinitions.initial(function), members),
                QueueNames.kindOf(source.name()));
    }

    /** Finds a mapping of any account; empty also if the text is no UUID. */
    public Optional<EventSourceMapping> find(String id) {
        return ID.matcher(id).matches() ? functions.findMapping(UUID.fromString(id)) : Optional.empty();
    }

    /** Finds a mapping in the caller's account and region. */
    public EventSourceMapping get(String account, String region, String id) {
        return find(id).filter(mapping -> mapping.queue().account().equals(account)
                        && mapping.queue().region().equals(region))
                .orElseThrow(LambdaError.NOT_FOUND::exception);
    }

    /**
     * Changes the members that are given, and makes the caller the owner. The queue need not exist, so that its mapping
     * can still be disabled.
     *
     * @param function null keeps the function
     */
    public EventSourceMapping update(
            EventSourceMapping mapping, @Nullable FunctionArn function, MappingMembers members, AwsCaller caller) {
        if (function != null && !function.key().equals(mapping.function())) {
            if (mapping.attached()) {
                throw LambdaError.ATTACHED.exception();
            }
            Duration timeout = timeout(function.key(), invocable(function.key()));
            queues.find(mapping.queue()).ifPresent(queue -> checkTimeout(timeout, queue, caller));
        }
        return change(
                mapping,
                old -> ownedBy(
                        caller,
                        MappingDefinitions.checkBatching(
                                MappingDefinitions.change(
                                        function == null ? old : MappingDefinitions.withFunction(old, function),
                                        members),
                                QueueNames.kindOf(mapping.queue().name()))));
    }

    /** Returns the mapping as it last was. */
    public EventSourceMapping delete(EventSourceMapping mapping) {
        return functions.deleteMapping(mapping.id()).orElseThrow(LambdaError.NOT_FOUND::exception);
    }

    public void tag(EventSourceMapping mapping, Map<String, String> tags) {
        change(mapping, old -> MappingDefinitions.tagged(old, tags));
    }

    public void untag(EventSourceMapping mapping, Collection<String> keys) {
        change(mapping, old -> {
            Map<String, String> tags = new HashMap<>(old.tags());
            keys.forEach(tags::remove);
            return old.withTags(tags);
        });
    }

    /**
     * Lists the mappings of an account in a region, in a stable order.
     *
     * @param sourceArn null for all queues. A source that can have no mappings, such as a stream, is no error
     * @param functionName null for all functions
     */
    public Page<EventSourceMapping> list(
            String account,
            String region,
            @Nullable String sourceArn,
            @Nullable String functionName,
            Predicate<EventSourceMapping> isVisible,
            @Nullable String marker,
            @Nullable Integer maxItems) {
        return Page.of(
                find(account, region, sourceArn, functionName).stream().filter(isVisible),
                mapping -> mapping.id().toString(),
                "mappings " + account + " " + region,
                PAGE_SIZE,
                marker,
                maxItems);
    }

    private List<EventSourceMapping> find(
            String account, String region, @Nullable String sourceArn, @Nullable String functionName) {
        FunctionKey function = functionName == null
                ? null
                : function(account, region, functionName).key();
        if (sourceArn == null) {
            return function == null ? functions.listMappings(account, region) : functions.listMappings(function);
        }
        return findSource(account, region, sourceArn)
                .map(queue -> function == null
                        ? functions.listMappings(queue)
                        : functions.findMapping(queue, function.name()).stream().toList())
                .orElse(List.of());
    }

    private EventSourceMapping change(EventSourceMapping mapping, UnaryOperator<MappingDefinition> change) {
        return unique(
                mapping.queue(),
                () -> functions.changeMapping(mapping.id(), change).orElseThrow(LambdaError.NOT_FOUND::exception));
    }

    private static EventSourceMapping unique(QueueKey source, Supplier<EventSourceMapping> store) {
        try {
            return store.get();
        } catch (MappingExistsException existing) {
            throw LambdaError.MAPPING_EXISTS.exception(QueueArn.of(source), existing.functionName(), existing.id());
        }
    }

    private Queue queue(QueueKey key) {
        return queues.find(key)
                .orElseThrow(() -> LambdaError.NO_QUEUE.exception(key.name(), key.account(), key.region()));
    }

    /** Reads the database, because another server may have declared the function a moment ago. */
    private FunctionDefinition invocable(FunctionKey key) {
        FunctionDefinition function =
                functions.findFunction(key).map(RemoteFunction::definition).orElse(FunctionDefinition.DEFAULT);
        if (function.endpoint() == null && settings.endpoint() == null) {
            throw LambdaError.NO_ENDPOINT.exception(key.name());
        }
        return function;
    }
}
