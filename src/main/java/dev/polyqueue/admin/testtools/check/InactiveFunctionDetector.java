package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.DatabaseBulkhead;
import dev.polyqueue.admin.testtools.history.EventSource;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.admin.testtools.history.EventSource.InTopic;
import dev.polyqueue.admin.testtools.history.EventType;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.history.MessageCopy;
import dev.polyqueue.admin.testtools.history.MessageEvent;
import dev.polyqueue.api.aws.lambda.EndpointResolver;
import dev.polyqueue.api.aws.lambda.FunctionArn;
import dev.polyqueue.api.aws.sns.TopicArn;
import dev.polyqueue.api.aws.sqs.queue.QueueArn;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.function.EventSourceMapping;
import dev.polyqueue.engine.function.FunctionRegistry;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.platform.AccountWarningLog;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.provisioning.TemplateResource;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Names the templates' functions that could have sent what a check looks for, but have not run: they have no handler,
 * or their trigger is disabled. A function could have sent it if one of its variables names a checked queue or topic,
 * or a topic that feeds a checked queue.
 */
@Component
@ConditionalOnTestTools
final class InactiveFunctionDetector {

    /** An ARN, or the end of a queue URL. A variable may hold several, as in a list or in JSON. */
    private static final Pattern ADDRESS = Pattern.compile("arn:[\\w:.-]+|/[0-9]{12}/[\\w.-]+");

    private final History history;
    private final FunctionRegistry functions;
    private final EndpointResolver endpoints;
    private final SourceFinder finder;
    private final DatabaseBulkhead database;
    private final AccountWarningLog warnings;

    InactiveFunctionDetector(
            History history,
            FunctionRegistry functions,
            EndpointResolver endpoints,
            SourceFinder finder,
            DatabaseBulkhead database,
            AccountWarningLog warnings) {
        this.history = history;
        this.functions = functions;
        this.endpoints = endpoints;
        this.finder = finder;
        this.database = database;
        this.warnings = warnings;
    }

    /**
     * @param source the name of the queue or topic that has the function's message
     * @param reason continues a sentence whose subject is the function, up to that name
     */
    private record Inactive(String functionName, String source, String reason) {}

    /** Warns that a check for none, which has passed with this claim, says nothing about such functions. */
    void warn(Set<String> accounts, SourceFilter checked, String claim, Deadline wait) {
        String account = Collections.min(accounts); // any will do, because they are listed and reset together
        for (String sentence : describe(accounts, checked, wait)) {
            warnings.add(account, "The check that " + claim + " passed, but a function has not run. " + sentence);
        }
    }

    /** Returns a line about each such function. */
    List<String> describe(Set<String> accounts, SourceFilter checked, Deadline wait) {
        List<Inactive> inactive = Stream.concat(withWaitingMessages(accounts), withMissedMessages(accounts))
                .distinct()
                .toList();
        if (inactive.isEmpty()) {
            return List.of(); // the usual case, which needs no query
        }
        return database.query(wait, () -> {
            Set<String> destinations = destinations(accounts, checked);
            return finder.logicalIds(accounts)
                    .of(Kind.FUNCTION)
                    .flatMap(function -> describe(function, inactive, destinations).stream())
                    .limit(MessageDescriber.MAX_LINES)
                    .toList();
        });
    }

    private static Optional<String> describe(
            TemplateResource function, List<Inactive> inactive, Set<String> destinations) {
        return inactive.stream()
                .filter(each -> each.functionName().equals(function.name()))
                .findFirst()
                .flatMap(found -> variableNaming(function, found.source(), destinations)
                        .map(variable ->
                                "The function " + function.qualifiedId() + " " + found.reason() + " " + found.source()
                                        + ". Its variable " + variable + " suggests that it could affect this check."));
    }

