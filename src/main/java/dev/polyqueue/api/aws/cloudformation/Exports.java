package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.Findings.attempt;
import static dev.polyqueue.api.aws.cloudformation.TemplateException.invalid;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.api.aws.cloudformation.TemplateException.Reason;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The outputs that an application's templates export, by the names under which they are imported. */
final class Exports {

    /** @param output has a condition and a body, like a resource */
    private record Export(Template template, Resource output) {}

    private final Map<String, Export> exported = new HashMap<>();
    private final Map<String, Arn> invented = new HashMap<>();
    private final Set<String> inventedNames = new HashSet<>();

    /** Resolves only the names. An export whose name needs a missing value cannot be imported. */
    void addAll(Template template, Findings findings) {
        template.members(template.at("Outputs")).forEach((id, body) -> {
            Value name = body.at("Export", "Name");
            Resource output = new Resource(id, "Output", body.location(), body);
            if (name != null && template.mayExist(output)) {
                attempt(() -> add(template.exact.text(name), new Export(template, output), findings))
                        .filter(failure -> failure.reason == Reason.INVALID)
                        .ifPresent(failure -> findings.error(failure.location, failure.getMessage()));
            }
        });
    }

    private void add(String name, Export export, Findings findings) {
        Export first = exported.putIfAbsent(name, export);
        if (first != null && first.template.mustExist(first.output) && export.template.mustExist(export.output)) {
            findings.error(export.output.location(), name + " is already exported at " + first.output.location());
        }
    }

    boolean has(String name) {
        return exported.containsKey(name) || invented.containsKey(name);
    }

    /** Exports a stand-in for the queue or topic of a stack that was not given. */
    void invent(String name, Arn arn) {
        invented.put(name, arn);
        inventedNames.add(arn.resource());
    }

    /** Whether a queue or topic is such a stand-in. */
    boolean isInvented(String physicalName) {
        return inventedNames.contains(physicalName);
    }

    /** Resolves an export in its own template; null if there is none. */
    @Nullable
    String valueOf(String name, Resolver.Mode mode, Location importedAt) {
        Export export = exported.get(name);
        if (export == null) {
            return Objects.toString(invented.get(name), null);
        }
        Template owner = export.template;
        String what = "the export " + name;
        return (String) owner.once(List.of(what, mode), what, importedAt, () -> {
            Value value = export.output.body().at("Value");
            if (value == null || !owner.exists(export.output)) {
                throw invalid(export.output.location(), what + " has no value");
            }
            return new Resolver(owner, mode).text(value);
        });
    }
}
