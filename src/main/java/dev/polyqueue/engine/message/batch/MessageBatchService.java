package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.QueueChangedException;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.archive.ArchiveOutcome;
import dev.polyqueue.engine.message.archive.ArchivePolicy;
import dev.polyqueue.engine.message.archive.Archiving;
import dev.polyqueue.engine.message.attempt.AttemptRecorder;
import dev.polyqueue.engine.message.fifo.FifoMessageProcessor;
import dev.polyqueue.engine.message.fifo.MessageGroupKey;
import dev.polyqueue.engine.message.fifo.MessageGroupLocks;
import dev.polyqueue.engine.message.standard.StandardMessageProcessor;
import dev.polyqueue.engine.message.store.ClaimBudget;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.message.store.ClaimResult;
import dev.polyqueue.engine.message.store.Confirmation;
import dev.polyqueue.engine.message.store.JointWrite;
import dev.polyqueue.engine.message.store.Settlement;
import dev.polyqueue.engine.queue.ActiveConsumerGroupRepository;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockGuard;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.time.ClockRegistry.Times;
import dev.polyqueue.engine.transaction.Batch;
import dev.polyqueue.engine.transaction.CommitOrder;
import dev.polyqueue.engine.transaction.DiskSpace;
import dev.polyqueue.engine.transaction.LockTimeout;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.function.SingletonSupplier;

/** The transaction in which messages are sent, settled and claimed. */
@Service
class MessageBatchService {

    /** Bounds one statement, because the driver copies its parameters. Only a send to very many queues exceeds this. */
    private static final long MAX_STATEMENT_BYTES = 4 << 20;

    private final StandardMessageProcessor standard;
    private final FifoMessageProcessor fifo;
    private final ActiveConsumerGroupRepository active;
    private final ClockRegistry clocks;
    private final ClockGuard clockGuard;
    private final MemoryBudget memory;
    private final DiskSpace disk;
    private final LockTimeout lockTimeout;
    private final CommitOrder commitOrder;
    private final TakeBackRegistry owed;
    private final AttemptRecorder attempts;
    private final ArchivePolicy archive;
    private final ArchiveCostEstimator archiveCost;

    MessageBatchService(
            StandardMessageProcessor standard,
            FifoMessageProcessor fifo,
            ActiveConsumerGroupRepository active,
            ClockRegistry clocks,
            ClockGuard clockGuard,
            MemoryBudget memory,
            DiskSpace disk,
            LockTimeout lockTimeout,
            CommitOrder commitOrder,
            TakeBackRegistry owed,
            AttemptRecorder attempts,
            ArchivePolicy archive,
            ArchiveCostEstimator archiveCost) {
        this.standard = standard;
        this.fifo = fifo;
        this.active = active;
        this.clocks = clocks;
        this.clockGuard = clockGuard;
        this.memory = memory;
        this.disk = disk;
        this.lockTimeout = lockTimeout;
        this.commitOrder = commitOrder;
        this.owed = owed;
        this.attempts = attempts;
        this.archive = archive;
        this.archiveCost = archiveCost;
    }

    /**
     * Runs the jobs and sets their results, in this order: joint writes, sends, visibility changes, deletions,
     * amendments, confirmations, claims. Jobs of one kind share their statements. Owed take-backs join the visibility
     * changes.
     *
     * <p>Claims come last, so that they find what the batch has made visible, and so that the transaction waits for no
     * lock while it holds theirs.
     */
    @Transactional
    void execute(Batch<MessageJob<?>> batch) {
        lockTimeout.applyTo(batch);
        List<SendJob> sends = batch.jobs(SendJob.class);
        List<ClaimJob> claims = batch.jobs(ClaimJob.class);
        List<ConfirmJob> confirms = batch.jobs(ConfirmJob.class);
        List<Confirmation> inFifoQueues = confirmations(confirms, true);
        List<AmendJob> amends = batch.jobs(AmendJob.class);
        List<MessageGroupKey> toLock = Stream.of(
                        claims.stream().flatMap(ClaimJob::takeTurn),
                        amends.stream().flatMap(AmendJob::messageGroups),
                        inFifoQueues.stream().map(each -> MessageGroupKey.of(each.receipt())))
                .flatMap(keys -> keys)
                .toList();
        List<SettleJob> settles = new ArrayList<>(owed.prepareFor(batch.jobs()));
        settles.addAll(batch.jobs(SettleJob.class));
        commitOrder.afterCommit(() -> Stream.of(
                        sends, filter(settles, job -> !job.deletes()), filter(settles, SettleJob::deletes))
                .flatMap(List::stream)
                .forEach(MessageJob::report));

        write(sends, settles, amends, toLock);
        if (!confirms.isEmpty()) {
            Set<Long> skipped = standard.confirm(confirmations(confirms, false));
            fifo.confirm(inFifoQueues);
            for (ConfirmJob job : confirms) {
                job.setResult(job.confirmations.stream().noneMatch(each -> skipped.contains(each.changeId())));
            }
        }
        batch.jobs(CallbackJob.class).forEach(CallbackJob::run);
        claim(claims);
        if (!claims.isEmpty()) { // only now, because the dead letters that they have received must be reported first
            commitOrder.afterCommit(() -> claims.forEach(ClaimJob::report));
        }
    }

