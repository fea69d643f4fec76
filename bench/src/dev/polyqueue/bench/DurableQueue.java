package dev.polyqueue.bench;

import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A product that is already running, and that has its own protocol and a blocking client library. */
interface DurableQueue extends Contender {

    /** The cases that it runs, with their batch sizes. */
    Map<String, Integer> BATCH_SIZES = Map.of("cycle", 1, "tens", 10);

    interface Queue {

        Producer producer() throws Exception;

        Consumer consumer(int batch) throws Exception;

        /** Deletes the queue, and returns the number of messages that were left in it. */
        long delete() throws Exception;
    }

    /** One connection. */
    interface Producer extends AutoCloseable {

        /** Returns when the product has confirmed that the messages are stored. */
        void send(List<Message> messages) throws Exception;
    }

    /** One connection. */
    interface Consumer extends AutoCloseable {

        /** Receives and deletes up to one batch. Returns an empty list if nothing arrives in time. */
        List<Message> consume(long waitMillis) throws Exception;
    }

    Queue createQueue(String name) throws Exception;

    @Override
    default boolean runs(Case candidate) {
        return BATCH_SIZES.containsKey(candidate.name());
    }

    @Override
    default Workload workload(Case measured, Deployment deployment) throws Exception {
        String name = "bench_" + UUID.randomUUID().toString().replace("-", "");
        return new BlockingCycle(deployment, createQueue(name), BATCH_SIZES.get(measured.name()));
    }
}
