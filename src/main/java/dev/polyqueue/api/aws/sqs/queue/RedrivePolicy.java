package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.protocol.Json;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import tools.jackson.core.JacksonException;

/** A queue's dead-letter queue, and the receive count after which a message moves there (contract section 3.4). */
public record RedrivePolicy(QueueArn target, int maxReceiveCount) {

    private static final String TARGET = "deadLetterTargetArn";
    private static final String COUNT = "maxReceiveCount";

    /** The largest {@code maxReceiveCount}. */
    public static final int MAX_RECEIVES = 1000;

    static RedrivePolicy of(QueueKey source, Redrive redrive) {
        return new RedrivePolicy(
                QueueArn.of(source.sibling(Objects.requireNonNull(redrive.deadLetterQueue()))),
                redrive.maxReceiveCount());
    }

    /** @throws AwsException if the text is not a valid policy */
    public static RedrivePolicy parse(String text) {
        Map<?, ?> members = members(text, SqsError.REDRIVE_POLICY_NOT_JSON);
        if (!Set.of(TARGET, COUNT).containsAll(members.keySet())) {
            throw SqsError.REDRIVE_POLICY.exception(
                    text, "Only following attributes are supported: [maxReceiveCount, deadLetterTargetArn].");
        }
        String count = required(text, members, COUNT);
        QueueArn target = QueueArn.parse(required(text, members, TARGET))
                .orElseThrow(() -> SqsError.REDRIVE_POLICY.exception(text, "Invalid value for deadLetterTargetArn."));
        try {
            int number = Integer.parseInt(count);
            if (number >= 1 && number <= MAX_RECEIVES) {
                return new RedrivePolicy(target, number);
            }
        } catch (NumberFormatException _) {
            // rejected below
        }
        throw SqsError.REDRIVE_POLICY.exception(
                text,
                "Invalid value for maxReceiveCount: " + count + ", valid values are from 1 to 1000 both inclusive.");
    }

    private static String required(String text, Map<?, ?> members, String name) {
        Object value = members.get(name);
        if (value == null) {
            throw SqsError.REDRIVE_POLICY.exception(
                    text, "Redrive policy does not contain mandatory attribute: " + name + ".");
        }
        return value.toString();
    }

    static Map<?, ?> members(String text, SqsError notAnObject) {
        try {
            if (Json.read(text) instanceof Map<?, ?> members) {
                return members;
            }
        } catch (JacksonException _) {
            // rejected below
        }
        throw notAnObject.exception();
    }

    /** The form in which the policy is stored and returned: the count is a number even if it was sent as a string. */
    String text() {
        return "{\"" + TARGET + "\":\"" + target + "\",\"" + COUNT + "\":" + maxReceiveCount + "}";
    }

    Redrive redrive() {
        return new Redrive(target.name(), maxReceiveCount);
    }

    /**
     * Returns the JSON of a policy with this dead-letter queue, without checking it.
     *
     * @param maxReceiveCount as the user wrote it
     */
    public static String unchecked(QueueKey target, String maxReceiveCount) {
        return Json.write(Map.of(TARGET, QueueArn.of(target).toString(), COUNT, maxReceiveCount));
    }

    /**
     * Checks that a queue may use the dead-letter queue that a request names, if it names one (contract sections 3.4,
     * 3.5).
     *
     * @param sent the attributes in the request
     * @param targets finds a queue by its key
     */
    public static void check(
            Map<String, String> sent,
            QueueKey source,
            QueueKind kind,
            Function<QueueKey, Optional<DeadLetterCandidate>> targets) {
        String text = sent.getOrDefault(QueueAttribute.REDRIVE_POLICY.wireName(), "");
        if (text.isEmpty()) {
            return;
        }
        QueueArn target = parse(text).target;
        if (!target.service().equals("sqs")) {
            throw SqsError.REDRIVE_POLICY.exception(
                    text, "Only SQS queues are valid resources for deadLetterTargetArn.");
        }
        if (!target.account().equals(source.account())) {
            throw SqsError.REDRIVE_POLICY.exception(text, "Dead-letter target owner should be same as the source.");
        }
        if (!target.region().equals(source.region())) {
            throw SqsError.REDRIVE_POLICY.exception(text, "Dead-letter target must be in same region as the source.");
        }
        DeadLetterCandidate queue = Optional.of(source.sibling(target.name()))
                .filter(QueueNames::canExist)
                .flatMap(targets)
                .orElseThrow(() -> SqsError.REDRIVE_POLICY.exception(text, "Dead letter target does not exist."));
        if (queue.kind() != kind) {
            throw SqsError.REDRIVE_POLICY.exception(
                    text, "Dead-letter queue must be same type of queue as the source..");
        }
        String allowed = queue.attributes().get(QueueAttribute.REDRIVE_ALLOW_POLICY.wireName());
        if (allowed != null && !RedriveAllowPolicy.parse(allowed).allows(QueueArn.of(source))) {
            throw SqsError.REDRIVE_POLICY.exception(
                    text, "The dead-letter queue's redrive allow policy does not allow this.");
        }
    }
}