    /** @param toLock the message groups that later steps need, which are locked together with those of this one */
    private void write(
            List<SendJob> sends, List<SettleJob> settles, List<AmendJob> amends, List<MessageGroupKey> toLock) {
        if (!sends.isEmpty()) {
            disk.require(sends.stream().mapToLong(SendJob::bytes).sum());
        }
        // A time from a clock that another server has reset would hide the message
        Supplier<Set<String>> accounts = SingletonSupplier.of( // lazy, because most servers have no moved clock
                () -> Stream.concat(queues(sends).stream(), settles.stream().map(SettleJob::queue))
                        .map(Queue::account)
                        .collect(Collectors.toSet()));
        clockGuard.hold(account -> accounts.get().contains(account));
        List<SendJob> accepted = writeJointly(sends);
        Collection<Queue> queues = queues(accepted);
        List<RoutedMessage> messages = messages(accepted);
        Iterator<SentMessage> toStandard = writeStandard(
                        filter(queues, queue -> !queue.isFifo()),
                        filter(messages, message -> !message.queue().isFifo()),
                        filter(settles, job -> !job.isFifo()))
                .iterator();
        amend(filter(amends, job -> !job.isFifo()));
        Iterator<SentMessage> toFifo = writeFifo(
                        filter(queues, Queue::isFifo),
                        filter(messages, message -> message.queue().isFifo()),
                        filter(settles, SettleJob::isFifo),
                        toLock)
                .iterator();
        amend(filter(amends, AmendJob::isFifo));
        for (SendJob job : sends) {
            List<SentMessage> sent = new ArrayList<>(job.messages.size());
            if (!job.refused) {
                job.messages.forEach(message -> sent.add((message.queue().isFifo() ? toFifo : toStandard).next()));
            }
            job.setResult(sent);
        }
    }

    private void amend(List<AmendJob> jobs) {
        if (!jobs.isEmpty()) {
            distribute(
                    attempts.amend(jobs.stream()
                            .flatMap(job -> job.amendments.stream())
                            .toList()),
                    jobs,
                    AmendJob::rows);
        }
    }

    /** Runs the joint writes, and returns the sends whose messages are to be stored. */
    private static List<SendJob> writeJointly(List<SendJob> sends) {
        List<JointWrite<?>> writes = new ArrayList<>();
        for (SendJob job : sends) {
            if (job.joint != null) {
                writes.add(job.joint);
            }
        }
        if (writes.isEmpty()) {
            return sends;
        }
        Set<JointWrite<?>> refused = JointWrite.writeAll(writes);
        sends.forEach(job -> job.refused = refused.contains(job.joint));
        return filter(sends, job -> !job.refused);
    }

    private List<SentMessage> writeStandard(List<Queue> queues, List<RoutedMessage> messages, List<SettleJob> settles) {
        Times times = clocks.times();
        List<SentMessage> sent =
                queues.isEmpty() ? List.of() : inChunks(messages, chunk -> standard.send(queues, chunk, times));
        if (!settles.isEmpty()) {
            distribute(
                    attempts.settle(
                            settlements(settles, times), all -> standard.settle(all, archiving(settles, times))),
                    settles);
        }
        return sent;
    }

    private List<SentMessage> writeFifo(
            List<Queue> queues, List<RoutedMessage> messages, List<SettleJob> settles, List<MessageGroupKey> toLock) {
        Stream<MessageGroupKey> settled =
                settles.stream().flatMap(job -> job.receipts.stream()).map(MessageGroupKey::of);
        MessageGroupLocks locks = fifo.lock(
                queues, messages, Stream.concat(settled, toLock.stream()).toList());
        Times times = clocks.times();
        List<SentMessage> sent =
                messages.isEmpty() ? List.of() : inChunks(messages, chunk -> fifo.send(locks, chunk, times));
        if (!settles.isEmpty()) {
            distribute(
                    attempts.settle(settlements(settles, times), all -> fifo.settle(all, archiving(settles, times))),
                    settles);
        }
        return sent;
    }

