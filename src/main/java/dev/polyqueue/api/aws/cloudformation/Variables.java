package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.TemplateException.attempt;

import dev.polyqueue.api.aws.cloudformation.Resolver.Mode;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.TemplateResource;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import dev.polyqueue.provisioning.TemplateResource.Unresolved;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A function's environment variables. A missing value is no error, because a test may not need that variable. */
final class Variables {

    private final Map<String, String> resolved = new TreeMap<>();
    private final Map<String, Unresolved> unresolved = new TreeMap<>();
    private final Template template;
    private final Resolver resolver;

    Variables(Resource function, UnaryOperator<String> translate) {
        this.template = function.template();
        this.resolver = function.resolver(Mode.STAND_INS);
        Consumer<TemplateException> unreadable = failure -> putUnresolved(TemplateResource.UNNAMED, failure);
        attempt(() -> function.global("Environment"), unreadable).ifPresent(this::read);
        attempt(() -> function.property("Environment"), unreadable).ifPresent(this::read);
        resolved.replaceAll((_, text) -> translate.apply(text));
    }

    TemplateResource toResource(String id, String name, int timeoutSeconds) {
        return new TemplateResource(Kind.FUNCTION, template.stack(), id, name, resolved, unresolved, timeoutSeconds);
    }

    /** Reads an {@code Environment} property. Its variables replace those that were read before. */
    private void read(@Nullable Value environment) {
        List<String> names = namesIn(environment);
        List<String> affected = names.isEmpty() ? List.of(TemplateResource.UNNAMED) : names;
        attempt(() -> variablesIn(environment), failure -> affected.forEach(name -> putUnresolved(name, failure)))
                .ifPresent(variables -> variables.forEach(this::put));
    }

    private Map<String, Value> variablesIn(@Nullable Value written) {
        Value environment = resolver.evaluate(written);
        return environment == null ? Map.of() : template.members(resolver.evaluate(environment.at("Variables")));
    }

    /** Looks into both branches of a condition, because a handler must not get either's variables from the shell. */
    private List<String> namesIn(@Nullable Value written) {
        if (written == null) {
            return List.of();
        }
        template.spend(written.location(), 0);
        String function = Resolver.functionOf(written);
        if (function == null) {
            Value variables = written.at("Variables");
            return variables != null
                    ? namesIn(variables)
                    : List.copyOf(template.members(written).keySet());
        }
        return function.equals("Fn::If") && Resolver.argumentOf(written) instanceof Value.Items arguments
                ? arguments.values().stream()
                        .flatMap(branch -> namesIn(branch).stream())
                        .toList()
                : List.of();
    }

    private void put(String name, Value written) {
        resolved.remove(name);
        unresolved.remove(name);
        attempt(() -> text(written), failure -> putUnresolved(name, failure))
                .ifPresent(text -> resolved.put(name, text));
    }

    private @Nullable String text(Value written) {
        Value value = resolver.evaluate(written);
        return value == null ? null : resolver.text(value);
    }

    /** The reason is kept with the account, so it is charged for. */
    private void putUnresolved(String name, TemplateException failure) {
        String reason = failure.location() + ": " + failure.getMessage();
        template.spend(failure.location(), reason);
        resolved.remove(name);
        unresolved.put(name, new Unresolved(failure.key(), reason));
    }
}
