package dev.polyqueue.api.aws.lambda.poll;

import dev.polyqueue.api.aws.lambda.filter.MessageFilter;
import dev.polyqueue.api.aws.lambda.invoke.Invoker;
import dev.polyqueue.api.aws.lambda.mapping.MappingGuard;
import dev.polyqueue.api.aws.lambda.poll.EventBatch.Purpose;
import dev.polyqueue.api.aws.sqs.message.SqsReceiptCodec;
import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.QueueNotFoundException;
import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.function.FunctionService;
import dev.polyqueue.engine.function.MappingDefinition;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.Pause;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.AlarmScheduler;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.FailureLog;
import dev.polyqueue.platform.AccountWarningLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one mapping on this server (contract section 4). Whatever it waits for, such as messages, a permit, an outcome
 * or a time, only {@linkplain #wake wakes} it. All decisions are then made in {@link #step}, one step at a time.
 */
final class Poller {

    private static final Logger log = LoggerFactory.getLogger(Poller.class);
    private static final FailureLog failures = new FailureLog(Poller.class);

    /** The real time before another attempt to reach the function or the database. */
    private static final long PAUSE_MILLIS = 1_000;

    private static final long NOT_PAUSED = 0;

    /** After this many suspect batches, the endpoint is to blame, and the other messages stay in the queue. */
    private static final int MAX_SUSPECTS = 1_000;

    /**
     * What all pollers share.
     *
     * @param executor runs the steps, which may read the queue from the database
     */
    record Services(
            QueueService queues,
            FunctionService functions,
            MappingGuard guard,
            MessageService messages,
            SqsReceiptCodec receipts,
            Invoker invoker,
            EventMemory memory,
            ClockRegistry clocks,
            AlarmScheduler alarms,
            List<MappingObserver> observers,
            AccountWarningLog warnings,
            Executor executor) {}

    private final Services services;
    private final Clock clock;
    private final AlarmScheduler.Alarm alarm;
    private final AlarmScheduler.Alarm realAlarm;
    private final MappingReporter reporter;
    private final BatchReader reader;
    private final LeaseKeeper leases;
    private final OutcomeHandler outcomeHandler;
    private final Backoff backoff;
    private final NextBatch next = new NextBatch();
    private final List<EventBatch> batches = new ArrayList<>();
    private final AtomicBoolean woken = new AtomicBoolean();

    /** The mapping as it is stored. The next step adopts it. */
    private volatile Trigger latest;

    private volatile boolean stopped;

    /** The size of the batch that may begin next; 0 if none may. The engine reads it before each claim. */
    private volatile int wantedMessages;

    private Trigger trigger;
    private MessageFilter filter;

    /** Whether the mapping's owner lacks a right at present. */
    private boolean denied;

    /** Whether an operator has paused the queue. */
    private boolean queuePaused;

    /** Epoch milliseconds of real time. */
    private long pausedUntil = NOT_PAUSED;

    /** Epoch milliseconds of real time. */
    private long suspectsWaitUntil;

    /** The number of receives begun and invocations ended. */
    private long progress;

    Poller(Trigger trigger, Services services) {
        this.services = services;
        this.latest = trigger;
        this.trigger = trigger;
        this.filter = MessageFilter.compile(trigger.definition().filters());
        this.clock = services.clocks().of(trigger.account());
        this.alarm = services.alarms().create(clock, this::wake);
        this.realAlarm = services.alarms().create(services.clocks().service(), this::wake);
        this.reporter = new MappingReporter(() -> latest.mapping(), services.observers(), services.warnings(), clock);
        this.reader = new BatchReader(services.messages(), services.receipts(), services.memory(), this::wake);
        Executor afterPause =
                CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS, services.executor());
        this.leases = new LeaseKeeper(services.messages(), clock, afterPause, this::wake);
        this.outcomeHandler = new OutcomeHandler(leases, next, reporter);
        this.backoff = new Backoff(services.clocks().service(), clock);
    }

    Trigger trigger() {
        return latest;
    }

    MappingReporter reporter() {
        return reporter;
    }

    /** Starts the poller, or tells it that its mapping or its queue may have changed. */
    void update(Trigger current) {
        latest = current;
        wake();
    }

    /** Receives no more, and releases the messages that wait. Running invocations are still settled. */
    void stop() {
        stopped = true;
        wake();
    }

    private void wake() {
        if (!woken.getAndSet(true)) {
            services.executor().execute(() -> {
                woken.set(false);
                step();
            });
        }
    }

    private synchronized void step() {
        if (realNow() >= pausedUntil) {
            pausedUntil = NOT_PAUSED;
        }
        try {
            adoptChanges();
            Queue queue = services.queues().find(trigger.mapping().queue()).orElse(null);
            if (queue != null) {
                leases.follow(queue);
            }
            checkOwner(queue);
            checkQueuePause(queue);
            List.copyOf(batches).forEach(this::takeResult);
            if (backoff.isPaused()) {
                realAlarm.setNoLaterThan(backoff.pauseEnd());
            }
            takeMessages();
            dropOrReleaseWaiting(queue);
            invoke();
            receive(queue);
            alarm.setNoLaterThan(
                    Math.min(leases.renew(), wantedMessages > 0 ? next.windowEnd(definition()) : Long.MAX_VALUE));
        } catch (StoreUnavailableException _) {
            pause();
        } catch (RuntimeException bug) {
            log.error("{} failed", MappingReporter.describe(trigger.mapping()), bug);
            pause();
        }
        if (isPaused()) {
            realAlarm.setNoLaterThan(pausedUntil);
        }
    }

    private void adoptChanges() {
        Trigger current = latest;
        if (!current.definition().filters().equals(definition().filters())) {
            filter = MessageFilter.compile(current.definition().filters());
        }
        if (!current.endpoint().equals(trigger.endpoint())) {
            batches.forEach(EventBatch::giveUpPermit);
            backoff.reset();
        }
        trigger = current;
        if (!filter.otherKeys().isEmpty()) {
            reporter.mistake("has a filter on " + String.join(", ", filter.otherKeys())
                    + ", but AWS documents only the body key for SQS");
        }
    }

    /** Nothing announces a change of keys, so a denied mapping asks again after a pause. */
    private void checkOwner(@Nullable Queue queue) {
        Optional<String> refusal =
                queue == null ? Optional.empty() : services.guard().refusal(trigger.mapping(), queue);
        denied = refusal.isPresent();
        if (denied && !stopped) {
            refusal.ifPresent(reporter::denied);
            realAlarm.setNoLaterThan(realNow() + PAUSE_MILLIS);
        }
    }

    private void checkQueuePause(@Nullable Queue queue) {
        long until = queue == null ? Pause.NONE : queue.pausedUntil(queue.primary());
        queuePaused = until > clock.now();
        if (queuePaused && !stopped) {
            alarm.setNoLaterThan(until);
        }
    }

    /** Whether it must neither receive nor invoke, and must release the messages that wait. */
    private boolean isBarred() {
        return denied || queuePaused;
    }

    private void takeResult(EventBatch batch) {
        batch.takeResult().ifPresent(result -> {
            progress++;
            backoff.record(result.outcome(), batch);
            reporter.invoked(result, batch.messages().size(), backoff.isActive());
            batches.remove(batch);
            if (result.hasReachedFunction()) {
                outcomeHandler.settle(batch, result, definition());
                batches.forEach(EventBatch::functionIsUp);
            } else {
                batches.add(batch); // at the end, so that suspect batches take turns
                if (batch.isSuspect()) {
                    outcomeHandler.releaseFollowers(batch.messages());
                }
                if (result.unanswered()) {
                    suspectsWaitUntil = realNow() + PAUSE_MILLIS; // new batches go first
                } else {
                    pause();
                }
            }
        });
    }

    private void takeMessages() {
        try {
            // A filter deletes messages, so a barred mapping accepts them all, and then releases them
            reader.take(isBarred() ? MessageFilter.compile(List.of()) : filter).ifPresent(this::hold);
        } catch (CompletionException failure) {
            failures.log(failure, "{} cannot receive messages", MappingReporter.describe(trigger.mapping()));
            if (!(EngineException.causeOf(failure) instanceof QueueNotFoundException)) {
                pause(); // the database is unavailable, or the server is overloaded
            }
        }
    }

    private void hold(BatchReader.Received received) {
        List<HeldMessage> all = Stream.of(received.accepted(), received.refused(), received.undecided())
                .flatMap(List::stream)
                .toList();
        all.forEach(leases::add);
        if (!received.refused().isEmpty() && !hasCurrentFilters()) {
            leases.release(all); // all of them, or a FIFO message could overtake another
            pause(); // until this server has learned of the change
            return;
        }
        reporter.received(received.deliveries());
        next.add(received.accepted());
        outcomeHandler.settle(received);
    }

    /** Asks the database, because a filter deletes messages, and another server may have just changed it. */
    private boolean hasCurrentFilters() {
        try {
            return services.functions()
                    .findMapping(trigger.mapping().id())
                    .filter(stored ->
                            stored.definition().filters().equals(definition().filters()))
                    .isPresent();
        } catch (RuntimeException failure) {
            failures.log(failure, "{} cannot check its filters", MappingReporter.describe(trigger.mapping()));
            return false;
        }
    }

    private void dropOrReleaseWaiting(@Nullable Queue queue) {
        List<HeldMessage> unwanted = new ArrayList<>();
        boolean paused = backoff.isPaused();
        UnaryOperator<List<HeldMessage>> stillWanted = waiting -> {
            Map<Boolean, List<HeldMessage>> wanted = waiting.stream()
                    .collect(Collectors.partitioningBy(
                            message -> !stopped && !isBarred() && (!paused || message.isNew())));
            unwanted.addAll(wanted.getOrDefault(false, List.of()));
            return leases.dropLost(wanted.getOrDefault(true, List.of()), queue);
        };
        next.retain(stillWanted);
        for (EventBatch batch : List.copyOf(batches)) {
            if (!batch.isInvoked()) {
                batch.retain(stillWanted);
                if (paused && batch.purpose() != Purpose.TRIAL) { // each of its messages gets its own trial
                    next.add(batch.messages());
                    batch.retain(_ -> List.of());
                }
                if (batch.messages().isEmpty()) {
                    batch.giveUpPermit();
                    batches.remove(batch);
                }
            }
        }
        leases.release(unwanted); // in one write, which keeps their order
    }

    private void invoke() {
        retrySuspect();
        batches.forEach(this::invoke);
        while (mayBeginBatch() && isNextBatchDue()) {
            EventBatch batch =
                    new EventBatch(next.take(batchSize()), backoff.nextPurpose(), services.invoker(), this::wake);
            batches.add(batch);
            invoke(batch);
        }
    }

    private void invoke(EventBatch batch) {
        if (batch.isIdle() && !batch.isSuspect() && !isPaused() && isBelowMaximumConcurrency()) {
            batch.askForPermit(trigger.endpoint());
        }
        batch.invokeIfPermitted();
    }

    /** Tries one suspect batch at a time, until some batch reaches the function. */
    private void retrySuspect() {
        List<EventBatch> suspects = suspects();
        if (isPaused() || suspects.isEmpty() || !suspects.stream().allMatch(EventBatch::isIdle)) {
            return;
        }
        if (realNow() < suspectsWaitUntil) {
            realAlarm.setNoLaterThan(suspectsWaitUntil);
        } else if (isBelowMaximumConcurrency()) {
            suspects.getFirst().askForPermit(trigger.endpoint());
        }
    }

    private List<EventBatch> suspects() {
        return batches.stream().filter(EventBatch::isSuspect).toList();
    }

    /** The rest of a FIFO message group that did not fit into an event waits for that event's outcome. */
    private boolean mayBeginBatch() {
        return isBelowMaximumConcurrency()
                && backoff.allowsAnother(batches)
                && suspects().size() < MAX_SUSPECTS
                && batches.stream()
                        .allMatch(batch ->
                                (batch.isAtFunction() || batch.isSuspect()) && !next.sharesGroupWith(batch.messages()));
    }

    private boolean isBelowMaximumConcurrency() {
        Integer max = definition().maximumConcurrency();
        return max == null || batches.stream().filter(batch -> !batch.isIdle()).count() < max;
    }

    private int batchSize() {
        return backoff.isActive() ? 1 : definition().batchSize();
    }

    /** Neither a probe nor a batch that has no memory to grow waits for the end of its window. */
    private boolean isNextBatchDue() {
        return next.isComplete(definition(), clock.now()) || (next.size() > 0 && (backoff.isActive() || room() == 0));
    }

    private void receive(@Nullable Queue queue) {
        boolean paused = backoff.isPaused();
        boolean mayReceive = !isBarred() && !(paused && queue != null && queue.isFifo());
        wantedMessages = mayReceive && mayBeginBatch() ? batchSize() : 0;
        if (queue == null || wantedMessages == 0 || stopped || isPaused() || reader.isReceiving()) {
            return;
        }
        int limit = Math.min(wantedMessages - next.size(), room());
        if (limit > 0) {
            Trigger asked = trigger;
            BooleanSupplier isWanted = () -> isWanted(asked, limit) && paused == backoff.isPaused();
            if (!queue.isFifo() && (backoff.takeTurnOfNewMessages() || paused)) {
                reader.receiveNew(
                        asked, queue, limit, paused ? Math.max(1, backoff.pauseEnd() - realNow()) : 0, isWanted);
            } else {
                reader.receive(asked, queue, limit, isWanted);
            }
            progress++;
        } else {
            realAlarm.setNoLaterThan(realNow() + PAUSE_MILLIS);
        }
    }

    private boolean isWanted(Trigger asked, int limit) {
        // A claim must not meet the messages of a lapsed lease before the next step has taken back their receives.
        return limit <= wantedMessages && !stopped && latest.equals(asked) && !leases.hasLapsed();
    }

    private void pause() {
        if (!isPaused()) {
            pausedUntil = realNow() + PAUSE_MILLIS;
        }
    }

    private boolean isPaused() {
        return pausedUntil != NOT_PAUSED;
    }

    private long realNow() {
        return services.clocks().service().now();
    }

    private int room() {
        return services.memory().room(trigger.endpoint().url());
    }

    private MappingDefinition definition() {
        return trigger.definition();
    }

    /**
     * Does what is due. Then returns a number that stays the same while the poller waits for nothing but messages or
     * time; empty if it waits for a permit, an outcome or a write. May block.
     */
    synchronized OptionalLong idleMark() {
        step();
        boolean idle = batches.stream().allMatch(EventBatch::isIdle) && !leases.isWriting() && !reader.hasEnded();
        return idle ? OptionalLong.of(progress) : OptionalLong.empty();
    }

    /**
     * Prepares for a jump of the account's clock, which ends a backoff's pause.
     *
     * @return whether the leases {@linkplain LeaseKeeper#outlast outlast} the jump already
     */
    synchronized boolean prepareJumpTo(long time) {
        step();
        backoff.endPauseAt(time);
        return leases.outlast(time);
    }

    boolean isStopped() {
        return stopped;
    }

    /** Whether a stopped poller holds only the messages of running invocations. May block. */
    synchronized boolean hasReleased() {
        step();
        return !leases.isWriting() && !reader.hasEnded();
    }

    /** Whether a receive is open, which may bring messages even after a stop. */
    boolean isReceiving() {
        return reader.isReceiving();
    }

    /** Whether it has stopped, and holds no message any more. */
    boolean isFinished() {
        return stopped && leases.isEmpty() && !leases.isWriting();
    }
}
