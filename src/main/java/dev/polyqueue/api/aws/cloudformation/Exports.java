package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.TemplateException.invalid;

import dev.polyqueue.api.aws.Arn;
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

    private final Map<String, Resource> exported = new HashMap<>();
    private final Map<String, Arn> invented = new HashMap<>();
    private final Set<String> inventedNames = new HashSet<>();

    /** Resolves only the names. An export whose name needs a missing value cannot be imported. */
    void addAll(Template template, Findings findings) {
        template.members(template.at("Outputs")).forEach((id, body) -> {
            Value name = body.at("Export", "Name");
            Resource output = new Resource(template, id, "Output", body.location(), body);
            if (name != null && output.mayExist()) {
                findings.reportUnlessMissing(() -> output.exact().text(name), missing -> {})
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
        Resource output = exported.get(name);
        if (output == null) {
            return Objects.toString(invented.get(name), null);
        }
        Template owner = output.template();
        String what = "the export " + name;
        return owner.once(List.of(what, mode), what, importedAt, () -> {
            Value value = output.at("Value");
            if (value == null || !output.exists()) {
                throw invalid(output.location(), what + " has no value");
            }
            return owner.resolver(mode).text(value);
        });
    }
}
