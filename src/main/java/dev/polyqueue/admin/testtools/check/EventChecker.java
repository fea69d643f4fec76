package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.DatabaseBulkhead;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.admin.testtools.history.EventCursor;
import dev.polyqueue.admin.testtools.history.EventSource;
import dev.polyqueue.admin.testtools.history.EventType;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.history.MessageEvent;
import dev.polyqueue.platform.AccountWarningLog;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Lists events, and checks how many there are. */
@Service
@ConditionalOnTestTools
class EventChecker {

    private static final String INCOMPLETE = FailureTexts.dropped("events");

    private final History history;
    private final SourceFinder finder;
    private final CountedWait countedWait;
    private final WrongAccountDetector wrongAccount;
    private final InactiveFunctionDetector inactiveFunctions;
    private final UnmatchedMessageFinder unmatched;
    private final MessageDescriber describer;
    private final DatabaseBulkhead database;
    private final AccountWarningLog warnings;

    EventChecker(
            History history,
            SourceFinder finder,
            CountedWait countedWait,
            WrongAccountDetector wrongAccount,
            InactiveFunctionDetector inactiveFunctions,
            UnmatchedMessageFinder unmatched,
            MessageDescriber describer,
            DatabaseBulkhead database,
            AccountWarningLog warnings) {
        this.history = history;
        this.finder = finder;
        this.countedWait = countedWait;
        this.wrongAccount = wrongAccount;
        this.inactiveFunctions = inactiveFunctions;
        this.unmatched = unmatched;
        this.describer = describer;
        this.database = database;
        this.warnings = warnings;
    }

    /** @param cursor the event number up to which the history was examined */
    record Found(List<MessageEvent> events, long cursor) {}

    /**
     * Returns the selected events once their count is as expected. Fails with {@link CheckFailedException} if it
     * is not, or if the check is meaningless because it could never fail.
     *
     * @param after the event number after which to count; null for the last reset
     * @param allowsNearMiss whether a check for none may pass although a message only just misses its criteria
     */
    Found check(
            Set<String> accounts,
            @Nullable Long after,
            EventFilter filter,
            ExpectedCount expected,
            boolean allowsNearMiss) {
        history.checkCursor(after);
        Check check = new Check(accounts, new EventCursor(history, accounts, after), filter, expected, allowsNearMiss);
        Optional<Objection> objection = countedWait.await(accounts, expected, check::count);
        try {
            return !expected.isExact() && check.hasEnough() ? check.pass() : check.conclude(objection);
        } catch (CheckFailedException failure) {
            throw failure.followedBy(inactiveFunctions.describe(accounts, filter.sources(), expected.deadline()));
        }
    }

    private final class Check {

        private final Set<String> accounts;
        private final EventCursor cursor;
        private final EventFilter filter;
        private final ExpectedCount expected;
        private final boolean allowsNearMiss;
        private final List<MessageEvent> selected = new ArrayList<>();

        /** Whether the queue or topic has had any event. If so, it counts as known even if it was deleted since. */
        private boolean sourceHasEvents;

        Check(
                Set<String> accounts,
                EventCursor cursor,
                EventFilter filter,
                ExpectedCount expected,
                boolean allowsNearMiss) {
            this.accounts = accounts;
            this.cursor = cursor;
            this.filter = filter;
            this.expected = expected;
            this.allowsNearMiss = allowsNearMiss;
        }

        /** Also moves their due dead letters, so that those have their events. */
        List<EventSource> findSources() {
            List<EventSource> found =
                    database.query(expected.deadline(), () -> finder.find(accounts, filter.sources()));
            finder.moveDueDeadLetters(found, expected.deadline());
            return found;
        }

        int count() {
            for (MessageEvent event : cursor.next()) {
                sourceHasEvents = sourceHasEvents || filter.selectsSource(event.source());
                if (event.takesBackReceive()) {
                    unselectReceive(event);
                }
                if (filter.selects(event)) {
                    selected.add(filter.narrow(event));
                }
            }
            return selected.size();
        }