    /**
     * Sends the messages in chunks of bounded size. There is always one chunk, because a send without messages still
     * checks its queues.
     */
    private static List<SentMessage> inChunks(
            List<RoutedMessage> messages, Function<List<RoutedMessage>, List<SentMessage>> send) {
        List<SentMessage> sent = new ArrayList<>(messages.size());
        int from = 0;
        do {
            int to = from;
            for (long bytes = 0; to < messages.size() && bytes < MAX_STATEMENT_BYTES; to++) {
                bytes += messages.get(to).message().bytes();
            }
            sent.addAll(send.apply(messages.subList(from, to)));
            from = to;
        } while (from < messages.size());
        return sent;
    }

    private void claim(List<ClaimJob> jobs) {
        List<ClaimJob> wanted = new ArrayList<>();
        for (ClaimJob job : jobs) {
            ClaimRequest request = job.begin();
            if (request == null
                    || !request.consumerGroup().enabled()
                            && !request.consumerGroup().isDeadLetterGroup()) {
                job.setResult(ClaimResult.empty(request));
            } else {
                wanted.add(job);
            }
        }
        if (wanted.isEmpty()) {
            return;
        }
        clockGuard.hold(account -> wanted.stream()
                .anyMatch(job -> job.requiredRequest().queue().account().equals(account)));
        Times times = clocks.times();
        try (Reservation readable = memory.reserveForClaims()) {
            ClaimBudget budget = new ClaimBudget(readable.bytes());
            List<ClaimJob> onStandard =
                    filter(wanted, job -> !job.requiredRequest().queue().isFifo());
            Iterator<ClaimResult> results = standard.claim(
                            onStandard.stream().map(ClaimJob::requiredRequest).toList(), times, budget)
                    .iterator();
            onStandard.forEach(job -> finish(job, results.next(), times));
            for (ClaimJob job :
                    filter(wanted, each -> each.requiredRequest().queue().isFifo())) {
                ClaimRequest request = job.requiredRequest();
                ClaimResult result =
                        fifo.claim(request, clocks.now(request.queue().account()), budget.left());
                budget.spend(result.bytes());
                finish(job, result, times);
            }
        }
    }

    /** A claim must not expire or dead-letter messages by settings or a clock that are out of date. */
    private void finish(ClaimJob job, ClaimResult result, Times times) {
        if (!result.expired().isEmpty() || result.deadLettered() > 0) {
            Queue queue = job.requiredRequest().queue();
            active.requireCurrent(List.of(queue));
            clockGuard.hold(queue.account()::equals);
            if (clocks.now(queue.account()) < times.of(queue.account())) {
                throw new QueueChangedException();
            }
        }
        int delivered =
                result.deliveriesByReceiver().stream().mapToInt(List::size).sum();
        archiveCost.delivered(job.requiredRequest().queue(), delivered, result.bytes());
        job.claimed(result, memory);
    }

    private static <J> List<J> filter(Collection<J> all, Predicate<J> condition) {
        return all.stream().filter(condition).toList();
    }

    /** Returns each queue object once. Different versions of the same queue all stay, since each must be checked. */
    private static Collection<Queue> queues(List<SendJob> sends) {
        Set<Queue> queues = Collections.newSetFromMap(new IdentityHashMap<>());
        sends.forEach(job -> queues.addAll(job.queues));
        return queues;
    }

    private static List<RoutedMessage> messages(List<SendJob> sends) {
        return sends.stream().flatMap(job -> job.messages.stream()).toList();
    }

    private static List<Confirmation> confirmations(List<ConfirmJob> jobs, boolean fifo) {
        return jobs.stream()
                .filter(job -> job.fifo == fifo)
                .flatMap(job -> job.confirmations.stream())
                .toList();
    }

    private static List<Settlement> settlements(List<SettleJob> settles, Times times) {
        return settles.stream().flatMap(job -> job.settlements(times)).toList();
    }

    private Archiving archiving(List<SettleJob> settles, Times times) {
        return archive.archiving(
                ArchiveOutcome.DELETED,
                settles.stream().filter(SettleJob::deletes).map(SettleJob::queue),
                times);
    }

    /** Gives each job its part of the results. */
    private static void distribute(List<Settled> results, List<SettleJob> jobs) {
        distribute(results, jobs, SettleJob::rows);
    }

    private static <R, J extends MessageJob<List<R>>> void distribute(
            List<R> results, List<J> jobs, ToIntFunction<J> rows) {
        int from = 0;
        for (J job : jobs) {
            int to = from + rows.applyAsInt(job);
            job.setResult(results.subList(from, to));
            from = to;
        }
    }
}
