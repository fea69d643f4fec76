package dev.polyqueue.api.aws.lambda.poll;

import dev.polyqueue.api.aws.lambda.Endpoint;
import dev.polyqueue.api.aws.lambda.EndpointResolver;
import dev.polyqueue.api.aws.lambda.invoke.Invoker;
import dev.polyqueue.api.aws.lambda.mapping.MappingGuard;
import dev.polyqueue.api.aws.sqs.message.SqsReceiptCodec;
import dev.polyqueue.engine.function.EventSourceMapping;
import dev.polyqueue.engine.function.FunctionRegistry;
import dev.polyqueue.engine.function.FunctionService;
import dev.polyqueue.engine.function.Functions;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.testtools.ServerConsumers;
import dev.polyqueue.engine.time.AlarmScheduler;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.FailureLog;
import dev.polyqueue.platform.AccountWarningLog;
import dev.polyqueue.platform.PoolThreadFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Keeps a poller for each enabled mapping. Every server polls every mapping, and the claims share the messages among
 * them. A server without mappings has no thread for this.
 */
@Component
public final class PollerSupervisor implements ServerConsumers, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(PollerSupervisor.class);
    private static final FailureLog failures = new FailureLog(PollerSupervisor.class);

    private static final int THREADS = Math.max(4, Runtime.getRuntime().availableProcessors());
    private static final long CHECK_MILLIS = 5;

    /** How long a server that stops waits for running invocations. The messages of the others return by themselves. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private static final CompletableFuture<Boolean> TRUE = CompletableFuture.completedFuture(true);
    private static final CompletableFuture<Boolean> FALSE = CompletableFuture.completedFuture(false);

    private final ApplicationContext server;
    private final FunctionRegistry registry;
    private final EndpointResolver endpoints;
    private final ReceiverRegistry receivers;
    private final ThreadPoolExecutor executor;
    private final Poller.Services services;
    private final Map<UUID, Poller> running = new HashMap<>();

    /** Pollers that have been stopped, and may still have invocations to settle. */
    private final List<Poller> stopping = new ArrayList<>();

    private final Set<UUID> withoutEndpoint = new HashSet<>();
    private boolean started;
    private boolean skippedUpdate;
    private boolean closed;

    PollerSupervisor(
            ApplicationContext server,
            FunctionRegistry registry,
            EndpointResolver endpoints,
            ReceiverRegistry receivers,
            QueueService queues,
            FunctionService functions,
            MappingGuard guard,
            MessageService messages,
            SqsReceiptCodec receiptCodec,
            Invoker invoker,
            MemoryBudget budget,
            ClockRegistry clocks,
            AlarmScheduler alarms,
            List<MappingObserver> observers,
            AccountWarningLog warnings) {
        this.server = server;
        this.registry = registry;
        this.endpoints = endpoints;
        this.receivers = receivers;
        this.executor = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(), // a poller has one step waiting at most
                new PoolThreadFactory("poller"),
                new ThreadPoolExecutor.DiscardPolicy());
        executor.allowCoreThreadTimeOut(true);
        this.services = new Poller.Services(
                queues,
                functions,
                guard,
                messages,
                receiptCodec,
                invoker,
                new EventMemory(budget),
                clocks,
                alarms,
                observers,
                warnings,
                executor);
        registry.onChange(this::update);
    }

    /**
     * Polling waits until the queue files are applied and the port is open. A poller could otherwise consume for a
     * trigger that a file has removed, or delete messages by a retention period that it has raised.
     */
    @EventListener
    void startAll(ContextRefreshedEvent event) {
        if (server.equals(event.getApplicationContext()) && allowUpdates()) {
            registry.refresh();
        }
    }

    /** Returns whether an update has been skipped. */
    private synchronized boolean allowUpdates() {
        started = true;
        return skippedUpdate;
    }

    private synchronized void update(Functions functions, Predicate<UUID> affected) {
        if (!started) {
            skippedUpdate = true;
            return;
        }
        Map<UUID, Trigger> wanted = closed ? Map.of() : triggers(functions, affected);
        running.keySet().stream()
                .filter(id -> affected.test(id) && !wanted.containsKey(id))
                .toList()
                .forEach(this::stop);
        wanted.values().forEach(this::start);
        stopping.removeIf(poller -> !poller.isReceiving() && poller.isFinished());
    }

    private Map<UUID, Trigger> triggers(Functions functions, Predicate<UUID> affected) {
        Map<UUID, Trigger> triggers = new HashMap<>();
        Set<UUID> lacking = new HashSet<>();
        for (EventSourceMapping mapping : functions.mappings()) {
            if (affected.test(mapping.id()) && mapping.definition().enabled()) {
                Optional<Endpoint> endpoint = endpoints.find(mapping.function());
                if (endpoint.isPresent()) {
                    triggers.put(mapping.id(), new Trigger(mapping, endpoint.get()));
                } else if (!functions.byKey().containsKey(mapping.function()) // a declared one waits for a handler
                        && lacking.add(mapping.id())
                        && !withoutEndpoint.contains(mapping.id())) {
                    log.warn(
                            "{} is not polling because the function has no endpoint. Set POLYQUEUE_LAMBDA_ENDPOINT",
                            MappingReporter.describe(mapping));
                }
            }
        }
        withoutEndpoint.removeIf(affected);
        withoutEndpoint.addAll(lacking);
        return triggers;
    }

    private void start(Trigger trigger) {
        running.computeIfAbsent(trigger.mapping().id(), _ -> new Poller(trigger, services))
                .update(trigger);
    }

    private void stop(UUID id) {
        Poller poller = running.remove(id);
        if (poller != null) {
            poller.stop();
            stopping.add(poller);
        }
    }

    private synchronized List<Poller> ofAccount(String account) {
        return Stream.concat(running.values().stream(), stopping.stream())
                .filter(poller -> poller.trigger().account().equals(account))
                .toList();
    }

    /** The latest failure of an enabled mapping on this server, even if later invocations have succeeded. */
    public synchronized Optional<MappingFailure> latestFailure(UUID mapping) {
        return Optional.ofNullable(running.get(mapping))
                .flatMap(poller -> poller.reporter().latestFailure());
    }

    /** The mappings of an account that this server polls for. */
    public synchronized List<ActiveMapping> active(String account) {
        return running.values().stream()
                .filter(poller -> poller.trigger().account().equals(account))
                .map(poller -> poller.reporter().status())
                .toList();
    }

    @Override
    public CompletableFuture<Boolean> awaitIdle(String account, Duration atMost) {
        return ofAccount(account).isEmpty() ? TRUE : repeat(() -> isIdle(account), atMost);
    }

    /** A long poll looks the same before its claim and after an empty one, so the claims are awaited in between. */
    private CompletableFuture<Boolean> isIdle(String account) {
        List<OptionalLong> before = idleMarks(account);
        return before.contains(OptionalLong.empty())
                ? FALSE
                : receivers.serve(account).thenApplyAsync(_ -> before.equals(idleMarks(account)), executor);
    }

    private List<OptionalLong> idleMarks(String account) {
        return ofAccount(account).stream().map(Poller::idleMark).toList();
    }

    @Override
    public CompletableFuture<Boolean> prepareJump(String account, long until, Duration atMost) {
        Supplier<CompletableFuture<Boolean>> renew = () -> {
            boolean all = true;
            for (Poller poller : ofAccount(account)) {
                all &= poller.prepareJumpTo(until);
            }
            return all ? TRUE : FALSE;
        };
        return ofAccount(account).isEmpty() ? TRUE : repeat(renew, atMost);
    }

    @Override
    public CompletableFuture<Boolean> restart(Collection<String> accounts) {
        return awaitReleased(replace(accounts));
    }

    private synchronized List<Poller> replace(Collection<String> accounts) {
        List<Poller> replaced = accounts.stream()
                .flatMap(account -> ofAccount(account).stream())
                .toList();
        for (Poller poller : replaced) {
            poller.reporter().mute();
            poller.stop();
            stopping.remove(poller);
            if (running.values().remove(poller)) {
                start(poller.trigger());
            }
        }
        return replaced;
    }

    /**
     * Waits until the account's deleted and disabled mappings receive no more, and have released their waiting batches.
     *
     * @return false if the time was up first
     */
    public CompletableFuture<Boolean> awaitStopped(String account) {
        return awaitReleased(
                ofAccount(account).stream().filter(Poller::isStopped).toList());
    }

    /** A claim that was running when a poller stopped may still bring it messages, so the claims are awaited first. */
    private CompletableFuture<Boolean> awaitReleased(List<Poller> stopped) {
        if (stopped.isEmpty()) {
            return TRUE;
        }
        return CompletableFuture.allOf(stopped.stream()
                        .map(poller -> poller.trigger().account())
                        .distinct()
                        .map(receivers::serve)
                        .toArray(CompletableFuture[]::new))
                .thenCompose(_ ->
                        repeat(() -> stopped.stream().allMatch(Poller::hasReleased) ? TRUE : FALSE, STOP_TIMEOUT));
    }

    /** Runs while the database and the web server still work, which handlers may call. */
    @EventListener
    void stopAll(ContextClosedEvent event) {
        if (server.equals(event.getApplicationContext())) {
            List<Poller> all = stopAll();
            if (!all.isEmpty()) {
                awaitReleased(all)
                        .exceptionally(failure -> {
                            failures.log(failure, "Cannot wait for the mappings to release their messages");
                            return false;
                        })
                        .thenCompose(_ ->
                                repeat(() -> all.stream().allMatch(Poller::isFinished) ? TRUE : FALSE, STOP_TIMEOUT))
                        .completeOnTimeout(false, STOP_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
                        .join();
            }
        }
    }

    private synchronized List<Poller> stopAll() {
        closed = true;
        List.copyOf(running.keySet()).forEach(this::stop);
        return List.copyOf(stopping);
    }

    @Override
    public void close() {
        executor.shutdown();
    }

    private CompletableFuture<Boolean> repeat(Supplier<CompletableFuture<Boolean>> check, Duration atMost) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        repeat(check, result, executor);
        return result.completeOnTimeout(false, atMost.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void repeat(Supplier<CompletableFuture<Boolean>> check, CompletableFuture<Boolean> result, Executor when) {
        var _ = TRUE.thenComposeAsync(_ -> check.get(), when).whenComplete((holds, failure) -> {
            if (failure != null) {
                result.completeExceptionally(failure);
            } else if (holds) {
                result.complete(true);
            } else if (!result.isDone()) {
                repeat(check, result, CompletableFuture.delayedExecutor(CHECK_MILLIS, TimeUnit.MILLISECONDS, executor));
            }
        });
    }
}
