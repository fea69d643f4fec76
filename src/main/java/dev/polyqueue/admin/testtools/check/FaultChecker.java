package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.DatabaseBulkhead;
import dev.polyqueue.admin.testtools.Durations;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.admin.testtools.fault.Fault;
import dev.polyqueue.admin.testtools.fault.Fault.Effect;
import dev.polyqueue.admin.testtools.fault.FaultRegistry;
import dev.polyqueue.admin.testtools.fault.FaultRequest;
import dev.polyqueue.admin.testtools.journal.RequestJournal;
import dev.polyqueue.admin.testtools.journal.RequestView;
import dev.polyqueue.admin.testtools.journal.RequestView.Outcome;
import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.springframework.stereotype.Service;

/** Checks that faults have hit requests, and explains why if they have not. */
@Service
@ConditionalOnTestTools
class FaultChecker {

    /** The most faults, or kinds of requests, that a failure message lists. */
    private static final int MAX_LISTED = 5;

    private static final Duration SETTLE = Durations.wait(ExpectedCount.SETTLE);

    private final FaultRegistry faults;
    private final RequestJournal journal;
    private final ConditionWaiter waiter;
    private final CountedWait countedWait;
    private final SourceFinder finder;
    private final MappingInspector mappingInspector;
    private final DatabaseBulkhead database;

    FaultChecker(
            FaultRegistry faults,
            RequestJournal journal,
            ConditionWaiter waiter,
            CountedWait countedWait,
            SourceFinder finder,
            MappingInspector mappingInspector,
            DatabaseBulkhead database) {
        this.faults = faults;
        this.journal = journal;
        this.waiter = waiter;
        this.countedWait = countedWait;
        this.finder = finder;
        this.mappingInspector = mappingInspector;
        this.database = database;
    }

    /** @throws InvalidRequestException if the fault names both a queue and a topic */
    static SourceFilter target(FaultRequest fault) {
        return SourceFilter.ofRequests(fault.queue(), fault.consumerGroup(), fault.topic());
    }

    static InvalidRequestException unknown(Set<String> accounts, String id) {
        return InvalidRequestException.notFound(
                "There is no fault " + id + " in " + FailureTexts.accounts(accounts) + ". A reset removes all faults");
    }

    /**
     * Returns when the fault has hit the given number of requests and they have ended. Fails with
     * {@link CheckFailedException} if that does not happen in time.
     */
    Fault awaitHits(Set<String> accounts, String id, int hits, Duration wait) {
        Fault fault = faults.find(accounts, id).orElseThrow(() -> unknown(accounts, id));
        Integer times = fault.request().times();
        if (times != null && hits > times) {
            throw new InvalidRequestException("hits is " + hits + ", but " + fault + " can hit only "
                    + FailureTexts.count(times, "request") + ". Add the fault with times = " + hits);
        }
        Deadline deadline = Deadline.after(wait);
        waiter.until(accounts, wait, () -> fault.answers() >= hits || fault.isOver() && fault.hits() < hits);
        if (fault.answers() < hits) {
            throw CheckFailedException.timeout(
                    notHit(fault, hits, wait, database.query(deadline, () -> reason(accounts, fault))), accounts);
        }
        return fault;
    }

    private static String notHit(Fault fault, int wanted, Duration wait, String reason) {
        int hits = fault.hits();
        if (hits >= wanted) {
            return "Expected a response to " + (wanted == 1 ? "the request" : FailureTexts.count(wanted, "request"))
                    + " that " + fault + " hit" + FailureTexts.within(wait)
                    + ", but a delay or a long poll is still in progress.";
        }
        return "Expected " + fault + " to hit " + (wanted == 1 ? "a request" : FailureTexts.count(wanted, "request"))
                + (fault.isOver() ? "" : FailureTexts.within(wait)) + ", but it hit " + (hits == 0 ? "none" : hits)
                + ". "
                + reason;
    }

    /**
     * Fails with {@link CheckFailedException} if a fault with {@code times} has hit no request. Waits for consumers to
     * finish first; otherwise the outcome would depend on whether their last request comes just before or just after
     * the end of the test.
     */
    void verify(Set<String> accounts) {
        BooleanSupplier isDecided = () -> withoutHits(accounts).stream().allMatch(Fault::isOver);
        if (!isDecided.getAsBoolean()) {
            countedWait.settle(accounts, SETTLE, SETTLE, isDecided);
        }
        failIfAny(accounts, withoutHits(accounts));
    }

    private List<Fault> withoutHits(Set<String> accounts) {
        return faults.sinceReset(accounts).stream()
                .filter(fault -> fault.request().times() != null && fault.hits() == 0)
                .toList();
    }

    private void failIfAny(Set<String> accounts, List<Fault> idle) {
        if (idle.isEmpty()) {
            return;
        }
        String text = database.query(
                Deadline.after(SETTLE),
                () -> idle.stream()
                        .limit(MAX_LISTED)
                        .map(fault ->
                                "The test added " + fault + ", but it never hit a request. " + reason(accounts, fault))
                        .collect(Collectors.joining("\n")));
        String more = idle.size() > MAX_LISTED
                ? "\n" + FailureTexts.count(idle.size() - MAX_LISTED, "more fault") + " also never hit a request."
                : "";
        throw CheckFailedException.conflict("FaultNotHit", text + more, accounts);
    }

