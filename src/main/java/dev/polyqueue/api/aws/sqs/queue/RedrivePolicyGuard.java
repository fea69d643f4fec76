package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.api.aws.AwsPrincipal;
import dev.polyqueue.api.aws.OwnerResolver;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.engine.concurrent.LogRateLimiter;
import dev.polyqueue.engine.message.deadletter.DeadLetterGuard;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Stops a redrive policy while the key that set it may not send to the dead-letter queue. Removing the key does not
 * stop it, because rotating a key must not make poison messages return forever, but neither does it lift a Deny.
 */
@Component
class RedrivePolicyGuard implements DeadLetterGuard {

    private static final Logger log = LoggerFactory.getLogger(RedrivePolicyGuard.class);

    private final OwnerResolver owners;
    private final LogRateLimiter logLimiter = LogRateLimiter.oncePerMinute();

    RedrivePolicyGuard(OwnerResolver owners) {
        this.owners = owners;
    }

    @Override
    public boolean allows(Queue source, Queue target) {
        Optional<AwsPrincipal> owner = source.key().provider() == Provider.AWS
                ? owners.findEvenIfRemoved(source.definition().attributes(), source.key())
                : Optional.empty();
        try {
            owner.ifPresent(found -> SqsAccessControl.checkStillSends(found, target));
            return true;
        } catch (AwsException denied) {
            if (logLimiter.tryAcquire()) {
                log.warn(
                        "The queue {} is redelivering messages instead of dead-lettering them until the"
                                + " key that set its RedrivePolicy regains permission or another key sets the"
                                + " policy: {}",
                        source.key().name(),
                        denied.getMessage());
            }
            return false;
        }
    }
}
