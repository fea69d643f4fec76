package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.DatabaseBulkhead;
import dev.polyqueue.admin.testtools.history.EventSource;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.admin.testtools.history.EventSource.InTopic;
import dev.polyqueue.admin.testtools.history.EventSource.ToPhone;
import dev.polyqueue.admin.testtools.history.EventType;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.history.MessageCopy;
import dev.polyqueue.admin.testtools.history.MessageEvent;
import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.api.aws.lambda.EndpointResolver;
import dev.polyqueue.api.aws.lambda.FunctionArn;
import dev.polyqueue.api.aws.sns.TopicArn;
import dev.polyqueue.api.aws.sqs.queue.QueueArn;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.function.EventSourceMapping;
import dev.polyqueue.engine.function.FunctionRegistry;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.platform.AccountWarningLog;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.provisioning.TemplateResource;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

/**
 * Names the templates' functions that could have sent what a check looks for, but have not run: they have no handler,
 * or their trigger is disabled. A function could have sent it if one of its variables names a checked queue or topic,
 * or anything that feeds one through a chain of subscriptions, redrive policies and functions. So could one whose
 * waiting message would get there as a dead letter. A check for none also fails for any other function without a
 * handler, because only its code may name the queue.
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
     * @param source the ARN of the queue or topic that has the function's message
     * @param reason continues a sentence whose subject is the function, up to the source's name
     */
    private record Inactive(String functionName, String source, String reason, boolean isDisabled) {
        String sourceName() {
            return source.substring(source.lastIndexOf(':') + 1);
        }

        String describe(TemplateResource function, Optional<String> variable) {
            String link = variable.isEmpty() ? "A dead letter" : "Its variable " + variable.get() + " suggests that it";
            return describe(function.qualifiedId(), link);
        }

        String describe(String function, String link) {
            return "The function %s %s %s. %s could affect this check.".formatted(function, reason, sourceName(), link);
        }
    }

    /** The names and addresses that lead to a function or to the check, and the function's variables. */
    private record Step(Set<String> destinations, Map<String, String> environment) {}

    /**
     * Fails a check for none that would pass with this claim, because it says nothing about such functions. The caller
     * adds their {@linkplain #describe descriptions} to the failure. A check that allows pending work only warns, and
     * only of the functions that the template connects with it.
     */
    void refuseOrWarn(Set<String> accounts, SourceFilter checked, String claim, ExpectedCount expected) {
        List<String> sentences = describe(accounts, checked, expected.deadline());
        if (!expected.allowsPending()) {
            List<String> others = sentences.isEmpty() ? describeAnyWithoutHandler(accounts, expected) : List.of();
            if (!sentences.isEmpty() || !others.isEmpty()) {
                Objection.inactiveFunction(others).refuse(accounts, claim);
            }
        }
        String account = Collections.min(accounts); // any will do, because they are listed and reset together
        for (String sentence : sentences) {
            warnings.add(account, "The check that " + claim + " passed, but a function has not run. " + sentence);
        }
    }

    /** Returns a line about each such function. */
    List<String> describe(Set<String> accounts, SourceFilter checked, Deadline wait) {
        List<Inactive> inactive = inactive(accounts).toList();
        // Usually there is none, which needs no query
        return inactive.isEmpty() ? List.of() : database.query(wait, () -> describeChain(accounts, checked, inactive));
    }

    /** Leaves out disabled triggers, which would not run on AWS either. */
    private List<String> describeAnyWithoutHandler(Set<String> accounts, ExpectedCount expected) {
        List<Inactive> inactive = inactive(accounts)
                .filter(each -> !each.isDisabled())
                .limit(MessageDescriber.MAX_LINES)
                .toList();
        if (inactive.isEmpty()) {
            return List.of();
        }
        LogicalIds ids = database.query(expected.deadline(), () -> finder.logicalIds(accounts));
        return inactive.stream()
                .map(each -> each.describe(ids.idOfFunction(each.functionName()), "Its code"))
                .toList();
    }

    private Stream<Inactive> inactive(Set<String> accounts) {
        return Stream.concat(withWaitingMessages(accounts), withMissedMessages(accounts))
                .distinct();
    }

    /** Walks upstream from the check, nearest function first. Each is visited once, so a cycle ends. */
    private List<String> describeChain(Set<String> accounts, SourceFilter checked, List<Inactive> inactive) {
        Map<String, String> redrives = new HashMap<>();
        for (Queue queue : finder.queues(accounts)) {
            SourceFinder.deadLetterQueueOf(queue).ifPresent(target -> redrives.put(arn(queue.key()), arn(target)));
        }
        Map<String, List<String>> feeders = feeders(accounts, redrives);
        List<TemplateResource> unvisited =
                new ArrayList<>(finder.logicalIds(accounts).of(Kind.FUNCTION).toList());
        Deque<Step> steps = new ArrayDeque<>(List.of(new Step(addresses(arns(accounts, checked), feeders), Map.of())));
        Map<String, String> lines = new LinkedHashMap<>();
        for (Step step = steps.poll(); step != null; step = steps.poll()) {
            for (TemplateResource function : List.copyOf(unvisited)) {
                List<Inactive> own = inactive.stream()
                        .filter(each -> each.functionName().equals(function.name()))
                        .toList();
                String source = own.isEmpty() ? "" : own.getFirst().sourceName();
                Optional<String> variable = variableNaming(function, source, step);
                if (variable.isPresent()) {
                    unvisited.remove(function);
                    steps.add(new Step(addresses(List.of(function.name()), feeders), function.environment()));
                }
                for (Inactive each : own) {
                    if (variable.isPresent() || step.destinations.contains(redrives.get(each.source))) {
                        lines.putIfAbsent(function.name(), each.describe(function, variable));
                    }
                }
            }
        }
        return lines.values().stream().limit(MessageDescriber.MAX_LINES).toList();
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
        List<EventSourceMapping> mappings = mappings(accounts);
        Set<QueueKey> consumed = mappings.stream()
                .filter(mapping -> mapping.definition().enabled()
                        && endpoints.find(mapping.function()).isPresent())
                .map(EventSourceMapping::queue)
                .collect(Collectors.toSet());
        if (mappings.stream().map(EventSourceMapping::queue).allMatch(consumed::contains)) {
            return Stream.empty();
        }
        // A test that has received a message may have passed it to the handler itself
        Set<String> waiting = MessageCopy.of(history.sinceReset(accounts)).stream()
                .filter(copy -> copy.isPending() && copy.receives() == 0)
                .map(copy -> arn(copy.source()))
                .collect(Collectors.toSet());
        return mappings.stream()
                .filter(mapping -> waiting.contains(arn(mapping.queue())) && !consumed.contains(mapping.queue()))
                .map(mapping -> new Inactive(
                        mapping.function().name(),
                        arn(mapping.queue()),
                        (mapping.definition().enabled() ? "has no handler" : "has a disabled trigger")
                                + ", and a message is waiting in",
                        !mapping.definition().enabled()));
    }

    private Stream<Inactive> withMissedMessages(Set<String> accounts) {
        return history.sinceReset(accounts).stream()
                .filter(event -> event.type() == EventType.SKIPPED && !event.isNotSelected())
                .map(MessageEvent::source)
                .distinct()
                .flatMap(source -> source instanceof InTopic in ? withoutHandler(in) : Stream.empty());
    }

    private Stream<Inactive> withoutHandler(InTopic source) {
        String topic = arn(source);
        return source.endpoints().stream()
                .flatMap(address -> FunctionArn.parse(address).stream())
                .filter(function -> endpoints.find(function.key()).isEmpty())
                .map(function ->
                        new Inactive(function.name(), topic, "has no handler, and missed a message from", false));
    }

    private List<EventSourceMapping> mappings(Set<String> accounts) {
        return functions.current().mappings().stream()
                .filter(mapping -> accounts.contains(mapping.queue().account()))
                .toList();
    }

    private List<String> arns(Set<String> accounts, SourceFilter checked) {
        try {
            return finder.find(accounts, checked).stream()
                    .map(InactiveFunctionDetector::arn)
                    .toList();
        } catch (InvalidRequestException _) {
            return List.of(); // a check of requests allows an ambiguous name
        }
    }

    /** The ARNs of the queues and topics that pass messages on, by the receiving queue's ARN or function's name. */
    private Map<String, List<String>> feeders(Set<String> accounts, Map<String, String> redrives) {
        MultiValueMap<String, String> feeders = new LinkedMultiValueMap<>();
        mappings(accounts).forEach(mapping -> feeders.add(mapping.function().name(), arn(mapping.queue())));
        redrives.forEach((source, target) -> feeders.add(target, source));
        for (Topic topic : finder.topics(accounts)) {
            String sender = TopicArn.of(topic.key()).toString();
            for (Subscription each : topic.subscriptions()) {
                FunctionArn.parse(each.endpoint().address()).ifPresent(arn -> feeders.add(arn.name(), sender));
                Stream.of(topic.queueOf(each), topic.deadLetterQueueOf(each))
                        .filter(Objects::nonNull)
                        .forEach(queue -> feeders.add(arn(queue), sender));
            }
        }
        return feeders;
    }

    /** The names and {@linkplain #ADDRESS addresses} of the targets, and of all that feeds them without a function. */
    private static Set<String> addresses(List<String> targets, Map<String, List<String>> feeders) {
        Set<String> addresses = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(targets);
        for (String next = open.poll(); next != null; next = open.poll()) {
            Arn.parse(next).ifPresent(arn -> {
                Collections.addAll(addresses, arn.toString(), arn.resource());
                if (arn.service().equals("sqs")) {
                    addresses.add("/" + arn.account() + "/" + arn.resource());
                }
            });
            feeders.getOrDefault(next, List.of()).stream()
                    .filter(addresses::add)
                    .forEach(open::add);
        }
        return addresses;
    }

    /** Empty unless the source is an SQS queue or an SNS topic. */
    private static String arn(EventSource source) {
        if (source.provider() != Provider.AWS) {
            return "";
        }
        return switch (source) {
            case InQueue in -> arn(in.queue().key());
            case InTopic in -> TopicArn.of(in.topic().key()).toString();
            case ToPhone _ -> "";
        };
    }

    private static String arn(QueueKey queue) {
        return QueueArn.of(queue).toString();
    }
}
