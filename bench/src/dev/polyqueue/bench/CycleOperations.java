package dev.polyqueue.bench;

import java.util.List;
import java.util.Map;

/** One message's life in each API, beside other messages in the queue. OCI Queue and MNS are compared with SQS. */
final class CycleOperations {

    private static final String NAME = "Send, receive and delete";
    private static final Map<String, Api> APIS =
            Map.of("SQS", new SqsApi(false), "OCI", new OciApi(1), "MNS", new MnsApi());

    static final List<Suite> SUITES = List.of(Suite.of(NAME, CycleOperations::scenarios));

    private CycleOperations() {}

    /** The row to compare a row with; empty if there is none. */
    static String sqsRowFor(String row) {
        return row.startsWith(NAME) && !row.endsWith("SQS") ? NAME + ": SQS" : "";
    }

    /** There is only one scenario, so that no choice of rows leaves out SQS. */
    private static List<Runnable> scenarios(Caller c) {
        List<Runnable> cycles = APIS.entrySet().stream()
                .map(api -> cycle(c, api.getKey(), api.getValue()))
                .toList();
        return List.of(() -> c.repeat(10, i -> cycles.forEach(Runnable::run)));
    }

    private static Runnable cycle(Caller c, String name, Api api) {
        Api.Queue queue = api.createQueue(c.client(), "orders");
        Request send = api.send(queue, List.of(new Message(0, 0)));
        c.repeat(c.size(), i -> c.call(send));
        return () -> c.timeTogether(name, () -> {
            c.call(send);
            Api.Received message = api.received(c.call(api.receive(queue, queue.address(), 1, 0)))
                    .get(0);
            c.call(api.delete(queue, queue.address(), List.of(message)));
        });
    }
}
