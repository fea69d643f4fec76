package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.api.aws.sqs.queue.SqsQueueService;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.function.FunctionRegistry;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.provisioning.TemplateResource;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Finds the functions that a test names, and their environments. Finding one blocks on the database. */
@Component
@ConditionalOnTestTools
final class FunctionFinder {

    private static final Pattern QUEUE_URL =
            Pattern.compile("https://sqs\\.([\\w-]+)\\.amazonaws\\.com(?:\\.cn)?/([0-9]{12})/([\\w.-]+)");

    /** The endpoints of SQS and SNS, including the legacy, FIPS and dual-stack ones. */
    private static final Pattern AWS_ENDPOINT = Pattern.compile(
            "https?://((sqs|sns)(-fips)?\\.[\\w-]+|([\\w-]+\\.)?queue)\\.(amazonaws\\.com(\\.cn)?|api\\.aws)");

    private final SourceFinder sources;
    private final FunctionRegistry registry;
    private final SqsQueueService sqs;

    FunctionFinder(SourceFinder sources, FunctionRegistry registry, SqsQueueService sqs) {
        this.sources = sources;
        this.registry = registry;
        this.sqs = sqs;
    }

    /**
     * Finds a declared function by its logical ID, or by its name unless a queue has the same.
     *
     * @return null if the name should be taken for a queue's
     * @throws CheckFailedException if nothing triggers the function, or the name is a misspelled logical ID
     */
    @Nullable
    FunctionKey findDeclared(Set<String> accounts, String name, @Nullable String region) {
        LogicalIds ids = sources.logicalIds(accounts);
        boolean isLogicalId = ids.find(name, Kind.FUNCTION).isPresent();
        SourceFilter asQueue = SourceFilter.ofQueue(name, null, region);
        if (!isLogicalId && !sources.find(accounts, asQueue).isEmpty()) {
            return null;
        }
        String functionName = ids.nameOf(name, Kind.FUNCTION);
        FunctionKey function = registry.current().byKey().keySet().stream()
                .filter(key -> accounts.contains(key.account()) && key.name().equals(functionName))
                .filter(key -> region == null || key.region().equals(region))
                .min(Comparator.comparing(FunctionKey::region))
                .orElse(null);
        if (function != null) {
            return function;
        }
        if (isLogicalId) {
            throw CheckFailedException.conflict(
                    "NoTrigger", "The template connects no queue or topic to the function " + name + ".", accounts);
        }
        if (FailureTexts.closest(name, ids.all(Kind.FUNCTION)).isPresent()) {
            throw unknownFunction(accounts, name, ids);
        }
        return null;
    }

    /** Finds a template's function by its logical ID or name, or fails with {@link CheckFailedException}. */
    TemplateResource requireInTemplate(Set<String> accounts, String name) {
        LogicalIds ids = sources.logicalIds(accounts);
        return ids.find(name, Kind.FUNCTION)
                .or(() -> ids.of(Kind.FUNCTION)
                        .filter(each -> each.name().equals(name))
                        .findFirst())
                .orElseThrow(() -> unknownFunction(accounts, name, ids));
    }

    /**
     * Returns the function's resolved variables, with URLs that point to the given server.
     *
     * @throws CheckFailedException if not even the variables' names are known
     */
    Map<String, String> variables(Set<String> accounts, TemplateResource function, String server) {
        String failure = function.unresolved().get(TemplateResource.ALL_VARIABLES);
        if (failure != null) {
            throw CheckFailedException.conflict("UnresolvedEnvironment", failure + ".", accounts);
        }
        Map<String, String> variables = new TreeMap<>(function.environment());
        variables.replaceAll((key, value) -> withLocalUrls(value, server));
        return variables;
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
        return CheckFailedException.conflict(
                "UnknownFunction",
                "No template in " + FailureTexts.accounts(accounts) + " has a function named " + name + "."
                        + (known.isEmpty() ? "" : " " + FailureTexts.suggestion(name, known)),
                accounts);
    }
}
