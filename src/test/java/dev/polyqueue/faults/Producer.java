package dev.polyqueue.faults;

import dev.polyqueue.faults.QueueApi.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/** Sends one message or a batch in each run. It repeats a failed FIFO send once, which the queue must deduplicate. */
final class Producer implements Runnable {

    static final int MESSAGE_GROUPS = 20;

    private static final int MAX_BATCH = 4;
    private static final int LARGE_ONE_IN = 4;

    private final Client client;
    private final AtomicLong numbers;
    private final Random random;
    private List<Message> failed = List.of();
    private int sends;

    /** @param numbers shared by all producers of the queue */
    Producer(Client client, AtomicLong numbers, Random random) {
        this.client = client;
        this.numbers = numbers;
        this.random = random;
    }

    static String messageGroup(int number) {
        return "message-group-" + number;
    }

    @Override
    public void run() {
        if (!failed.isEmpty()) {
            client.send(failed);
            failed = List.of();
            return;
        }
        Queue queue = client.api().queue();
        boolean fifo = queue.type().isFifo();
        int firstMessageGroup = random.nextInt(MESSAGE_GROUPS);
        int messageGroups = queue.type() == QueueType.OCI_FIFO ? 1 : 2; // OCI allows one channel in a request
        List<Message> messages = new ArrayList<>();
        int count = client.api().sendsBatches() ? 1 + random.nextInt(MAX_BATCH) : 1;
        boolean large = queue.heavy() && sends++ % LARGE_ONE_IN == 0;
        int bytes = queue.largeBytes() / count;
        for (int i = 0; i < count; i++) {
            long number = numbers.incrementAndGet();
            String messageGroup = fifo ? messageGroup(firstMessageGroup + random.nextInt(messageGroups)) : null;
            messages.add(
                    new Message(large ? Padding.largeName(number, bytes) : "message-" + number, number, messageGroup));
        }
        if (!client.send(messages) && fifo) {
            failed = messages;
        }
    }
}
