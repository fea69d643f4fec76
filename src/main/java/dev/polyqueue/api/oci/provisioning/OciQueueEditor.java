package dev.polyqueue.api.oci.provisioning;

import dev.polyqueue.api.ConsumerGroupEditor;
import dev.polyqueue.api.QueueEditor;
import dev.polyqueue.api.oci.OciSettings;
import dev.polyqueue.api.oci.Tenancies;
import dev.polyqueue.api.oci.consumergroup.ConsumerGroupService;
import dev.polyqueue.api.oci.consumergroup.UpdateConsumerGroupDetails;
import dev.polyqueue.api.oci.queue.OciQueueService;
import dev.polyqueue.api.oci.queue.UpdateQueueDetails;
import dev.polyqueue.api.oci.resource.OciConsumerGroup;
import dev.polyqueue.api.oci.resource.OciQueue;
import dev.polyqueue.api.oci.resource.Precondition;
import dev.polyqueue.api.oci.validation.DetailsReader;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.provisioning.RequestDeclaration;
import jakarta.validation.Validator;
import java.time.Duration;
import java.util.Map;
import org.springframework.stereotype.Service;

/** Creates, changes and deletes OCI queues and consumer groups for the console, with the reader of queue files. */
@Service
class OciQueueEditor implements QueueEditor, ConsumerGroupEditor {

    private final OciSettings settings;
    private final DetailsReader details;
    private final OciQueueService queues;
    private final ConsumerGroupService consumerGroups;

    OciQueueEditor(
            OciSettings settings, Validator validator, OciQueueService queues, ConsumerGroupService consumerGroups) {
        this.settings = settings;
        this.details = new DetailsReader(validator);
        this.queues = queues;
        this.consumerGroups = consumerGroups;
    }

    @Override
    public Provider provider() {
        return Provider.OCI;
    }

    @Override
    public QueueKey create(Account owner, Map<String, ?> body) {
        if (!Tenancies.isAccount(owner.id())) {
            throw new InvalidRequestException(
                    "account must be 12 digits or " + Tenancies.DEFAULT_ACCOUNT + ", not " + owner.id());
        }
        DeclaredQueue queue = new RequestDeclaration(body)
                .withoutNested(QueueReader.CONSUMER_GROUPS)
                .read((value, problems) -> reader(problems).read(value, null));
        return queues.create(owner.id(), queue.details());
    }

    @Override
    public void change(Queue queue, Map<String, ?> body) {
        queues.update(new OciQueue(queue), readChanges(body), Precondition.NOT_BUSY);
    }

    private UpdateQueueDetails readChanges(Map<String, ?> body) {
        return new RequestDeclaration(body)
                .unchangeable(QueueReader.FIXED.toArray(String[]::new))
                .read((value, problems) ->
                        reader(problems).readChanges(value, "an OCI queue", UpdateQueueDetails.class));
    }

    /** It is one of {@link QueueReader#FIXED}. */
    @Override
    public Duration retentionAfter(Queue queue, Map<String, ?> body) {
        readChanges(body); // refuses what the change would refuse
        return queue.settings().retention();
    }

    @Override
    public void delete(Queue queue) {
        queues.delete(new OciQueue(queue));
    }

    @Override
    public void create(Queue queue, Map<String, ?> body) {
        OciQueue parent = new OciQueue(queue);
        DeclaredConsumerGroup group = new RequestDeclaration(body)
                .read((value, problems) -> reader(problems).readConsumerGroup(value, parent.displayName()));
        consumerGroups.create(queue.account(), group.details().forQueue(parent.id()));
    }

    @Override
    public void change(Queue queue, ConsumerGroup consumerGroup, Map<String, ?> body) {
        UpdateConsumerGroupDetails changes = new RequestDeclaration(body)
                .clearedAs("deadLetterQueueDeliveryCount", UpdateConsumerGroupDetails.INHERIT_QUEUE_COUNT)
                .read((value, problems) ->
                        reader(problems).readChanges(value, "an OCI consumer group", UpdateConsumerGroupDetails.class));
        consumerGroups.update(new OciConsumerGroup(new OciQueue(queue), consumerGroup), changes, Precondition.NOT_BUSY);
    }

    @Override
    public void delete(Queue queue, ConsumerGroup consumerGroup) {
        consumerGroups.delete(new OciConsumerGroup(new OciQueue(queue), consumerGroup), Precondition.NOT_BUSY);
    }

    private QueueReader reader(Problems problems) {
        return new QueueReader(details, settings.region(), problems);
    }
}
