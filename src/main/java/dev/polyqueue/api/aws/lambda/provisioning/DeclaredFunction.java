package dev.polyqueue.api.aws.lambda.provisioning;

import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.engine.function.FunctionDefinition;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.function.FunctionService;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.provisioning.ApiSection.Declared;
import dev.polyqueue.provisioning.Reconciler;
import dev.polyqueue.provisioning.Reconciler.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A function that a queue file declares.
 *
 * @param definition replaces the stored one as a whole. No API changes a function, so there is nothing to preserve, and
 *     an endpoint that was removed from the file must give way to the setting
 */
record DeclaredFunction(
        Location location, FunctionKey key, FunctionDefinition definition, List<DeclaredTrigger> triggers)
        implements Declared {

    @Override
    public String title() {
        return "Lambda function " + key.name();
    }

    /** Applies the function, but not its triggers. */
    void apply(FunctionService functions, Reconciler reconciler) {
        reconciler.reconcile(
                this,
                () -> functions.findFunction(key),
                () -> functions.createFunction(key, definition),
                present -> new Change<>(
                        differences(present.definition()), () -> functions.changeFunction(key, definition)),
                AwsError.SERVICE_UNAVAILABLE::exception);
    }

    private List<String> differences(FunctionDefinition present) {
        List<String> keys = new ArrayList<>();
        if (!Objects.equals(present.endpoint(), definition.endpoint())) {
            keys.add(FunctionReader.ENDPOINT);
        }
        if (!Objects.equals(present.concurrency(), definition.concurrency())) {
            keys.add(FunctionReader.CONCURRENCY);
        }
        if (!Objects.equals(present.timeout(), definition.timeout())) {
            keys.add(FunctionReader.TIMEOUT);
        }
        if (present.allowEmptyAnswer() != definition.allowEmptyAnswer()) {
            keys.add(FunctionReader.ALLOW_EMPTY_ANSWER);
        }
        return keys;
    }
}