    /** The plain name of the function's own source does not count, because a service is often named like its queue. */
    private static Optional<String> variableNaming(TemplateResource function, String source, Set<String> destinations) {
        return function.environment().entrySet().stream()
                .filter(variable -> !variable.getValue().equals(source))
                .filter(variable -> destinations.contains(variable.getValue())
                        || ADDRESS.matcher(variable.getValue())
                                .results()
                                .anyMatch(address -> destinations.contains(address.group())))
                .map(Map.Entry::getKey)
                .sorted()
                .findFirst();
    }

    /** A queue with a working trigger does not count, because a test may attach the function's handler to the queue. */
    private Stream<Inactive> withWaitingMessages(Set<String> accounts) {
        List<EventSourceMapping> mappings = functions.current().mappings().stream()
                .filter(mapping -> accounts.contains(mapping.queue().account()))
                .toList();
        Set<QueueKey> consumed = mappings.stream()
                .filter(mapping -> mapping.definition().enabled()
                        && endpoints.find(mapping.function()).isPresent())
                .map(EventSourceMapping::queue)
                .collect(Collectors.toSet());
        if (mappings.stream().map(EventSourceMapping::queue).allMatch(consumed::contains)) {
            return Stream.empty();
        }
        // A test that has received a message may have passed it to the handler itself
        Set<QueueKey> waiting = queues(MessageCopy.of(history.sinceReset(accounts)).stream()
                .filter(copy -> copy.isPending() && copy.receives() == 0)
                .map(MessageCopy::source));
        return mappings.stream()
                .filter(mapping -> waiting.contains(mapping.queue()) && !consumed.contains(mapping.queue()))
                .map(mapping -> new Inactive(
                        mapping.function().name(),
                        mapping.queue().name(),
                        (mapping.definition().enabled() ? "has no handler" : "has a disabled trigger")
                                + ", and a message is waiting in"));
    }

    /** A topic keeps no messages for a function without a handler. */
    private Stream<Inactive> withMissedMessages(Set<String> accounts) {
        return history.sinceReset(accounts).stream()
                .filter(event -> event.type() == EventType.SKIPPED && !event.isNotSelected())
                .map(MessageEvent::source)
                .distinct()
                .flatMap(source -> source instanceof InTopic in ? withoutHandler(in) : Stream.empty());
    }

    private Stream<Inactive> withoutHandler(InTopic source) {
        String topic = source.topic().key().name();
        return source.endpoints().stream()
                .flatMap(address -> FunctionArn.parse(address).stream())
                .filter(function -> endpoints.find(function.key()).isEmpty())
                .map(function -> new Inactive(function.name(), topic, "has no handler, and missed a message from"));
    }

    /** The names and {@linkplain #ADDRESS addresses} through which a function can send to what is checked. */
    private Set<String> destinations(Set<String> accounts, SourceFilter checked) {
        List<EventSource> sources;
        try {
            sources = finder.find(accounts, checked).stream()
                    .filter(source -> source.provider() == Provider.AWS)
                    .toList();
        } catch (InvalidRequestException ambiguous) {
            return Set.of(); // a check of requests allows an ambiguous name
        }
        Set<String> destinations = new HashSet<>();
        Set<QueueKey> queues = queues(sources.stream());
        for (QueueKey queue : queues) {
            destinations.add(queue.name());
            destinations.add(QueueArn.of(queue).toString());
            destinations.add("/" + queue.account() + "/" + queue.name());
        }
        Stream<Topic> checkedTopics = sources.stream()
                .flatMap(source -> source instanceof InTopic in ? Stream.of(in.topic()) : Stream.empty());
        Stream.concat(checkedTopics, finder.topicsFeeding(accounts, queues).stream())
                .forEach(topic -> {
                    destinations.add(topic.key().name());
                    destinations.add(TopicArn.of(topic.key()).toString());
                });
        return destinations;
    }

    private static Set<QueueKey> queues(Stream<EventSource> sources) {
        return sources.flatMap(source ->
                        source instanceof InQueue in ? Stream.of(in.queue().key()) : Stream.empty())
                .collect(Collectors.toSet());
    }
}
