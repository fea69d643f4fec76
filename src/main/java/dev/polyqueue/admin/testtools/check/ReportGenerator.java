package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.admin.testtools.TestAccounts;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.history.MessageCopy;
import dev.polyqueue.admin.testtools.history.MessageEvent;
import dev.polyqueue.admin.testtools.history.SourceNameResolver;
import dev.polyqueue.admin.testtools.journal.RequestJournal;
import dev.polyqueue.platform.settings.ConsoleSettings;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/** Summarizes an account's recent activity for the author of a failed test. */
@Component
@ConditionalOnTestTools
final class ReportGenerator {

    private static final int MAX_EVENTS = 15;

    private final History history;
    private final RequestJournal journal;
    private final WrongAccountDetector wrongAccount;
    private final MappingInspector mappingInspector;
    private final UnmatchedMessageFinder unmatchedFinder;
    private final MessageDescriber describer;
    private final SourceNameResolver names;
    private final PauseDescriber pauses;
    private final boolean hasConsole;

    ReportGenerator(
            History history,
            RequestJournal journal,
            WrongAccountDetector wrongAccount,
            MappingInspector mappingInspector,
            UnmatchedMessageFinder unmatchedFinder,
            MessageDescriber describer,
            SourceNameResolver names,
            PauseDescriber pauses,
            ConsoleSettings console) {
        this.history = history;
        this.journal = journal;
        this.wrongAccount = wrongAccount;
        this.mappingInspector = mappingInspector;
        this.unmatchedFinder = unmatchedFinder;
        this.describer = describer;
        this.names = names;
        this.pauses = pauses;
        this.hasConsole = console.isOn();
    }

    /** The URL at which the client reached this server, without a trailing slash. */
    static String serverUrl(HttpServletRequest request) {
        return ServletUriComponentsBuilder.fromContextPath(request).toUriString();
    }

    /**
     * Lists the latest events since the reset and the remaining messages, followed by the context from
     * {@link #complete}.
     */
    String of(Set<String> accounts, String serverUrl) {
        List<MessageEvent> events = history.sinceReset(accounts);
        if (events.isEmpty()) {
            return complete(
                    "There has been no message activity in " + FailureTexts.accounts(accounts) + ".",
                    accounts,
                    serverUrl);
        }
        StringBuilder text = new StringBuilder("Latest events in " + FailureTexts.accounts(accounts) + ":");
        events.stream()
                .skip(Math.max(0, events.size() - MAX_EVENTS))
                .forEach(event -> text.append("\n- ").append(describer.event(event)));
        String left = describer.states(
                MessageCopy.of(events).stream().filter(MessageCopy::isPending).toList());
        return complete(text + (left.isEmpty() ? "" : "\nRemaining messages:" + left), accounts, serverUrl);
    }

    /**
     * Appends context to a failure message: pauses, messages that went nowhere, the functions that are not reached, a
     * hint if the application seems to use another account, the latest requests, and a console link.
     */
    String complete(String text, Set<String> accounts, String serverUrl) {
        StringJoiner lines = new StringJoiner("\n").add(text);
        pauses.in(accounts).forEach(lines::add);
        unmatchedFinder.examples(accounts).stream()
                .filter(event -> !explains(text, event))
                .forEach(event -> lines.add(describer.unmatched(event)));
        MappingInspector.notReached(mappingInspector.in(accounts)).forEach(lines::add);
        wrongAccount.hint(accounts).ifPresent(lines::add);
        if (journal.isUsed(accounts)) {
            lines.add(journal.summary(accounts));
        }
        if (hasConsole) {
            lines.add("See " + serverUrl + ConsoleSettings.PAGE + "#/tail?account="
                    + new TestAccounts(accounts).name() + "&after="
                    + accounts.stream().mapToLong(history::resetAt).min().orElse(0));
        }
        return lines.toString();
    }

    /** Whether the text already mentions the event's message, or another one with the same reason. */
    private boolean explains(String text, MessageEvent event) {
        return Stream.of(names.messageId(event), names.reason(event))
                .anyMatch(part -> part != null && text.contains(part));
    }
}
