package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import java.util.Optional;

/**
 * The Amazon Resource Name (ARN) of a queue (contract section 1.8).
 *
 * @param partition {@code aws}, or the name of a separate part of the cloud, such as {@code aws-cn}
 * @param service {@code sqs} for queues
 */
public record QueueArn(String partition, String service, String region, String account, String name) {

    public static QueueArn of(QueueKey key) {
        return new QueueArn(Arn.partitionOf(key.region()), "sqs", key.region(), key.account(), key.name());
    }

    /** Parses an ARN; empty if the text is malformed. */
    public static Optional<QueueArn> parse(String text) {
        return Arn.parse(text)
                .filter(arn -> !arn.resource().contains(":"))
                .map(arn -> new QueueArn(arn.partition(), arn.service(), arn.region(), arn.account(), arn.resource()));
    }

    public QueueKey key() {
        return new QueueKey(Provider.AWS, account, region, name);
    }

    public Arn toArn() {
        return new Arn(partition, service, region, account, name);
    }

    @Override
    public String toString() {
        return toArn().toString();
    }
}
