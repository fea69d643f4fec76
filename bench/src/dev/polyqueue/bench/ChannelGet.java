package dev.polyqueue.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** One connection puts a message into a free channel of an OCI FIFO queue, gets it and deletes it. Times the get. */
final class ChannelGet implements Workload {

    private static final OciApi API = OciApi.FIFO;
    private static final int MESSAGES_PER_BUSY_CHANNEL = 20;

    private final Queues queues;
    private final Api.Queue queue;
    private final boolean filtered;
    private final int busyChannels;
    private final Ledger ledger = new Ledger(0);

    /** @param busyChannels how many other channels there are, each with half of its messages in flight */
    ChannelGet(Deployment deployment, boolean filtered, int busyChannels) throws IOException {
        this.queues = Queues.create(deployment, API, 1);
        this.queue = queues.first();
        this.filtered = filtered;
        this.busyChannels = busyChannels;
        try (Client client = deployment.connect()) {
            for (int channel = 1; channel <= busyChannels; channel++) {
                put(client, channel, MESSAGES_PER_BUSY_CHANNEL);
                Response batch = client.call(API.receive(queue, queue.address(), MESSAGES_PER_BUSY_CHANNEL / 2, 0));
                requireFrom(channel, batch);
            }
        }
    }

    @Override
    public Measurement run(Duration duration) throws IOException {
        try (Client client = queues.deployment().connect()) {
            getFor(client, Measurement.RAMP_UP);
            Usage before = queues.deployment().usage();
            List<Double> millis = getFor(client, duration);
            return Measurement.ofLatency(queues.deployment().usage().minus(before), millis);
        }
    }

    @Override
    public void finish() throws IOException {
        queues.delete((long) busyChannels * MESSAGES_PER_BUSY_CHANNEL);
    }

    private List<Double> getFor(Client client, Duration duration) {
        int channel = busyChannels + 1;
        Request get = filtered ? API.receiveFrom(queue, channel) : API.receive(queue, queue.address(), 1, 0);
        List<Double> millis = new ArrayList<>();
        long end = System.nanoTime() + duration.toNanos();
        do {
            put(client, channel, 1);
            long start = System.nanoTime();
            Response response = client.call(get);
            millis.add((System.nanoTime() - start) / 1e6);
            client.call(API.delete(queue, queue.address(), requireFrom(channel, response)));
        } while (System.nanoTime() < end);
        return millis;
    }

    private void put(Client client, int channel, int count) {
        client.call(API.send(
                queue,
                Stream.generate(() -> ledger.newMessage(channel)).limit(count).toList()));
    }

    private List<Api.Received> requireFrom(int channel, Response response) {
        List<Api.Received> messages = API.received(response);
        if (messages.isEmpty() || messages.get(0).message().group() != channel) {
            throw new IllegalStateException("Expected messages of channel " + channel + ", but got " + messages);
        }
        messages.forEach(received -> ledger.received(queue, queue.address(), received.message()));
        return messages;
    }
}
