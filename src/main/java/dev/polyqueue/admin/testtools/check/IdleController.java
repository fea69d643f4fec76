package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.DatabaseBulkhead;
import dev.polyqueue.admin.testtools.Durations;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.admin.testtools.TestAccounts;
import dev.polyqueue.admin.testtools.TestToolsPaths;
import dev.polyqueue.admin.testtools.account.UnfinishedWork;
import dev.polyqueue.admin.testtools.history.EventSource;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.history.MessageCopy;
import dev.polyqueue.admin.testtools.history.SourceNameResolver;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.platform.AccountWarningLog;
import dev.polyqueue.platform.http.Problem;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Waits until the consumers of a queue have nothing left to do. */
@Tag(name = "Events")
@RestController
@ConditionalOnTestTools
@RequestMapping(TestToolsPaths.BASE + "/queues")
class IdleController {

    private final MessageService messages;
    private final History history;
    private final SourceFinder finder;
    private final ConditionWaiter waiter;
    private final WrongAccountDetector wrongAccount;
    private final MessageDescriber describer;
    private final ReportGenerator reportGenerator;
    private final UnfinishedWork work;
    private final IdleWarningTracker idleWarnings;
    private final SourceNameResolver names;
    private final AccountWarningLog warnings;
    private final DatabaseBulkhead database;

    IdleController(
            MessageService messages,
            History history,
            SourceFinder finder,
            ConditionWaiter waiter,
            WrongAccountDetector wrongAccount,
            MessageDescriber describer,
            ReportGenerator reportGenerator,
            UnfinishedWork work,
            IdleWarningTracker idleWarnings,
            SourceNameResolver names,
            AccountWarningLog warnings,
            DatabaseBulkhead database) {
        this.messages = messages;
        this.history = history;
        this.finder = finder;
        this.waiter = waiter;
        this.wrongAccount = wrongAccount;
        this.describer = describer;
        this.reportGenerator = reportGenerator;
        this.work = work;
        this.idleWarnings = idleWarnings;
        this.names = names;
        this.warnings = warnings;
        this.database = database;
    }

    /** The number of messages left in the selected consumer groups, not counting dead letters. */
    record Left(long visible, long inFlight, long delayed) {

        static final Left NONE = new Left(0, 0, 0);

        Left plus(MessageCounts more) {
            return new Left(visible + more.visible(), inFlight + more.inFlight(), delayed + more.delayed());
        }

        boolean isNone() {
            return visible + inFlight + delayed == 0;
        }
    }

    /** The response if messages are left when the wait ends. */
    @Schema(requiredProperties = {"code", "status", "title", "detail", "messages"})
    static final class NotIdle extends Problem {

        private final Left messages;

        NotIdle(String detail, Left messages) {
            super(408, "Timeout", detail);
            this.messages = messages;
        }

        public Left getMessages() {
            return messages;
        }
    }

