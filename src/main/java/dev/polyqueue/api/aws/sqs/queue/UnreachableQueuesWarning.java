package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.api.aws.AwsKeys;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.auth.SigningSecret;
import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueListing;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.security.keys.KeyRing;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.stereotype.Component;

/**
 * Warns of queues that clients may not find, because they were created with other settings. This happens when
 * ElasticMQ's configuration file is added to an existing server, or removed.
 */
@Component
class UnreachableQueuesWarning implements ApplicationListener<ApplicationReadyEvent> {

    private static final Logger log = LoggerFactory.getLogger("polyqueue");

    private final AwsSettings settings;
    private final QueueService queues;
    private final KeyRing<SigningSecret> keys;

    UnreachableQueuesWarning(
            AwsSettings settings, QueueService queues, @Qualifier(AwsKeys.BEAN) KeyRing<SigningSecret> keys) {
        this.settings = settings;
        this.queues = queues;
        this.keys = keys;
    }

    /** Ignores a database outage, because an exception here would stop a server that already serves requests. */
    @Override
    public void onApplicationEvent(ApplicationReadyEvent event) {
        try {
            warn();
        } catch (StoreUnavailableException e) {
            log.debug("Cannot search for unreachable queues", e);
        }
    }

    private void warn() {
        List<String> regions = queues.regions(Provider.AWS);
        List<String> others = regions.stream()
                .filter(region -> !region.equals(settings.region()))
                .toList();
        if (settings.oneRegion() && !others.isEmpty()) {
            log.warn(
                    "Clients cannot reach the SQS queues in {} because all requests use the region {}."
                            + " To reach them, set POLYQUEUE_AWS_REGION to their region or"
                            + " POLYQUEUE_AWS_ONE_REGION to false",
                    String.join(", ", others),
                    settings.region());
        } else if (!regions.isEmpty() && others.equals(regions)) {
            log.info( // not a warning: most clients sign for the right region
                    "All SQS queues are in {}, and only requests signed for a queue's region can find"
                            + " it. To let all clients use one region, set POLYQUEUE_AWS_REGION to that region and"
                            + " POLYQUEUE_AWS_ONE_REGION to true",
                    String.join(", ", regions));
        }
        if (!keys.areRequired() && !regions.isEmpty() && regions.stream().allMatch(this::isEmpty)) {
            log.warn(
                    "There are no SQS queues in the account {}, which clients use unless their access"
                            + " key ID is an account number. To have them use another account's queues, set"
                            + " POLYQUEUE_AWS_ACCOUNT",
                    settings.account());
        }
    }

    private boolean isEmpty(String region) {
        return queues.listNames(new QueueListing(Provider.AWS, settings.account(), region, "", null, 1))
                .isEmpty();
    }
}
