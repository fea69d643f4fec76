package dev.polyqueue.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * Producers send to the queues in turn, while consumers receive and delete. A consumer asks where a send has been
 * acknowledged, so a thousand queues need no more connections than one, and a lost message shows as a receive that
 * stays empty.
 */
final class Cycle implements Workload {

    static final int DEFAULT_CLIENTS = 64;
    static final int MIN_LEAD = 320;
    private static final int WAIT_SECONDS = 2;
    private static final Duration LOST_AFTER = Duration.ofSeconds(30);

    private final Queues queues;
    private final Api api;
    private final int producers;
    private final int consumers;

    /** How many requests the producers may be ahead of the consumers: at least one for each client. */
    private final int lead;

    private final int batch;
    private final int messageGroups;
    private final Backlog backlog;
    private final Ledger ledger;
    private final Deque<Producer> idleProducers = new ArrayDeque<>();
    private final Deque<Client.Connection> idleConsumers = new ArrayDeque<>();
    private final Deque<Due> due = new ArrayDeque<>();
    private boolean sending;
    private int sends;
    private long outstanding;
    private long deleted;
    private long lastReceive;

    /** Messages that were acknowledged, and that no consumer is asking for yet. */
    private record Due(Api.Queue queue, String consumerGroup, int messages) {}

    Cycle(Queues queues, int batch, int messageGroups, Backlog backlog) throws Exception {
        this(queues, DEFAULT_CLIENTS, batch, messageGroups, backlog);
    }

    /**
     * @param clients the number of connections, half of which send
     * @param messageGroups 0 unless the queues are FIFO
     */
    Cycle(Queues queues, int clients, int batch, int messageGroups, Backlog backlog) throws Exception {
        this.queues = queues;
        this.api = queues.api();
        this.producers = clients / 2;
        this.consumers = clients - producers;
        this.lead = Math.max(MIN_LEAD, clients);
        this.batch = batch;
        this.messageGroups = messageGroups;
        this.backlog = backlog;
        this.ledger = new Ledger(backlog.fill(queues));
    }

    @Override
    public Measurement run(Duration duration) throws IOException {
        try (Client client = queues.deployment().connect()) {
            idleProducers.clear();
            idleConsumers.clear();
            for (int i = 0; i < producers; i++) {
                idleProducers.add(new Producer(client.connect(i), i));
            }
            for (int i = 0; i < consumers; i++) {
                idleConsumers.add(client.connect(i));
            }
            sending = true;
            lastReceive = System.nanoTime();
            dispatch();
            // until the producers have their full lead, they take more than their share of the server
            long steady = deleted + (long) lead * batch;
            client.runUntil(() -> deleted >= steady);
            Measurement measurement = Measurement.ofRate(queues.deployment(), client, duration, () -> deleted);
            sending = false;
            client.runUntil(() -> outstanding == 0);
            return measurement;
        }
    }

    @Override
    public void finish() throws Exception {
        queues.delete(backlog.release());
    }

    private void dispatch() {
        while (!due.isEmpty() && !idleConsumers.isEmpty()) {
            receive(idleConsumers.remove(), due.remove());
        }
        while (sending && outstanding < (long) lead * batch && !idleProducers.isEmpty()) {
            idleProducers.remove().send();
        }
    }

    private void receive(Client.Connection consumer, Due asked) {
        consumer.send(api.receive(asked.queue, asked.consumerGroup, asked.messages, WAIT_SECONDS), response -> {
            List<Api.Received> messages = api.received(response);
            if (messages.isEmpty()) {
                if (System.nanoTime() - lastReceive > LOST_AFTER.toNanos()) {
                    throw new IllegalStateException(outstanding + " messages are lost");
                }
                receive(consumer, asked);
                return;
            }
            lastReceive = System.nanoTime();
            messages.forEach(received -> ledger.received(asked.queue, asked.consumerGroup, received.message()));
            if (messages.size() < asked.messages) {
                due.add(new Due(asked.queue, asked.consumerGroup, asked.messages - messages.size()));
            }
            consumer.send(api.delete(asked.queue, asked.consumerGroup, messages), deletion -> {
                deletion.requireSuccess();
                deleted += messages.size();
                outstanding -= messages.size();
                idleConsumers.add(consumer);
                dispatch();
            });
        });
    }

    /** Has message groups of its own, so that the order of sending is known for each. */
    private final class Producer {

        private final Client.Connection connection;
        private final int index;
        private int group;

        Producer(Client.Connection connection, int index) {
            this.connection = connection;
            this.index = index;
        }

        void send() {
            if (messageGroups > 0) {
                group = group > 0 && group + producers <= messageGroups ? group + producers : index + 1;
            }
            Api.Queue queue = queues.list().get(sends++ % queues.list().size());
            List<Message> messages =
                    Stream.generate(() -> ledger.newMessage(group)).limit(batch).toList();
            outstanding += (long) batch * queue.consumerGroups().size();
            connection.send(api.send(queue, messages), response -> {
                response.requireSuccess();
                queue.consumerGroups().forEach(consumerGroup -> due.add(new Due(queue, consumerGroup, batch)));
                idleProducers.add(this);
                dispatch();
            });
        }
    }
}