    /**
     * Waits until a queue's consumers are done. Responds when the queue has no visible, delayed or in-flight messages.
     * Dead letters do not count. Once any of the queue's consumer groups has been polled, groups that have never been
     * polled do not count either. The server records a warning for the account if such a group has messages and is not
     * the primary group, if no message reaches the queue during the test, or if the queue has dead letters that no
     * check looks at.
     *
     * @param name the queue, specified as in {@code findEvents}
     * @param consumerGroup wait only for this consumer group, whether or not it has been polled
     * @param region the queue's region, if more than one queue has that name
     * @param wait how long to wait, such as {@code 5s} or {@code 200ms}, up to 10 minutes
     */
    @GetMapping("/{queue}/idle")
    @ApiResponse(
            responseCode = "200",
            description = "No messages are left",
            content = @Content(schema = @Schema(implementation = Left.class)))
    @ApiResponse(
            responseCode = "408",
            description = "Messages are left. The response says where they are",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_PROBLEM_JSON_VALUE,
                            schema = @Schema(implementation = NotIdle.class)))
    @ApiResponse(
            responseCode = "409",
            description = "There is no such queue, or the application uses another account",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_PROBLEM_JSON_VALUE,
                            schema = @Schema(implementation = Problem.class)))
    Callable<ResponseEntity<?>> awaitIdle(
            TestAccounts accounts,
            @PathVariable("queue") String name,
            @RequestParam(required = false) @Nullable String consumerGroup,
            @RequestParam(required = false) @Nullable String region,
            @RequestParam(defaultValue = "0s") String wait,
            HttpServletRequest request) {
        Set<String> owners = accounts.names();
        SourceFilter filter = SourceFilter.ofQueue(name, consumerGroup, region);
        Duration maxWait = Durations.wait(wait);
        String server = ReportGenerator.serverUrl(request);
        String path = request.getServletPath();
        return () -> {
            Deadline deadline = Deadline.after(maxWait);
            Count count = awaitNoneLeft(owners, filter, deadline);
            if (!count.left.isNone()) {
                String text = "Expected no messages to be left" + filter + FailureTexts.within(maxWait)
                        + explanation(owners, count.counted, count.left);
                String report = database.query(deadline, () -> reportGenerator.complete(text, owners, server));
                return new NotIdle(report, count.left).toResponse(path);
            }
            wrongAccount.refuse(owners, name + " is idle");
            idleWarnings.awaited(Stream.<EventSource>concat(count.counted.stream(), count.ignored.stream())
                    .toList());
            warnOfMessages(count.ignored, deadline);
            return ResponseEntity.ok(count.left);
        };
    }

    /** Returns the last count, which has messages left if the time was up. */
    private Count awaitNoneLeft(Set<String> accounts, SourceFilter filter, Deadline deadline) {
        List<EventSource> sources = database.query(deadline, () -> finder.require(accounts, filter, 409));
        AtomicReference<Count> latest = new AtomicReference<>();
        waiter.untilQueried(accounts, deadline, () -> {
            finder.moveDueDeadLetters(sources, deadline);
            Count count = database.count(deadline, () -> count(sources));
            latest.set(count);
            return count.left.isNone();
        });
        return Objects.requireNonNull(latest.get());
    }

    /** @param left the messages in the {@code counted} consumer groups */
    private record Count(List<EventSource> counted, List<InQueue> ignored, Left left) {}

    /** Once one of a queue's selected consumer groups has been polled, ignores those that never have been. */
    private Count count(List<EventSource> sources) {
        List<InQueue> groups = sources.stream().map(InQueue.class::cast).toList();
        Set<Long> polledQueues = groups.stream()
                .filter(work::hasHadConsumer)
                .map(group -> group.queue().id())
                .collect(Collectors.toSet());
        List<InQueue> ignored = groups.stream()
                .filter(group -> polledQueues.contains(group.queue().id()) && !work.hasHadConsumer(group))
                .toList();
        List<EventSource> counted =
                sources.stream().filter(source -> !ignored.contains(source)).toList();
        Left left = Left.NONE;
        for (EventSource source : counted) {
            left = left.plus(counts((InQueue) source));
        }
        return new Count(counted, ignored, left);
    }

    private MessageCounts counts(InQueue group) {
        return messages.counts(group.queue(), group.consumerGroups().getFirst());
    }

    /** Leaves out the primary consumer group, which is enabled by default and which most applications never read. */
    private void warnOfMessages(List<InQueue> ignored, Deadline deadline) {
        for (InQueue group : ignored) {
            if (!group.consumerGroups().getFirst().primary()
                    && !Left.NONE
                            .plus(database.count(deadline, () -> counts(group)))
                            .isNone()) {
                warnings.add(
                        group.account(),
                        "The idle check ignored the messages in " + names.label(group)
                                + " because that group has never been polled. Is its consumer running? If it has"
                                + " no consumer, specify which consumer group to wait for.");
            }
        }
    }

    private String explanation(Set<String> accounts, List<EventSource> sources, Left left) {
        List<String> counts = Stream.of(
                        left.visible + " visible", left.inFlight + " in flight", left.delayed + " delayed")
                .filter(count -> !count.startsWith("0"))
                .toList();
        String states = describer.states(MessageCopy.in(sources, history.sinceReset(accounts)).stream()
                .filter(MessageCopy::isPending)
                .toList());
        return ", but found " + FailureTexts.list(counts) + (states.isEmpty() ? "." : ":" + states);
    }
}
