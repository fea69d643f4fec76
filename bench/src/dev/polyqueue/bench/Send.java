package dev.polyqueue.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Sends single messages to a new queue on all connections, each as soon as its last one was acknowledged. */
final class Send implements Workload {

    private static final int CONNECTIONS = 64;

    private final Deployment deployment;
    private final Api api;
    private int begun;
    private int acknowledged;
    private boolean sending;

    Send(Deployment deployment, Api api) {
        this.deployment = deployment;
        this.api = api;
    }

    @Override
    public Measurement run(Duration duration) throws IOException {
        Queues queues = Queues.create(deployment, api, 1);
        begun = 0;
        acknowledged = 0;
        sending = true;
        try (Client client = deployment.connect()) {
            for (int i = 0; i < CONNECTIONS; i++) {
                send(client.connect(i), queues.first());
            }
            Measurement measurement = Measurement.ofRate(deployment, client, duration, () -> acknowledged);
            sending = false;
            client.runUntil(() -> acknowledged == begun);
            queues.delete(acknowledged);
            return measurement;
        }
    }

    private void send(Client.Connection connection, Api.Queue queue) {
        connection.send(api.send(queue, List.of(new Message(begun++, 0))), response -> {
            response.requireSuccess();
            acknowledged++;
            if (sending) {
                send(connection, queue);
            }
        });
    }
}
