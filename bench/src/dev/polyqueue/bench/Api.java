package dev.polyqueue.bench;

import java.util.List;

/** The wire format of a queue service, as far as the workloads need it. */
interface Api {

    /** Longer than a run, so that a message that arrives twice is a fault. */
    int VISIBILITY_SECONDS = 3600;

    /**
     * @param address how requests name the queue
     * @param consumerGroups those that get each message; an API without them has one, the queue itself
     */
    record Queue(String address, List<String> consumerGroups) {

        Queue(String address) {
            this(address, List.of(address));
        }
    }

    record Received(Message message, String receiptHandle) {}

    Queue createQueue(Client client, String name);

    Request deleteQueue(Queue queue);

    Request send(Queue queue, List<Message> messages);

    Request receive(Queue queue, String consumerGroup, int maxMessages, int waitSeconds);

    List<Received> received(Response response);

    Request delete(Queue queue, String consumerGroup, List<Received> messages);

    /** The messages in all states and all consumer groups. */
    long count(Client client, Queue queue);
}