    /** Explains why a fault has not hit more requests. */
    private String reason(Set<String> accounts, Fault fault) {
        List<RequestView> requests = journal.select(accounts, null).requests();
        boolean wasNamed = requests.stream()
                .anyMatch(each -> fault.matchesTarget(each.plainName(), each.consumerGroup(), each.topic()));
        return (wasNamed ? Optional.<String>empty() : whyUnknown(accounts, fault))
                .orElseGet(() -> reason(accounts, fault, requests) + mappingHint(accounts, fault));
    }

    /** Says that the fault's queue or topic does not exist; empty if it does. */
    private Optional<String> whyUnknown(Set<String> accounts, Fault fault) {
        try {
            finder.require(accounts, target(fault.request()), 409);
            return Optional.empty();
        } catch (CheckFailedException unknown) {
            return Optional.of(String.valueOf(unknown.getMessage()));
        } catch (InvalidRequestException | EngineException _) {
            return Optional.empty();
        }
    }

    private String mappingHint(Set<String> accounts, Fault fault) {
        boolean isMapped = mappingInspector.in(accounts).stream()
                .anyMatch(active -> fault.matchesTarget(active.mapping().queue().name(), null, null));
        return isMapped && !fault.isOver()
                ? " A trigger makes no requests, so only duplicate and reorder faults affect it. Both need"
                        + " a queue that is not FIFO, and reorder needs two messages."
                : "";
    }

    private static String reason(Set<String> accounts, Fault fault, List<RequestView> requests) {
        if (fault.isOver()) {
            return fault.isRemoved()
                    ? "It was removed."
                    : "It expired after " + fault.request().expiresIn() + ". To keep it longer, raise expiresIn.";
        }
        List<RequestView> since = requests.stream()
                .filter(request ->
                        request.number() > fault.addedAfter() && !fault.id().equals(request.fault()))
                .toList();
        Optional<String> whyNot =
                latest(since, request -> matches(fault, request)).map(request -> whyNotHit(accounts, fault, request));
        if (whyNot.isPresent()) {
            return whyNot.get();
        }
        String instead = since.isEmpty()
                ? "No " + (fault.hits() == 0 ? "" : "other ") + "requests have arrived since it was added."
                : "Since it was added, these requests arrived instead: " + kinds(since) + ".";
        return instead
                + latest(requests, request -> fault.hits() == 0 && matches(fault, request) && request.fault() == null)
                        .map(early ->
                                " " + early.subject() + " arrived before the fault was added. Add the fault first.")
                        .orElse("");
    }

    private static boolean matches(Fault fault, RequestView request) {
        return fault.matchesAction(request.calledApi(), request.action())
                && fault.matchesTarget(request.plainName(), request.consumerGroup(), request.topic());
    }

    private static Optional<RequestView> latest(List<RequestView> requests, Predicate<RequestView> condition) {
        return requests.stream().filter(condition).reduce((_, later) -> later);
    }

    /** Explains why a fault did not hit a matching request that was answered after the fault was added. */
    private static String whyNotHit(Set<String> accounts, Fault fault, RequestView request) {
        String came = request.subject() + " arrived";
        if (request.fault() != null && !fault.effect().isForMessages()) {
            return came + ", but fault " + request.fault() + " hit it first.";
        }
        if (fault.request().probability() != null) {
            return came + ", but the fault's probability skipped it.";
        }
        if (fault.effect().isForMessages()) {
            return came + ", but this fault needs "
                    + (fault.effect() == Effect.REORDER ? "two messages" : "a message")
                    + " to be received from a queue that is not FIFO.";
        }
        if (!accounts.contains(request.account())) {
            return came + " with credentials for account " + request.account()
                    + ", which this fault does not apply to.";
        }
        return request.outcome() == Outcome.FAILED && request.failedEntries() == null
                ? came + ", but failed with " + request.error() + " before the fault could hit it."
                : request.subject() + " had already started when the fault was added. Add the fault first.";
    }

    /** Summarizes requests, as in "SendMessage on orders and ReceiveMessage on orders (3 times)". */
    private static String kinds(List<RequestView> requests) {
        Map<String, Long> counts = requests.stream()
                .collect(Collectors.groupingBy(
                        RequestView::subject, LinkedHashMap::new, Collectors.summingLong(RequestView::count)));
        List<String> kinds = new ArrayList<>();
        counts.entrySet().stream()
                .limit(MAX_LISTED)
                .forEach(kind ->
                        kinds.add(kind.getKey() + (kind.getValue() == 1 ? "" : " (" + kind.getValue() + " times)")));
        if (counts.size() > MAX_LISTED) {
            kinds.add("others");
        }
        return FailureTexts.list(kinds);
    }
}
