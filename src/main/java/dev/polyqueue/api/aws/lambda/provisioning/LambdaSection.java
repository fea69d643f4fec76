package dev.polyqueue.api.aws.lambda.provisioning;

import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.lambda.LambdaSettings;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.function.FunctionRegistry;
import dev.polyqueue.engine.function.FunctionService;
import dev.polyqueue.engine.function.Functions;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.AccountMapping;
import dev.polyqueue.provisioning.ApiSection;
import dev.polyqueue.provisioning.ApiSettings;
import dev.polyqueue.provisioning.DeclarationId;
import dev.polyqueue.provisioning.FileCheck;
import dev.polyqueue.provisioning.FileEntry;
import dev.polyqueue.provisioning.Reconciler;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the section {@code lambda}: functions with their endpoints and triggers. Accounts and regions default to those
 * in {@code polyqueue.aws.*}.
 */
public final class LambdaSection implements ApiSection {

    private static final String KEY = "lambda";
    private static final String FUNCTIONS = "functions";

    @Override
    public String key() {
        return KEY;
    }

    @Override
    public FileEntry write(@Nullable String account, EngineServices engine) {
        AwsSettings settings = engine.beans().getBean(AwsSettings.class);
        String owner = Objects.requireNonNullElse(account, settings.account());
        Functions functions = engine.beans().getBean(FunctionRegistry.class).current();
        return new FileEntry()
                .putEntries(FUNCTIONS, new FunctionWriter(settings, functions, engine.queues()).write(owner));
    }

    @Override
    public Declarations read(List<Value> parts, ApiSettings apis, AccountMapping accounts, Problems problems) {
        FunctionReader reader = new FunctionReader(
                apis.get(AwsSettings.PREFIX, AwsSettings.class),
                apis.get(LambdaSettings.PREFIX, LambdaSettings.class),
                accounts,
                problems);
        Map<FunctionKey, DeclaredFunction> functions = new LinkedHashMap<>();
        for (Value part : parts) {
            for (Value value : new Section(part, KEY, List.of(FUNCTIONS), problems).items(FUNCTIONS)) {
                DeclaredFunction function = reader.read(value);
                if (function != null) {
                    String what = "the function " + function.key().name() + " in this account and region";
                    problems.addUnique(functions, function.key(), function, what);
                }
            }
        }
        return new LambdaDeclarations(functions);
    }

    @Override
    public void removeDropped(EngineServices engine, Reconciler reconciler) {
        DeclaredTrigger.removeDropped(LambdaDeclarations.service(engine), reconciler);
    }

    @Override
    public Function<DeclarationId, Optional<String>> titleFinder(EngineServices engine) {
        return id -> id.isOf(DeclarationId.FUNCTION)
                ? DeclaredFunction.titleIfExists(LambdaDeclarations.service(engine), id)
                : DeclaredTrigger.titleIfExists(LambdaDeclarations.service(engine), id);
    }

    private record LambdaDeclarations(Map<FunctionKey, DeclaredFunction> functions) implements Declarations {

        @Override
        public Stream<Declared> objects() {
            return functions.values().stream()
                    .flatMap(function -> Stream.concat(Stream.of(function), function.triggers().stream()));
        }

        @Override
        public void check(FileCheck check) {
            for (DeclaredFunction function : functions.values()) {
                function.triggers().forEach(trigger -> trigger.check(function.definition(), check));
            }
        }

        @Override
        public boolean declares(FunctionKey function) {
            return functions.containsKey(function);
        }

        @Override
        public void apply(EngineServices engine, Reconciler reconciler, Problems problems) {
            FunctionService service = service(engine);
            service.asOneChange(() -> apply(service, reconciler, problems));
        }

        private void apply(FunctionService service, Reconciler reconciler, Problems problems) {
            for (DeclaredFunction function : functions.values()) {
                function.apply(service, reconciler); // first, or a trigger would invoke the default endpoint
                for (DeclaredTrigger trigger : function.triggers()) {
                    problems.check(trigger.location(), AwsException.class, () -> trigger.apply(service, reconciler));
                }
            }
        }

        private static FunctionService service(EngineServices engine) {
            return engine.beans().getBean(FunctionService.class);
        }
    }
}
