package dev.polyqueue.admin.testtools.check;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.api.aws.Partition;
import dev.polyqueue.api.aws.sqs.queue.SqsQueueService;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.function.FunctionRegistry;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.spelling.Spelling;
import dev.polyqueue.provisioning.TemplateResource;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import dev.polyqueue.provisioning.TemplateResource.Unresolved;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Finds the functions that a test names, and their environments. Finding one blocks on the database. */
@Component
@ConditionalOnTestTools
final class FunctionFinder {

    private static final Pattern QUEUE_URL =
            Pattern.compile("https://sqs\\.([\\w-]+)\\." + Partition.ANY_DNS_SUFFIX + "/([0-9]{12})/([\\w.-]+)");

    /** The endpoints of SQS and SNS, including the legacy, FIPS and dual-stack ones. */
    private static final Pattern AWS_ENDPOINT =
            Pattern.compile("https?://((sqs|sns)(-fips)?\\.[\\w-]+|([\\w-]+\\.)?queue)\\.(" + Partition.ANY_DNS_SUFFIX
                    + "|api\\.aws|api\\.amazonwebservices\\.(com\\.cn|eu))");

    private final SourceFinder sources;
    private final FunctionRegistry registry;
    private final SqsQueueService sqs;

    FunctionFinder(SourceFinder sources, FunctionRegistry registry, SqsQueueService sqs) {
        this.sources = sources;
        this.registry = registry;
        this.sqs = sqs;
    }

    /**
     * Finds a declared function by its logical ID, or by its name. A queue with that name takes precedence, unless
     * it triggers a template's function of that name.
     *
     * @return null if the name should be taken for a queue's
     * @throws CheckFailedException if nothing triggers the function, or the name is a misspelled logical ID
     */
    @Nullable
    FunctionKey findDeclared(Set<String> accounts, String name, @Nullable String region) {
        LogicalIds ids = sources.logicalIds(accounts);
        Optional<TemplateResource> declared = ids.find(name, Kind.FUNCTION);
        SourceFilter asQueue = SourceFilter.ofQueue(name, null, region);
        boolean isNamedLikeItsQueue = withName(ids, name).isPresent()
                && registry.current().mappings().stream()
                        .filter(mapping -> accounts.contains(mapping.queue().account()))
                        .filter(mapping -> mapping.function().name().equals(name))
                        .anyMatch(mapping -> mapping.queue().name().equals(ids.nameOf(name, Kind.QUEUE)));
        if (declared.isEmpty()
                && !isNamedLikeItsQueue
                && !sources.find(accounts, asQueue).isEmpty()) {
            return null;
        }
        String functionName = ids.nameOf(name, Kind.FUNCTION);
        FunctionKey function = known(accounts, functionName, region)
                .or(() -> {
                    registry.refresh(); // another server may have just declared it
                    return known(accounts, functionName, region);
                })
                .orElse(null);
        if (function != null) {
            return function;
        }
        if (declared.isPresent()) {
            throw CheckFailedException.inTemplate(
                    "NoTrigger", "The template connects no queue or topic to the function " + name + ".");
        }
        if (Spelling.correction(name, ids.all(Kind.FUNCTION).stream()).isPresent()) {
            throw unknownFunction(accounts, name, ids);
        }
        return null;
    }

    private Optional<FunctionKey> known(Set<String> accounts, @Nullable String name, @Nullable String region) {
        return registry.current().byKey().keySet().stream()
                .filter(key -> accounts.contains(key.account()) && key.name().equals(name))
                .filter(key -> region == null || key.region().equals(region))
                .min(Comparator.comparing(FunctionKey::region));
    }

    /** Finds a template's function by its logical ID or name, or fails with {@link CheckFailedException}. */
    TemplateResource requireInTemplate(Set<String> accounts, String name) {
        LogicalIds ids = sources.logicalIds(accounts);
        return ids.find(name, Kind.FUNCTION)
                .or(() -> withName(ids, name))
                .orElseThrow(() -> unknownFunction(accounts, name, ids));
    }

    private static Optional<TemplateResource> withName(LogicalIds ids, String name) {
        return ids.of(Kind.FUNCTION).filter(each -> each.name().equals(name)).findFirst();
    }

    /**
     * @param unresolved for each variable without a value, the file, the line and how to supply the value
     * @param note only if there are such variables: a line for the test's output, which names them and their keys
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record FunctionEnvironment(
            Map<String, String> variables,
            Map<String, String> unresolved,
            @Nullable String note) {}

    /** Returns the function's variables, with URLs that point to the given server. */
    FunctionEnvironment environment(TemplateResource function, String server) {
        Map<String, String> variables = new TreeMap<>(function.environment());
        variables.replaceAll((_, value) -> withLocalUrls(value, server));
        Map<String, String> reasons = new TreeMap<>();
        function.unresolved().forEach((name, missing) -> reasons.put(name, missing.reason()));
        reasons.remove(TemplateResource.UNNAMED);
        return new FunctionEnvironment(variables, reasons, function.unresolved().isEmpty() ? null : note(function));
    }

    private static String note(TemplateResource function) {
        String variables = function.unresolved().entrySet().stream()
                .map(each -> describe(each.getKey(), each.getValue()))
                .collect(Collectors.joining(", "));
        boolean hasKeys = function.unresolved().values().stream()
                .anyMatch(missing -> !missing.key().isEmpty());
        return "The function " + function.qualifiedId() + " does not get these variables: " + variables
                + (hasKeys ? ". To supply one, set its key in the template parameters" : "");
    }

    private static String describe(String name, Unresolved missing) {
        return (name.equals(TemplateResource.UNNAMED) ? "any in its Environment" : name) + " ("
                + (missing.key().isEmpty() ? missing.reason() : "key " + missing.key()) + ")";
    }

    /** Also rewrites URLs that the template spells out, so that a handler cannot reach a real queue through them. */
    private String withLocalUrls(String text, String server) {
        String local = QUEUE_URL.matcher(text).replaceAll(url -> {
            QueueKey queue = new QueueKey(Provider.AWS, url.group(2), url.group(1), url.group(3));
            return Matcher.quoteReplacement(sqs.url(queue, server));
        });
        return AWS_ENDPOINT.matcher(local).replaceAll(Matcher.quoteReplacement(server));
    }

    private static CheckFailedException unknownFunction(Set<String> accounts, String name, LogicalIds ids) {
        List<String> known = ids.all(Kind.FUNCTION);
        return CheckFailedException.inTemplate(
                "UnknownFunction",
                "No template in " + FailureTexts.accounts(accounts) + " has a function named " + name + "."
                        + (known.isEmpty() ? "" : " " + FailureTexts.suggestion(name, known)));
    }
}