        private void unselectReceive(MessageEvent release) {
            for (int i = selected.size() - 1; i >= 0; i--) {
                MessageEvent earlier = selected.get(i);
                if (earlier.type() == EventType.RECEIVED
                        && earlier.message().equals(release.message())
                        && earlier.source().identity().equals(release.source().identity())) {
                    selected.remove(i);
                    return;
                }
            }
        }

        boolean hasEnough() {
            return sourceHasEvents && expected.isMetBy(selected.size());
        }

        Found pass() {
            if (expected.count() > 0
                    && (filter.selectsOnly(EventType.SKIPPED) || filter.selectsOnly(EventType.DROPPED))) {
                selected.forEach(unmatched::markIntended);
            }
            return new Found(List.copyOf(selected), cursor.position());
        }

        Found conclude(Optional<Objection> objection) {
            List<EventSource> sources = findSources();
            count();
            if (sources.isEmpty() && !sourceHasEvents) {
                sources = database.query(
                        expected.deadline(),
                        () -> finder.require(accounts, filter.sources(), expected.count() > 0 ? 408 : 409));
            }
            return verdict(sources, objection);
        }

        private Found verdict(List<EventSource> sources, Optional<Objection> objection) {
            boolean isCheck = expected.isExact() || expected.count() > 0;
            if (isCheck && selected.isEmpty() && filter.selectsOnly(EventType.DEAD_LETTERED)) {
                checkDeadLetterQueue(sources);
            }
            EventExplanation explanation = new EventExplanation(filter, sources, expected, describer);
            if (!expected.isMetBy(selected.size())) {
                String text = explanation.of(selected, cursor.all());
                throw selected.size() > expected.count()
                        ? CheckFailedException.conflict("UnexpectedEvent", text, accounts)
                        : CheckFailedException.timeout(
                                cursor.isIncomplete() ? text + "\n" + INCOMPLETE : text, accounts);
            }
            if (expected.isExact() && cursor.isIncomplete()) {
                String text = "Cannot count every " + filter.noun() + filter.criteria() + ". " + INCOMPLETE;
                throw CheckFailedException.conflict("HistoryIncomplete", text, accounts);
            }
            String claim = expected.claim(filter.noun(), filter.criteria());
            if (expected.isNone()) {
                wrongAccount.refuse(accounts, claim);
                findNearMiss().ifPresent(reason -> reason.refuse(accounts, claim));
            }
            objection.ifPresent(reason -> reason.refuse(accounts, claim));
            if (expected.isNone()) {
                inactiveFunctions.refuseOrWarn(accounts, filter.sources(), claim, expected);
                String account = Collections.min(accounts); // any will do, because they are listed and reset together
                explanation.warning(cursor.all()).ifPresent(warning -> warnings.add(account, warning));
            }
            if (expected.isExact() && filter.selectsDeliveries()) {
                explanation.keptOutByFilters(cursor.all()).forEach(unmatched::markIntended);
            }
            return pass();
        }

        /** A check for no orderId 42 must not pass merely because the message has "42", or an order_id. */
        private Optional<Objection> findNearMiss() {
            return cursor.all().stream()
                    .filter(event -> !allowsNearMiss && filter.isNearMiss(event))
                    .min(Comparator.comparing(event -> !filter.missesOnlyInForm(event)))
                    .map(event -> Objection.nearMiss(describer.nearMiss(event, filter.differences(event))));
        }

        private void checkDeadLetterQueue(List<EventSource> sources) {
            if (filter.sources().isAboutQueues()
                    && !sources.isEmpty()
                    && database.query(
                            expected.deadline(), () -> sources.stream().noneMatch(finder::hasDeadLetterQueue))) {
                throw CheckFailedException.conflict(
                        "NoDeadLetterQueue",
                        "There can be no deadLettered event" + filter.sources()
                                + ", which has no dead-letter queue. To check for a message arriving in a"
                                + " dead-letter queue, expect a sent event there.",
                        accounts);
            }
        }
    }
}
