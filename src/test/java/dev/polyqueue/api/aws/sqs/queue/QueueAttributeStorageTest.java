package dev.polyqueue.api.aws.sqs.queue;

import static dev.polyqueue.api.aws.sqs.queue.QueueAttribute.DEDUPLICATION_SCOPE;
import static dev.polyqueue.api.aws.sqs.queue.QueueAttribute.FIFO_THROUGHPUT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.aws.OwnerResolver;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No attribute may be accepted and then lost. */
class QueueAttributeStorageTest {

    private static final QueueKey KEY = new QueueKey(Provider.AWS, "123456789012", "eu-west-1", "q.fifo");
    private static final QueueDefinition DEFAULTS = QueueAttributes.newQueue(QueueKind.FIFO, Map.of(), Map.of());

    /** A valid value other than the default. There is no default branch, so that a new attribute must be added. */
    private static String sample(QueueAttribute attribute) {
        return switch (attribute) {
            case DELAY_SECONDS -> "11";
            case MAXIMUM_MESSAGE_SIZE -> "2048";
            case MESSAGE_RETENTION_PERIOD -> "120";
            case RECEIVE_MESSAGE_WAIT_TIME_SECONDS -> "12";
            case VISIBILITY_TIMEOUT -> "13";
            case POLICY ->
                "{\"Statement\":[{\"Effect\":\"Deny\",\"Principal\":\"*\",\"Action\":\"*\",\"Resource\":\"*\"}]}";
            case REDRIVE_POLICY ->
                "{\"deadLetterTargetArn\":\"arn:aws:sqs:eu-west-1:123456789012:dead.fifo\",\"maxReceiveCount\":3}";
            case REDRIVE_ALLOW_POLICY -> "{\"redrivePermission\":\"denyAll\"}";
            case KMS_MASTER_KEY_ID -> "alias/key";
            case KMS_DATA_KEY_REUSE_PERIOD_SECONDS -> "600";
            case SQS_MANAGED_SSE_ENABLED -> "false";
            case FIFO_QUEUE, CONTENT_BASED_DEDUPLICATION -> "true";
            case DEDUPLICATION_SCOPE -> "messageGroup";
            case FIFO_THROUGHPUT_LIMIT -> "perMessageGroupId";
            case QUEUE_ARN,
                    CREATED_TIMESTAMP,
                    LAST_MODIFIED_TIMESTAMP,
                    APPROXIMATE_NUMBER_OF_MESSAGES,
                    APPROXIMATE_NUMBER_OF_MESSAGES_NOT_VISIBLE,
                    APPROXIMATE_NUMBER_OF_MESSAGES_DELAYED -> throw new AssertionError(attribute + " is read-only");
        };
    }

    static Stream<QueueAttribute> settable() {
        return QueueAttribute.settable().stream().map(QueueAttribute::named);
    }

    @ParameterizedTest
    @MethodSource("settable")
    void aValueIsReadBackAfterACreateAnUpdateAndAnotherUpdate(QueueAttribute attribute) {
        assertThat(sample(attribute)).isNotEqualTo(attribute.defaultValue());
        Map<String, String> sent = new HashMap<>(Map.of(attribute.wireName(), sample(attribute)));
        if (attribute == FIFO_THROUGHPUT_LIMIT) {
            sent.put(DEDUPLICATION_SCOPE.wireName(), sample(DEDUPLICATION_SCOPE));
        }
        Map<QueueAttribute, String> checked = QueueAttributes.check(sent, QueueKind.FIFO);

        QueueDefinition created = QueueAttributes.newQueue(QueueKind.FIFO, checked, Map.of());
        QueueDefinition updated = change(DEFAULTS, checked);
        QueueDefinition updatedAgain = change(updated, Map.of());
        QueueDefinition withoutOwner = updated.withAttributes(OwnerResolver.remove(updated.attributes()));

        for (QueueDefinition definition : List.of(created, updated, updatedAgain, withoutOwner)) {
            assertThat(QueueAttributes.of(queue(definition))).containsEntry(attribute, sample(attribute));
        }
    }

    @Test
    void anUpdateKeepsTheRedrivePolicysOwnerAndTheForwarding() {
        Map<String, String> hidden = Map.of("Owner", "AKID", "aws:SourceIp", "10.0.0.1", "copyTo", "audit.fifo");

        QueueDefinition updated = change(DEFAULTS.withAttributes(hidden), Map.of(QueueAttribute.DELAY_SECONDS, "1"));

        assertThat(updated.attributes()).containsAllEntriesOf(hidden);
    }

    private static QueueDefinition change(QueueDefinition definition, Map<QueueAttribute, String> changes) {
        return QueueAttributes.changed(queue(definition), definition, changes);
    }

    private static Queue queue(QueueDefinition definition) {
        return new Queue(1, KEY, QueueKind.FIFO, definition, List.of(), 0, 0, 0);
    }
}
