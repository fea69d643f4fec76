package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.Limits;
import dev.polyqueue.engine.concurrent.LogRateLimiter;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Explains a missing queue if the caller's account has one of that name in another region, which SQS's error cannot
 * say. This is not a warning, because a correct application may look for a queue before it creates it. A job does the
 * lookups, so that they can neither delay nor fail a request.
 */
@Component
class WrongRegionLog {

    static final int MAX_LOOKUPS_PER_SECOND = 10;
    static final int MAX_LINES_PER_MINUTE = 10;

    private static final Logger log = LoggerFactory.getLogger(WrongRegionLog.class);

    private final QueueService queues;
    private final AwsSettings settings;
    private final Set<QueueKey> missing = new LinkedHashSet<>();
    private final LogRateLimiter queueLimiter = LogRateLimiter.oncePerMinute();

    /** Its subjects are the numbers of the lines that the server may log in a minute. */
    private final LogRateLimiter serverLimiter = LogRateLimiter.oncePerMinute();

    WrongRegionLog(QueueService queues, AwsSettings settings) {
        this.queues = queues;
        this.settings = settings;
    }

    /** Notes that a caller, who may use its action, did not find a queue. Never reads the database. */
    void recordMissing(QueueKey key, AwsCaller caller) {
        if (key.account().equals(caller.account())
                && QueueNames.isValid(key.name(), QueueNames.kindOf(key.name()))
                && caller.rights().allowsQueue(key.name())
                && isSafeToLog(key.region())) {
            add(key);
        }
    }

    private synchronized void add(QueueKey key) {
        if (missing.size() < MAX_LOOKUPS_PER_SECOND) {
            missing.add(key);
        }
    }

    private synchronized List<QueueKey> takeMissing() {
        List<QueueKey> taken = List.copyOf(missing);
        missing.clear();
        return taken;
    }

    @Scheduled(initialDelay = 1, fixedDelay = 1, timeUnit = TimeUnit.SECONDS)
    void explainMissingQueues() {
        for (QueueKey key : takeMissing()) {
            queues.otherRegionOf(key).filter(WrongRegionLog::isSafeToLog).ifPresent(region -> explain(key, region));
        }
    }

    private void explain(QueueKey key, String otherRegion) {
        if (queueLimiter.tryAcquire(key)
                && IntStream.range(0, MAX_LINES_PER_MINUTE).anyMatch(serverLimiter::tryAcquire)) {
            log.info(
                    "A request in {} did not find the SQS queue {}, but account {} has one in {}. {}",
                    key.region(),
                    key.name(),
                    key.account(),
                    otherRegion,
                    remedies(key.region(), otherRegion));
        }
    }

    private String remedies(String requestedRegion, String queueRegion) {
        if (settings.oneRegion()) {
            return "To reach it, set POLYQUEUE_AWS_REGION to that region or POLYQUEUE_AWS_ONE_REGION to false";
        }
        return "Use that region in the client and its queue URL, or create the queue in " + requestedRegion
                + " (in a queue file, set its region). To let all clients use one region, set POLYQUEUE_AWS_REGION to "
                + queueRegion + " and POLYQUEUE_AWS_ONE_REGION to true";
    }

    /** Clients can make up any region. */
    private static boolean isSafeToLog(String region) {
        return region.length() <= Limits.MAX_REGION_CHARS && QueueNames.isVisibleAscii(region);
    }
}
