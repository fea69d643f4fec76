package dev.polyqueue.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The same load as {@link Cycle} for a {@link DurableQueue}, with one thread per connection. */
final class BlockingCycle implements Workload {

    private static final int WAIT_MILLIS = 200;
    private static final int PATIENCE_SECONDS = 30;
    private static final Api.Queue LEDGER_QUEUE = new Api.Queue("queue");

    private final Deployment deployment;
    private final DurableQueue.Queue queue;
    private final int batch;

    /** How many messages the producers may be ahead of the consumers. */
    private final int lead;

    /** The part of the lead that is unused. */
    private final Semaphore room;

    private final Ledger ledger = new Ledger(0);
    private volatile long deleted;
    private volatile boolean sending;
    private volatile boolean consuming;

    BlockingCycle(Deployment deployment, DurableQueue.Queue queue, int batch) {
        this.deployment = deployment;
        this.queue = queue;
        this.batch = batch;
        this.lead = Cycle.MIN_LEAD * batch;
        this.room = new Semaphore(lead);
    }

    @Override
    public Measurement run(Duration duration) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        CountDownLatch connected = new CountDownLatch(Cycle.DEFAULT_CLIENTS);
        sending = true;
        consuming = true;
        try {
            List<Future<?>> producers = start(threads, () -> produce(connected));
            List<Future<?>> consumers = start(threads, () -> consume(connected));
            boolean allConnected = connected.await(PATIENCE_SECONDS, TimeUnit.SECONDS);
            Measurement measurement = measure(duration);
            sending = false;
            join(producers);
            boolean drained = room.tryAcquire(lead, PATIENCE_SECONDS, TimeUnit.SECONDS);
            consuming = false;
            join(consumers); // a client's own exception explains more than the next two
            if (!allConnected) {
                throw new IllegalStateException("Some clients took too long to connect");
            }
            if (!drained) {
                throw new IllegalStateException((lead - room.availablePermits()) + " messages are lost");
            }
            room.release(lead);
            return measurement;
        } finally {
            threads.shutdownNow();
        }
    }

    @Override
    public void finish() throws Exception {
        long left = queue.delete();
        if (left != 0) {
            throw new IllegalStateException("The queue still held " + left + " messages");
        }
    }

    private Measurement measure(Duration duration) throws InterruptedException {
        TimeUnit.SECONDS.sleep(1); // lets the producers build up their lead
        Usage before = deployment.usage();
        long deletedBefore = deleted;
        Thread.sleep(duration.toMillis());
        long messages = deleted - deletedBefore;
        return Measurement.ofRate(deployment.usage().minus(before), messages);
    }

    private Void produce(CountDownLatch connected) throws Exception {
        try (DurableQueue.Producer producer = queue.producer()) {
            connected.countDown();
            while (sending) {
                if (room.tryAcquire(batch, WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
                    producer.send(nextBatch());
                }
            }
        }
        return null;
    }

    private Void consume(CountDownLatch connected) throws Exception {
        try (DurableQueue.Consumer consumer = queue.consumer(batch)) {
            connected.countDown();
            while (consuming) {
                record(consumer.consume(WAIT_MILLIS));
            }
        }
        return null;
    }

    private synchronized List<Message> nextBatch() {
        return Stream.generate(() -> ledger.newMessage(0)).limit(batch).toList();
    }

    private synchronized void record(List<Message> messages) {
        messages.forEach(message -> ledger.received(LEDGER_QUEUE, LEDGER_QUEUE.address(), message));
        deleted += messages.size();
        room.release(messages.size());
    }

    private static List<Future<?>> start(ExecutorService threads, Callable<?> client) {
        List<Future<?>> clients = new ArrayList<>();
        for (int i = 0; i < Cycle.DEFAULT_CLIENTS / 2; i++) {
            clients.add(threads.submit(client));
        }
        return clients;
    }

    private static void join(List<Future<?>> clients) throws Exception {
        for (Future<?> client : clients) {
            client.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        }
    }
}
