package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.TemplateException.invalid;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Value;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The outputs of an application's templates, which other stacks read by an export's name or by their own. */
final class Exports {

    private final Map<Template, Map<String, Resource>> outputs = new LinkedHashMap<>();
    private final Map<String, Resource> exported = new HashMap<>();
    private final Map<String, Arn> invented = new HashMap<>();
    private final Set<String> inventedNames = new HashSet<>();

    /** Resolves only the names. An export whose name needs a missing value cannot be imported. */
    void addAll(Template template, Findings findings) {
        Map<String, Resource> byId = new HashMap<>();
        outputs.put(template, byId);
        template.members(template.at("Outputs")).forEach((id, body) -> {
            Value name = body.at("Export", "Name");
            Resource output = new Resource(template, id, "Output", body.location(), body);
            byId.put(id, output);
            if (name != null && output.mayExist()) {
                findings.reportUnlessMissing(() -> output.exact().text(name), _ -> {})
                        .ifPresent(text -> add(text, output, findings));
            }
        });
    }

    private void add(String name, Resource output, Findings findings) {
        Resource first = exported.putIfAbsent(name, output);
        if (first != null && first.mustExist() && output.mustExist()) {
            findings.error(output.location(), name + " is already exported at " + first.location());
        }
    }

    Import export(String name) {
        Resource output = exported.get(name);
        return new Import(name, output, output == null);
    }

    /**
     * Only the CDK says where a stack is deployed, so the account and region merely choose among stacks with the same
     * name. A template that asks for its own name in another account or region means another copy of itself.
     */
    Import output(Template importer, String stack, Deployment where, String id) {
        Template owner = outputs.keySet().stream()
                .filter(each -> each.isNamed(stack))
                .filter(each -> !each.equals(importer) || each.deployment().equals(where))
                .max(Comparator.comparing((Template each) -> each.deployment().equals(where)))
                .orElse(null);
        Resource output =
                owner == null ? null : outputs.getOrDefault(owner, Map.of()).get(id);
        return new Import(stack + "." + id, output, owner == null);
    }

    boolean hasStandIn(String key) {
        return invented.containsKey(key);
    }

    /** Exports a stand-in for the queue or topic of a stack that was not given. */
    void invent(String key, Arn arn) {
        invented.put(key, arn);
        inventedNames.add(arn.resource());
    }

    /** Whether a queue or topic is such a stand-in. */
    boolean isInvented(String physicalName) {
        return inventedNames.contains(physicalName);
    }

    /** Resolves an output in its own template; null if there is neither an output nor a stand-in. */
    @Nullable
    String valueOf(Import wanted, Resolver.Mode mode, Location importedAt) {
        Resource output = wanted.output();
        if (output == null) {
            return Objects.toString(invented.get(wanted.key()), null);
        }
        Template owner = output.template();
        String what = "the imported value " + wanted.key();
        return owner.once(List.of(what, mode), what, importedAt, () -> {
            Value value = output.at("Value");
            if (value == null || !output.exists()) {
                throw invalid(output.location(), what + " has no value");
            }
            return owner.resolver(mode).text(value);
        });
    }
}
