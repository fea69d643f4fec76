package dev.polyqueue.api.aws.lambda.management;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.lambda.FunctionArn;
import dev.polyqueue.api.aws.lambda.MappingArn;
import dev.polyqueue.api.aws.sqs.queue.SqsAccessControl;
import dev.polyqueue.engine.function.EventSourceMapping;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.queue.QueueKey;
import org.springframework.stereotype.Component;

/**
 * Authorizes Lambda requests by the rights of the caller's key, whose queue patterns name functions too. Methods refuse
 * by throwing an {@link AwsException}, and allow everything if there is no verified signer.
 */
@Component
public class LambdaAccessControl {

    private final SqsAccessControl queues;

    LambdaAccessControl(SqsAccessControl queues) {
        this.queues = queues;
    }

    /** Checks that the caller may use an action at all. */
    public void checkAction(AwsCaller caller, String action) {
        if (!caller.rights().allowsAction(action)) {
            throw notAllowed(caller, action, "*");
        }
    }

    void checkFunction(AwsCaller caller, FunctionArn function) {
        if (!maySee(caller, function.key())) {
            throw notAllowed(caller, caller.action(), function.toString());
        }
    }

    /** A mapping receives and deletes on the caller's behalf, so creating or changing one needs these rights. */
    void checkSource(AwsCaller caller, QueueKey queue) {
        queues.checkConsume(caller, queue);
    }

    void checkMapping(AwsCaller caller, EventSourceMapping mapping) {
        if (!maySee(caller, mapping)) {
            throw notAllowed(caller, caller.action(), MappingArn.of(mapping).toString());
        }
    }

    boolean maySee(AwsCaller caller, EventSourceMapping mapping) {
        return caller.rights().allowsQueue(mapping.queue().name()) && maySee(caller, mapping.function());
    }

    boolean maySee(AwsCaller caller, FunctionKey function) {
        return caller.rights().allowsQueue(function.name());
    }

    private static AwsException notAllowed(AwsCaller caller, String action, String resource) {
        String name = "lambda:" + action;
        return AwsError.NOT_AUTHORIZED.exception(
                caller.arn(), name, resource, "because no identity-based policy allows the " + name + " action");
    }
}
