package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.DatabaseBulkhead;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.admin.testtools.fault.FaultRegistry;
import dev.polyqueue.admin.testtools.history.EventSource;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.history.SourceNameResolver;
import dev.polyqueue.admin.testtools.journal.RequestJournal;
import dev.polyqueue.admin.testtools.journal.RequestJournal.Selection;
import dev.polyqueue.admin.testtools.journal.RequestView;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Lists requests, and checks how many there are. */
@Service
@ConditionalOnTestTools
class RequestChecker {

    private static final int MAX_LINES = 5;

    private static final String INCOMPLETE = FailureTexts.dropped("requests");

    private final History history;
    private final RequestJournal journal;
    private final FaultRegistry faults;
    private final CountedWait countedWait;
    private final SourceFinder finder;
    private final SourceNameResolver names;
    private final WrongAccountDetector wrongAccount;
    private final InactiveFunctionDetector inactiveFunctions;
    private final DatabaseBulkhead database;

    RequestChecker(
            History history,
            RequestJournal journal,
            FaultRegistry faults,
            CountedWait countedWait,
            SourceFinder finder,
            SourceNameResolver names,
            WrongAccountDetector wrongAccount,
            InactiveFunctionDetector inactiveFunctions,
            DatabaseBulkhead database) {
        this.history = history;
        this.journal = journal;
        this.faults = faults;
        this.countedWait = countedWait;
        this.finder = finder;
        this.names = names;
        this.wrongAccount = wrongAccount;
        this.inactiveFunctions = inactiveFunctions;
        this.database = database;
    }

    /**
     * Returns the selected requests once their count is as expected. Fails with {@link CheckFailedException} if
     * it is not, or if the check is meaningless because it could never fail.
     *
     * @param after the request number after which to count; null for the last reset
     */
    Selection check(Set<String> accounts, @Nullable Long after, RequestFilter filter, ExpectedCount expected) {
        history.checkCursor(after);
        checkFault(accounts, filter);
        Optional<Objection> objection = countedWait.await(accounts, expected, new Counter(accounts, after, filter));
        checkSource(accounts, filter, expected);
        try {
            return verdict(accounts, journal.select(accounts, after), filter, expected, objection);
        } catch (CheckFailedException failure) {
            throw failure.followedBy(inactiveFunctions.describe(accounts, filter.source(), expected.deadline()));
        }
    }

    /** Counts incrementally, to hold the journal's lock only briefly, because every API request needs it. */
    private final class Counter implements IntSupplier {

        private final Set<String> accounts;
        private final RequestFilter filter;
        private @Nullable Long cursor;
        private long count;

        Counter(Set<String> accounts, @Nullable Long after, RequestFilter filter) {
            this.accounts = accounts;
            this.cursor = after;
            this.filter = filter;
        }

        @Override
        public int getAsInt() {
            Selection added = journal.select(accounts, cursor);
            cursor = added.cursor();
            count += count(selected(added, filter));
            return (int) Math.min(Integer.MAX_VALUE, count);
        }
    }

    private static List<RequestView> selected(Selection all, RequestFilter filter) {
        return all.requests().stream().filter(filter::selects).toList();
    }

    private static int count(List<RequestView> requests) {
        return (int) Math.min(
                Integer.MAX_VALUE,
                requests.stream().mapToLong(RequestView::count).sum());
    }

    private void checkFault(Set<String> accounts, RequestFilter filter) {
        String id = filter.faultId();
        if (id != null
                && journal.after(0, accounts).stream().noneMatch(request -> id.equals(request.fault()))
                && faults.find(accounts, id).isEmpty()) {
            throw FaultChecker.unknown(accounts, id);
        }
    }

    /**
     * Checks that the filter's queue or topic is known. A name that a request has used counts as known even if no such
     * queue exists, because a test may check exactly that.
     */
    private void checkSource(Set<String> accounts, RequestFilter filter, ExpectedCount expected) {
        if (filter.source().selectsAll()) {
            return;
        }
        List<RequestView> naming = journal.after(0, accounts).stream()
                .filter(filter::selectsSource)
                .toList();
        if (naming.stream().anyMatch(request -> !expected.isNone() || filter.selectsAction(request))) {
            return;
        }
        List<EventSource> sources = database.query(expected.deadline(), () -> {
            try {
                return naming.isEmpty()
                        ? finder.require(accounts, filter.source(), expected.count() > 0 ? 408 : 409)
                        : finder.find(accounts, filter.source());
            } catch (InvalidRequestException _) {
                return List.of(); // the journal goes by name alone
            }
        });
        if (!sources.isEmpty()) {
            checkSelectable(accounts, filter, expected, sources);
        }
    }

    private void checkSelectable(
            Set<String> accounts, RequestFilter filter, ExpectedCount expected, List<EventSource> sources) {
        EventSource first = sources.getFirst();
        String name = filter.source().name();
        String group = filter.source().consumerGroup();
        // A name could not be translated if its queue or consumer group was created during the check.
        if (name != null && !name.equals(names.name(first))
                || group != null && !names.consumerGroups(first).contains(group)) {
            throw new InvalidRequestException("Filter these requests by the plain name, " + names.label(first));
        }
        if (expected.isNone() && sources.stream().map(EventSource::api).noneMatch(filter::hasActionOf)) {
            String text = "There can be no " + filter.noun() + filter.criteria() + ", because "
                    + sources.getFirst().api() + " has no such action.";
            throw CheckFailedException.conflict("WrongApi", text, accounts);
        }
    }

    private Selection verdict(
            Set<String> accounts,
            Selection all,
            RequestFilter filter,
            ExpectedCount expected,
            Optional<Objection> objection) {
        List<RequestView> selected = selected(all, filter);
        int count = count(selected);
        if (!expected.isMetBy(count)) {
            String text = expected.notMet(filter.noun(), filter.criteria(), count);
            if (count > expected.count()) {
                throw CheckFailedException.conflict("UnexpectedRequest", text + ":" + lines(selected), accounts);
            }
            List<RequestView> close = all.requests().stream()
                    .filter(request -> filter.isNearMiss(request) && !filter.selects(request))
                    .toList();
            text += close.isEmpty() ? "." : ". Found instead:" + lines(close);
            throw CheckFailedException.timeout(all.incomplete() ? text + "\n" + INCOMPLETE : text, accounts);
        }
        if (expected.isExact() && all.incomplete()) {
            String text = "Cannot count every " + filter.noun() + filter.criteria() + ". " + INCOMPLETE;
            throw CheckFailedException.conflict("HistoryIncomplete", text, accounts);
        }
        String claim = expected.claim(filter.noun(), filter.criteria());
        if (expected.isNone()) {
            wrongAccount.refuse(accounts, claim);
        }
        objection.ifPresent(reason -> reason.refuse(accounts, claim));
        if (expected.isNone()) {
            inactiveFunctions.refuseOrWarn(accounts, filter.source(), claim, expected);
        }
        return new Selection(selected, all.cursor(), all.incomplete());
    }

    private static String lines(List<RequestView> requests) {
        return "\n- " + String.join("\n- ", RequestJournal.lines(requests, MAX_LINES));
    }
}
