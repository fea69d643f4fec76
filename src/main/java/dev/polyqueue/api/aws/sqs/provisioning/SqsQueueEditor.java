package dev.polyqueue.api.aws.sqs.provisioning;

import dev.polyqueue.api.QueueEditor;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.Placement;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.api.aws.sqs.queue.Forwarding;
import dev.polyqueue.api.aws.sqs.queue.QueueAttribute;
import dev.polyqueue.api.aws.sqs.queue.QueueAttributes;
import dev.polyqueue.api.aws.sqs.queue.SqsQueueService;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.provisioning.AccountMapping;
import dev.polyqueue.provisioning.RequestDeclaration;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Service;

/** Creates and changes SQS queues for the console, with the reader and the checks of queue files. */
@Service
class SqsQueueEditor implements QueueEditor {

    private final AwsSettings settings;
    private final SqsQueueService sqs;
    private final QueueService queues;

    SqsQueueEditor(AwsSettings settings, SqsQueueService sqs, QueueService queues) {
        this.settings = settings;
        this.sqs = sqs;
        this.queues = queues;
    }

    @Override
    public Provider provider() {
        return Provider.AWS;
    }

    @Override
    public QueueKey create(Account owner, Map<String, ?> body) {
        DeclaredQueue queue = new RequestDeclaration(body).ownedBy(owner).read((value, problems) -> {
            DeclaredQueue read = QueueReader.read(value, settings, AccountMapping.AS_DECLARED, problems);
            return read == null ? null : checkReferences(read, problems);
        });
        Optional<Queue> existing = queues.find(queue.key());
        existing.ifPresent(found -> checkSameDestinations(queue, found));
        sqs.create(queue.draft(), queue.attributes()); // names the attribute in which an existing queue differs
        if (existing.isPresent()) {
            throw InvalidRequestException.alreadyExists("queue", queue.key().name());
        }
        return queue.key();
    }

    /** CreateQueue compares an existing queue's attributes, but does not know {@code copyTo} and {@code moveTo}. */
    private static void checkSameDestinations(DeclaredQueue queue, Queue existing) {
        Map<Forwarding, String> present = Forwarding.of(existing.definition());
        queue.destinationNames().forEach((forwarding, name) -> {
            if (!name.equals(present.getOrDefault(forwarding, ""))) {
                throw SqsError.QUEUE_EXISTS.exception(forwarding.key());
            }
        });
    }

    @Override
    public void change(Queue queue, Map<String, ?> body) {
        DeclaredQueue changes = readChanges(queue, body);
        sqs.change(queue.key(), before -> {
            QueueDefinition after = Forwarding.changed(
                    QueueAttributes.changed(queue, before, changes.attributes()), changes.destinationNames());
            return body.containsKey(QueueReader.TAGS) ? after.withTags(changes.tags()) : after;
        });
    }

    @Override
    public Duration retentionAfter(Queue queue, Map<String, ?> body) {
        return QueueAttributes.changed(
                        queue, queue.definition(), readChanges(queue, body).attributes())
                .settings()
                .retention();
    }

    private DeclaredQueue readChanges(Queue queue, Map<String, ?> body) {
        return new RequestDeclaration(body)
                .clearedAs(
                        QueueAttribute.KMS_DATA_KEY_REUSE_PERIOD_SECONDS.wireName(),
                        QueueAttributes.DEFAULT_KEY_REUSE_SECONDS)
                .unchangeable(QueueReader.NAME, Placement.ACCOUNT, Placement.REGION, QueueReader.FIFO_QUEUE)
                .read((value, problems) -> checkReferences(QueueReader.readChanges(value, queue, problems), problems));
    }

    private DeclaredQueue checkReferences(DeclaredQueue queue, Problems problems) {
        if (problems.count() == 0) { // an invalid account or region must not reach the database
            new References(Map.of(queue.key(), queue)).check(queues::find, (_, _) -> false, problems);
        }
        return queue;
    }

    @Override
    public void delete(Queue queue) {
        queues.delete(queue.key());
    }
}
