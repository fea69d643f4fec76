package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.admin.testtools.TestAccounts;
import dev.polyqueue.admin.testtools.history.EventType;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.journal.RequestJournal;
import dev.polyqueue.admin.testtools.journal.RequestView;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/**
 * Detects that the application under test uses a different account than the test, whose account then sees no activity.
 */
@Component
@ConditionalOnTestTools
final class WrongAccountDetector {

    private static final String REMEDY =
            "Give the application the test's credentials, or have the test use the default account.";

    private static final String SHARED_SERVER_REMEDY = REMEDY
            + " Beware that tests empty all of that account's queues. If another program is using it, stop that"
            + " program or give the tests their own server.";

    private final RequestJournal journal;
    private final MappingInspector mappingInspector;
    private final QueueService queues;
    private final TopicService topics;
    private final ApiRegistry apis;
    private final History history;
    private final Set<String> defaultAccounts;

    /** Whether all requests come from one test run. On a shared server, a request may be unrelated to the test. */
    private final boolean isEphemeral;

    private final String remedy;

    WrongAccountDetector(
            RequestJournal journal,
            MappingInspector mappingInspector,
            QueueService queues,
            TopicService topics,
            ApiRegistry apis,
            History history,
            PolyqueueSettings settings) {
        this.journal = journal;
        this.mappingInspector = mappingInspector;
        this.queues = queues;
        this.topics = topics;
        this.apis = apis;
        this.history = history;
        this.isEphemeral = settings.ephemeral();
        this.remedy = isEphemeral ? REMEDY : SHARED_SERVER_REMEDY;
        this.defaultAccounts = TestAccounts.defaultsOf(apis.all()).names();
    }

    /**
     * Fails a check that nothing happened if the application uses another account, where the check would pass
     * vacuously. {@link ReportGenerator} adds the explanation.
     *
     * @param finding the check's claim, such as "there is no sent event in orders"
     */
    void refuse(Set<String> accounts, String finding) {
        if (evidence(accounts).isPresent()) {
            throw CheckFailedException.conflict("WrongAccount", "Cannot confirm that " + finding + ".", accounts);
        }
    }

    /** Whether a client or a trigger has polled in the accounts. Only the history knows of a removed trigger. */
    boolean isPolled(Set<String> accounts) {
        return journal.hasReceived(accounts)
                || !mappingInspector.in(accounts).isEmpty()
                || history.sinceReset(accounts).stream().anyMatch(event -> event.type() == EventType.RECEIVED);
    }

    /**
     * Explains the evidence that the application uses another account; empty if there is none. May block on the
     * database.
     */
    Optional<String> evidence(Set<String> accounts) {
        if (isPolled(accounts)) {
            return Optional.empty();
        }
        Optional<String> other = defaultAccountInUse(accounts);
        if (other.isEmpty()) {
            return refusedReceives(accounts)
                    .or(() -> refusedInDefaultAccount(accounts).filter(_ -> isEphemeral));
        }
        return Optional.of("The application seems to be using the default account " + other.get()
                + ", where queues or topics with the same names are in use. "
                + noClientHas(journal.isUsed(accounts) ? "received messages in" : "used", accounts) + " " + remedy);
    }

    /** Returns the {@link #evidence}, or else a weaker sign of the same problem. */
    Optional<String> hint(Set<String> accounts) {
        return evidence(accounts)
                .or(() -> journal.hasReceived(accounts)
                        ? Optional.empty()
                        : refusedInDefaultAccount(accounts).or(() -> functionInDefaultAccount(accounts)))
                .or(() -> neverUsed(accounts));
    }

    /** This is no evidence, because a producer may rightly send nothing. */
    private Optional<String> neverUsed(Set<String> accounts) {
        return journal.isUsed(accounts) || isPolled(accounts)
                ? Optional.empty()
                : Optional.of(noClientHas("used", accounts)
                        + " The application may not have started, or it may be using a different endpoint or"
                        + " different credentials.");
    }

    /** Claims nothing about the time before a reset, when a trigger may have received messages. */
    private String noClientHas(String verb, Set<String> accounts) {
        String claim = verb + " " + FailureTexts.accounts(accounts);
        return accounts.stream().anyMatch(account -> history.resetAt(account) > 0)
                ? "No client has " + claim + " since the last reset."
                : "No client has ever " + claim + ".";
    }

    /** A function gets its events whatever its credentials are, so only its own requests go astray. */
    private Optional<String> functionInDefaultAccount(Set<String> accounts) {
        return defaultAccountInUse(accounts)
                .map(other -> "Queues or topics with the same names are being used in the default account " + other
                        + ", possibly by a function. " + remedy);
    }

    /**
     * Reports that every receive was refused. Clients that look up their queue in a list, such as Apache Camel, never
     * name it in a request if it is not listed.
     */
    private Optional<String> refusedReceives(Set<String> accounts) {
        if (!journal.hasRefusedReceive(accounts, journal.mark(accounts)) || !hasMessages(accounts)) {
            return Optional.empty();
        }
        List<String> regions = accounts.stream()
                .flatMap(account -> queues.outlines(account).stream())
                .map(Queue::key)
                .filter(key -> key.provider() == Provider.AWS)
                .map(QueueKey::region)
                .distinct()
                .sorted()
                .toList();
        return Optional.of("Every receive in " + FailureTexts.accounts(accounts) + " was rejected."
                + (regions.isEmpty()
                        ? ""
                        : " Its SQS queues are in " + FailureTexts.list(regions)
                                + ", and clients in other regions cannot find them."));
    }

    private Optional<String> refusedInDefaultAccount(Set<String> accounts) {
        if (!Collections.disjoint(accounts, defaultAccounts)
                || !hasMessages(accounts)
                || !journal.hasRefusedReceive(defaultAccounts, startOfTest(accounts))) {
            return Optional.empty();
        }
        return Optional.of("No receive request has succeeded in " + FailureTexts.accounts(accounts)
                + ", but a client is trying to receive in the default account. That client may be the application. "
                + remedy);
    }

    private boolean hasMessages(Set<String> accounts) {
        return !history.sinceReset(accounts).isEmpty();
    }

    private Optional<String> defaultAccountInUse(Set<String> accounts) {
        Set<String> names = accounts.stream()
                .flatMap(account -> queues.outlines(account).stream())
                .map(apis::queueName)
                .collect(Collectors.toSet());
        Set<String> topicNames = topics.search(accounts, "", SourceFinder.MAX_TOPICS).stream()
                .map(topic -> topic.key().name())
                .collect(Collectors.toSet());
        return journal.otherAccounts(accounts, names::contains, topicNames::contains, startOfTest(accounts)).stream()
                .filter(defaultAccounts::contains)
                .findFirst();
    }

    /**
     * The journal's position when the accounts were created or last reset, or else the number of their first request.
     */
    private long startOfTest(Set<String> accounts) {
        long reset = journal.mark(accounts);
        return reset > 0
                ? reset
                : journal.after(0, accounts).stream()
                        .mapToLong(RequestView::number)
                        .findFirst()
                        .orElse(0);
    }
}
