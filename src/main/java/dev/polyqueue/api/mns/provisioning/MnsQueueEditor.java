package dev.polyqueue.api.mns.provisioning;

import dev.polyqueue.api.QueueEditor;
import dev.polyqueue.api.mns.Creation;
import dev.polyqueue.api.mns.MnsSettings;
import dev.polyqueue.api.mns.queue.DlqPolicy;
import dev.polyqueue.api.mns.queue.MnsQueueService;
import dev.polyqueue.api.mns.queue.QueueType;
import dev.polyqueue.api.mns.xml.RequestReader;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.provisioning.AccountMapping;
import dev.polyqueue.provisioning.RequestDeclaration;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.springframework.stereotype.Service;

/** Creates and changes MNS queues for the console, with the reader of queue files. */
@Service
class MnsQueueEditor implements QueueEditor {

    private final MnsSettings settings;
    private final RequestReader requests;
    private final MnsQueueService queues;

    MnsQueueEditor(MnsSettings settings, RequestReader requests, MnsQueueService queues) {
        this.settings = settings;
        this.requests = requests;
        this.queues = queues;
    }

    @Override
    public Provider provider() {
        return Provider.ALIBABA;
    }

    @Override
    public QueueKey create(Account owner, Map<String, ?> body) {
        DeclaredQueue queue = new RequestDeclaration(body)
                .ownedBy(owner)
                .read((value, problems) ->
                        DeclaredQueue.read(value, settings, AccountMapping.AS_DECLARED, requests, problems));
        Creation creation = queues.create(
                queue.key(),
                Objects.requireNonNullElse(queue.type(), QueueType.NORMAL),
                queue.attributes(),
                Objects.requireNonNullElse(queue.policy(), DlqPolicy.OFF),
                Objects.requireNonNullElse(queue.tags(), Map.of()));
        if (creation == Creation.EXISTED) {
            throw InvalidRequestException.alreadyExists("queue", queue.key().name());
        }
        return queue.key();
    }

    @Override
    public void change(Queue queue, Map<String, ?> body) {
        DeclaredQueue changes = readChanges(queue, body);
        queues.setAttributes(queue.key(), changes.attributes(), changes.policy(), changes.tags());
    }

    @Override
    public Duration retentionAfter(Queue queue, Map<String, ?> body) {
        return readChanges(queue, body)
                .attributes()
                .applyTo(queue.definition())
                .settings()
                .retention();
    }

    private DeclaredQueue readChanges(Queue queue, Map<String, ?> body) {
        return new RequestDeclaration(body)
                .unchangeable(SectionReader.NAME, SectionReader.ACCOUNT, SectionReader.REGION, QueueType.NAME)
                .read((value, problems) -> DeclaredQueue.readChanges(value, queue.key(), requests, problems));
    }

    @Override
    public void delete(Queue queue) {
        queues.delete(queue.key());
    }
}
