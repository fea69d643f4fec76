package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.bytes;
import static dev.polyqueue.engine.EngineFixture.get;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import java.util.List;

/** The ways in which the three providers' queues store, claim and dead-letter messages. */
enum QueueVariant {
    SQS,
    SQS_FAIR,
    SQS_FIFO,
    OCI,
    OCI_CHANNEL,
    OCI_FIFO,
    MNS,
    MNS_FIFO;

    private static final int MNS_PRIORITY = 8;

    /** A queue that allows one receive, and the place of its dead letters. */
    record Route(Queue source, Queue target, ConsumerGroup deadLetters) {}

    Queue create(EngineFixture engine) {
        return switch (this) {
            case SQS, SQS_FAIR -> engine.standard();
            case SQS_FIFO -> engine.fifo();
            case OCI, OCI_CHANNEL, OCI_FIFO -> engine.channelled(kind(), 0);
            case MNS, MNS_FIFO -> engine.mns(kind(), null);
        };
    }

    Route createWithDeadLetters(EngineFixture engine) {
        if (this == OCI || this == OCI_CHANNEL || this == OCI_FIFO) {
            Queue queue = engine.channelled(kind(), 1);
            return new Route(
                    queue, queue, queue.deadLetterGroup(queue.primary()).orElseThrow());
        }
        Queue target = create(engine);
        Redrive once = new Redrive(target.key().name(), 1);
        Queue source = this == MNS || this == MNS_FIFO
                ? engine.mns(kind(), once)
                : engine.create(Provider.AWS, kind(), plain -> plain.withRedrive(once));
        return new Route(source, target, target.primary());
    }

    /** Sends a message. In a FIFO queue, its body is also its message group. */
    SentMessage send(EngineFixture engine, Queue queue, String body) {
        return get(engine.messages.send(queue, List.of(message(body)))).get(0);
    }

    NewMessage message(String body) {
        byte[] bytes = bytes(body);
        return switch (this) {
            case SQS, OCI -> NewMessage.standard(bytes, Attributes.NONE, 0);
            case SQS_FAIR -> NewMessage.fair(bytes, Attributes.NONE, 0, "tenant");
            case SQS_FIFO, MNS_FIFO -> NewMessage.fifo(bytes, Attributes.NONE, 0, body, body);
            case OCI_CHANNEL -> NewMessage.inChannel(bytes, Attributes.NONE, Channel.named("channel"));
            case OCI_FIFO -> NewMessage.inFifoChannel(bytes, Attributes.NONE, Channel.named(body), body);
            case MNS -> new NewMessage(bytes, Attributes.NONE, 0, MNS_PRIORITY, null, null, null);
        };
    }

    private QueueKind kind() {
        return this == SQS_FIFO || this == OCI_FIFO || this == MNS_FIFO ? QueueKind.FIFO : QueueKind.STANDARD;
    }
}
