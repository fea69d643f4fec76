package dev.polyqueue.faults;

import dev.polyqueue.faults.QueueApi.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/** Sends one message or a batch in each run. It repeats a failed FIFO send once, which the queue must deduplicate. */
final class Producer implements Runnable {

    private static final int MAX_BATCH = 4;
    private static final int MESSAGE_GROUPS = 20;

    private final Client client;
    private final AtomicLong numbers;
    private final Random random;
    private List<Message> failed = List.of();

    /** @param numbers shared by all producers of the queue */
    Producer(Client client, AtomicLong numbers, Random random) {
        this.client = client;
        this.numbers = numbers;
        this.random = random;
    }

    @Override
    public void run() {
        if (!failed.isEmpty()) {
            client.send(failed);
            failed = List.of();
            return;
        }
        boolean fifo = client.api().queue().type() == QueueType.SQS_FIFO;
        int firstMessageGroup = random.nextInt(MESSAGE_GROUPS);
        List<Message> messages = new ArrayList<>();
        for (int left = client.api().sendsBatches() ? random.nextInt(MAX_BATCH) : 0; left >= 0; left--) {
            long number = numbers.incrementAndGet();
            String messageGroup = fifo ? "message-group-" + (firstMessageGroup + random.nextInt(2)) : null;
            messages.add(new Message("message-" + number, number, messageGroup));
        }
        if (!client.send(messages) && fifo) {
            failed = messages;
        }
    }
}
