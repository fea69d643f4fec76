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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Names the templates' functions that could have sent what a check looks for, but have not run: they have no handler,
 * or their trigger is disabled. A function could have sent it if one of its variables names a checked queue or topic,
 * or anything that feeds one through a chain of subscriptions and functions.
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

    /** The names and addresses that lead to a function or to the check, and the function's variables. */
    private record Step(Set<String> destinations, Map<String, String> environment) {}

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
        // Usually there is none, which needs no query
        return inactive.isEmpty() ? List.of() : database.query(wait, () -> describeChain(accounts, checked, inactive));
    }

    /** Walks upstream from the check, nearest function first. Each is visited once, so a cycle ends. */
    private List<String> describeChain(Set<String> accounts, SourceFilter checked, List<Inactive> inactive) {
        List<Topic> topics = finder.topics(accounts);
        List<TemplateResource> unvisited =
                new ArrayList<>(finder.logicalIds(accounts).of(Kind.FUNCTION).toList());
        Deque<Step> steps = new ArrayDeque<>(List.of(new Step(destinations(accounts, checked, topics), Map.of())));
        List<String> lines = new ArrayList<>();
        for (Step step = steps.poll(); step != null; step = steps.poll()) {
            for (TemplateResource function : List.copyOf(unvisited)) {
                Optional<Inactive> found = inactive.stream()
                        .filter(each -> each.functionName().equals(function.name()))
                        .findFirst();
                String source = found.map(Inactive::source).orElse("");
                variableNaming(function, source, step).ifPresent(variable -> {
                    unvisited.remove(function);
                    steps.add(new Step(inputs(accounts, function.name(), topics), function.environment()));
                    found.ifPresent(it -> lines.add("The function " + function.qualifiedId() + " " + it.reason() + " "
                            + source + ". Its variable " + variable + " suggests that it could affect this check."));
                });
            }
        }
        return lines.stream().limit(MessageDescriber.MAX_LINES).toList();
    }

    /**
     * A service is often named like its queue, so a plain name does not count if it is the function's own source, or if
     * the next function has it in the same variable.
     */
    private static Optional<String> variableNaming(TemplateResource function, String source, Step next) {
        return function.environment().entrySet().stream()
                .filter(variable -> !variable.getValue().equals(source))
                .filter(variable -> next.destinations.contains(variable.getValue())
                                && !next.environment.entrySet().contains(variable)
                        || ADDRESS.matcher(variable.getValue())
                                .results()
                                .anyMatch(address -> next.destinations.contains(address.group())))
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
    private Set<String> destinations(Set<String> accounts, SourceFilter checked, List<Topic> topics) {
        List<EventSource> sources;
        try {
            sources = finder.find(accounts, checked).stream()
                    .filter(source -> source.provider() == Provider.AWS)
                    .toList();
        } catch (InvalidRequestException ambiguous) {
            return Set.of(); // a check of requests allows an ambiguous name
        }
        Predicate<Topic> isChecked = topic -> sources.stream()
                .anyMatch(source -> source instanceof InTopic in && in.topic().id() == topic.id());
        return addresses(queues(sources.stream()), topics, isChecked);
    }

    /** Like {@link #destinations}, for what triggers a function. */
    private Set<String> inputs(Set<String> accounts, String function, List<Topic> topics) {
        Set<QueueKey> queues = functions.current().mappings().stream()
                .filter(mapping -> accounts.contains(mapping.queue().account()))
                .filter(mapping -> mapping.function().name().equals(function))
                .map(EventSourceMapping::queue)
                .collect(Collectors.toSet());
        Predicate<Topic> invokesIt = topic -> topic.subscriptions().stream()
                .flatMap(each -> FunctionArn.parse(each.endpoint().address()).stream())
                .anyMatch(arn -> arn.name().equals(function));
        return addresses(queues, topics, invokesIt);
    }

    /** The names and addresses of the queues, of the topics that feed them, and of the wanted topics. */
    private static Set<String> addresses(Set<QueueKey> queues, List<Topic> topics, Predicate<Topic> wanted) {
        Set<String> destinations = new HashSet<>();
        for (QueueKey queue : queues) {
            destinations.add(queue.name());
            destinations.add(QueueArn.of(queue).toString());
            destinations.add("/" + queue.account() + "/" + queue.name());
        }
        for (Topic topic : topics) {
            if (wanted.test(topic)
                    || topic.subscriptions().stream().map(topic::queueOf).anyMatch(queues::contains)) {
                destinations.add(topic.key().name());
                destinations.add(TopicArn.of(topic.key()).toString());
            }
        }
        return destinations;
    }

    private static Set<QueueKey> queues(Stream<EventSource> sources) {
        return sources.flatMap(source ->
                        source instanceof InQueue in ? Stream.of(in.queue().key()) : Stream.empty())
                .collect(Collectors.toSet());
    }
}
