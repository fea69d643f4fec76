package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.Findings.attempt;

import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.TemplateResource;
import dev.polyqueue.provisioning.TemplateResource.Unresolved;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A function's environment variables. A missing value is no error, because a test may not need that variable. */
final class Variables {

    final Map<String, String> resolved = new TreeMap<>();
    final Map<String, Unresolved> unresolved = new TreeMap<>();

    private final Template template;
    private final Resolver resolver;

    Variables(Template template) {
        this.template = template;
        this.resolver = template.withStandIns;
    }

    /** Reads an {@code Environment} property. Its variables replace those that were read before. */
    void read(Supplier<@Nullable Value> environment) {
        List<String> names = new ArrayList<>();
        attempt(() -> {
                    Value written = environment.get();
                    collectNames(written, names);
                    Stream.ofNullable(resolver.evaluate(written))
                            .forEach(each -> template.members(resolver.evaluate(each.at("Variables")))
                                    .forEach(this::put));
                })
                .ifPresent(failure -> (names.isEmpty() ? List.of(TemplateResource.UNNAMED) : names)
                        .forEach(name -> putUnresolved(name, failure)));
    }

    /** Looks into both branches of a condition, because a handler must not get either's variables from the shell. */
    private void collectNames(@Nullable Value written, List<String> names) {
        if (written == null) {
            return;
        }
        template.spend(written.location(), 0);
        String function = Resolver.functionOf(written);
        if (function == null && written.at("Variables") != null) {
            collectNames(written.at("Variables"), names);
        } else if (function == null) {
            names.addAll(template.members(written).keySet());
        } else if (function.equals("Fn::If") && Resolver.argumentOf(written) instanceof Value.Items arguments) {
            arguments.values().forEach(branch -> collectNames(branch, names));
        }
    }

    private void put(String name, Value written) {
        resolved.remove(name);
        unresolved.remove(name);
        attempt(() -> Stream.ofNullable(resolver.evaluate(written))
                        .map(resolver::text)
                        .forEach(text -> resolved.put(name, template.application.translation.ofAddresses(text))))
                .ifPresent(failure -> putUnresolved(name, failure));
    }

    /** The reason is kept with the account, so it is charged for. */
    private void putUnresolved(String name, TemplateException failure) {
        String reason = failure.location + ": " + failure.getMessage();
        template.spend(failure.location, reason);
        resolved.remove(name);
        unresolved.put(name, new Unresolved(failure.key, reason));
    }
}
