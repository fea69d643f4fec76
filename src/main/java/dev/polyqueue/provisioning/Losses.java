package dev.polyqueue.provisioning;

import static dev.polyqueue.engine.message.search.AgeCountService.MAX_COUNTED;

import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.archive.ArchivePolicy;
import dev.polyqueue.engine.message.archive.ArchiveService;
import dev.polyqueue.engine.message.archive.ArchiveUsage;
import dev.polyqueue.engine.message.search.AgeCount;
import dev.polyqueue.engine.message.search.AgeCountService;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.WaitingPushes;
import dev.polyqueue.provisioning.ApiSection.EngineServices;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.commons.lang3.math.NumberUtils;
import org.jspecify.annotations.Nullable;

/** Says how a change can lose messages. */
public final class Losses {

    /** The key of the endpoints that a template's subscription could not reach on AWS. */
    public static final String UNREACHABLE = "unreachable endpoints";

    private static final String FILTERED = "messages that do not match the filter are dropped";

    private Losses() {}

    /** Empty if the key's new value loses nothing, or if that depends on the object's messages. */
    static Optional<String> of(DeclarationId object, Difference change) {
        boolean isRemoved = Difference.NONE.equals(change.to());
        boolean isTopic = object.isOf(DeclarationId.SNS_TOPIC) || object.isOf(DeclarationId.MNS_TOPIC);
        String loss = switch (change.key()) {
            case "FilterPolicy", "FilterCriteria", "FilterTag", "filter" -> isRemoved ? null : FILTERED;
            case "FilterPolicyScope" -> FILTERED;
            case "isEnabled" -> "false".equals(change.to()) ? "a disabled consumer group gets no new messages" : null;
            case "ArchivePolicy" ->
                Difference.NONE.equals(change.from()) ? null : "archived messages beyond the new retention expire";
            case "RedrivePolicy", "DlqPolicy" ->
                isRemoved && object.isSubscription() ? "messages that cannot be delivered are dropped" : null;
            case "MaximumMessageSize" ->
                !isTopic && isLower(change) ? "larger messages from a topic cannot be delivered" : null;
            case "Policy" -> isTopic ? null : "messages from a topic that the policy does not admit are not delivered";
            case UNREACHABLE -> isRemoved ? null : "an endpoint that AWS could not reach gets no messages";
            default -> null;
        };
        return Optional.ofNullable(loss);
    }

    /** Whether a value says how long a queue or its archive keeps messages. */
    static boolean isPeriod(Difference difference) {
        return List.of("MessageRetentionPeriod", ArchivePeriod.KEY).contains(difference.key());
    }

    private static boolean isLower(Difference change) {
        return NumberUtils.toLong(change.to(), Long.MAX_VALUE) < NumberUtils.toLong(change.from(), Long.MAX_VALUE);
    }

    /** The loss from a new retention period; null if it is no shorter. */
    public static @Nullable String ofRetention(Queue present, QueueDefinition declared, EngineServices engine) {
        if (!shortens(present, declared)) {
            return null;
        }
        Duration period = declared.settings().retention();
        long now = now(present, engine);
        AgeCount stored =
                ages(engine).inQueue(present, present.allConsumerGroups(), now, now - period.toMillis(), MAX_COUNTED);
        return "messages older than %d seconds expire. The queue has %s%s"
                .formatted(period.toSeconds(), messages(count(present, engine)), atOnce(stored));
    }

    /**
     * The loss from a new archive period; null if there is none. An archive that is turned off keeps its messages.
     *
     * @param declared the definition that the queue would get if it were new
     */
    public static @Nullable String ofArchive(Queue present, QueueDefinition declared, EngineServices engine) {
        Duration period = engine.beans().getBean(ArchivePolicy.class).periodOf(declared);
        long affected = keptLongerThan(period, present, engine.beans().getBean(ArchiveService.class));
        if (affected == 0) {
            return null;
        }
        AgeCount stored = ages(engine).inArchives(present, now(present, engine) - period.toMillis(), MAX_COUNTED);
        return "archived messages older than %d seconds are deleted. The archive has %s%s"
                .formatted(period.toSeconds(), messages(affected), atOnce(stored));
    }

    private static String atOnce(AgeCount stored) {
        return stored.older() == 0
                ? ""
                : ", of which %s%d would go at once".formatted(stored.isComplete() ? "" : "at least ", stored.older());
    }

    private static AgeCountService ages(EngineServices engine) {
        return engine.beans().getBean(AgeCountService.class);
    }

    private static long now(Queue queue, EngineServices engine) {
        return engine.beans().getBean(ClockRegistry.class).now(queue.account());
    }

    /** How many archived messages a new period would delete earlier than the present one. */
    public static long keptLongerThan(Duration period, Queue present, ArchiveService archives) {
        if (period.isZero()) {
            return 0;
        }
        return archives.completeUsage(List.of(present)).values().stream()
                .filter(usage -> usage.period() > period.toMillis())
                .mapToLong(ArchiveUsage::messages)
                .sum();
    }

    static boolean shortens(Queue present, QueueDefinition declared) {
        return declared.settings().retention().compareTo(present.settings().retention()) < 0;
    }

    static long count(Queue queue, EngineServices engine) {
        MessageCounts counts = engine.beans().getBean(MessageService.class).counts(queue, queue.primary());
        return counts.visible() + counts.inFlight() + counts.delayed();
    }

    /** @param pending the number of the subscription's pending pushes */
    static String ofSubscription(int pending) {
        String more = pending == WaitingPushes.MAX_COUNTED ? " or more" : "";
        return "its endpoint gets no new messages"
                + (pending == 0 ? "" : ", and loses " + messages(pending) + more + " not yet delivered");
    }

    private static String messages(long count) {
        return count + (count == 1 ? " message" : " messages");
    }
}
