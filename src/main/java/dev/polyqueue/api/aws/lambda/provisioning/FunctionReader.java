package dev.polyqueue.api.aws.lambda.provisioning;

import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.Placement;
import dev.polyqueue.api.aws.lambda.EndpointResolver;
import dev.polyqueue.api.aws.lambda.FunctionArn;
import dev.polyqueue.api.aws.lambda.LambdaSettings;
import dev.polyqueue.engine.function.FunctionDefinition;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.platform.push.HttpAddress;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.AccountMapping;
import dev.polyqueue.provisioning.DeclaredEndpoint;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the declarations of functions. Mistakes are added to the problems. */
record FunctionReader(AwsSettings aws, LambdaSettings settings, AccountMapping accounts, Problems problems) {

    static final String ENDPOINT = "endpoint";
    static final String CONCURRENCY = "concurrency";
    static final String TIMEOUT = "Timeout";
    static final String ALLOW_EMPTY_ANSWER = "allowEmptyAnswer";

    static final String NAME = "name";
    static final String TRIGGERS = "triggers";
    private static final List<String> KEYS = List.of(
            NAME, Placement.ACCOUNT, Placement.REGION, ENDPOINT, CONCURRENCY, TIMEOUT, ALLOW_EMPTY_ANSWER, TRIGGERS);

    /** Returns null if the declaration has no valid name, or if its account is skipped. */
    @Nullable
    DeclaredFunction read(Value value) {
        Section section = new Section(value, "a Lambda function", KEYS, problems);
        Placement placement = Placement.read(section, aws, accounts);
        String name = name(section);
        FunctionKey key = new FunctionKey(placement.account(), placement.region(), name == null ? "" : name);
        Scalars scalars = new Scalars(section, problems);
        Integer timeout = scalars.number(TIMEOUT, 1, Math.toIntExact(EndpointResolver.MAX_TIMEOUT.toSeconds()));
        FunctionDefinition definition = new FunctionDefinition(
                endpoint(section),
                scalars.number(CONCURRENCY, 1, EndpointResolver.MAX_CONCURRENCY),
                timeout == null ? null : Duration.ofSeconds(timeout),
                Boolean.TRUE.equals(scalars.flag(ALLOW_EMPTY_ANSWER)));
        List<DeclaredTrigger> triggers = triggers(section, key);
        if (name != null && section.value(ENDPOINT) == null && settings.endpoint() == null) {
            problems.add(
                    section.location(),
                    "the function " + name + " has no endpoint; add an endpoint key, or set POLYQUEUE_LAMBDA_ENDPOINT");
        }
        return name != null && placement.wanted()
                ? new DeclaredFunction(section.location(), key, definition, triggers)
                : null;
    }

    private @Nullable String name(Section section) {
        String name = section.requiredText(NAME);
        if (name == null || FunctionArn.isName(name)) {
            return name;
        }
        problems.add(
                section.location(NAME),
                "the name \"" + name + "\" must consist of at most 64 letters, digits, hyphens and underscores");
        return null;
    }

    private @Nullable String endpoint(Section section) {
        String endpoint = section.text(ENDPOINT);
        if ("".equals(endpoint)) {
            return null; // it waits for a test's handler, unless there is a default endpoint
        }
        if (endpoint != null && !EndpointResolver.isValid(endpoint)) {
            problems.add(
                    section.location(ENDPOINT),
                    ENDPOINT + " must " + EndpointResolver.RULE + ", not \"" + HttpAddress.withoutPassword(endpoint)
                            + "\"");
        }
        DeclaredEndpoint.refuseIfMasked(endpoint, section.location(ENDPOINT), problems);
        return endpoint;
    }

    private List<DeclaredTrigger> triggers(Section section, FunctionKey function) {
        Map<String, DeclaredTrigger> byQueue = new LinkedHashMap<>();
        for (Value value : section.items(TRIGGERS)) {
            DeclaredTrigger trigger = TriggerReader.read(value, function, problems);
            if (trigger != null) {
                problems.addUnique(
                        byQueue, trigger.queue().name(), trigger, "a trigger from this queue to this function");
            }
        }
        return List.copyOf(byQueue.values());
    }
}
