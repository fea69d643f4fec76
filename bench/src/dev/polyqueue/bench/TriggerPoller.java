package dev.polyqueue.bench;

import java.net.URI;

/** An event source mapping of the server, attached by the test tools. */
final class TriggerPoller implements Poller {

    private final Client client;
    private final String id;

    TriggerPoller(Client client, Api.Queue queue, URI function) {
        this.client = client;
        String name = queue.address().substring(queue.address().lastIndexOf('/') + 1);
        this.id = client.call(new Request(
                        "POST",
                        "/_polyqueue/queues/" + name + "/triggers?account=default",
                        "Content-Type: application/json\r\n",
                        """
                        {"endpoint":"%s","concurrency":%d,"BatchSize":%d}""".formatted(function, CONCURRENCY, BATCH_SIZE)))
                .json()
                .required("id")
                .asString();
    }

    @Override
    public void stop() {
        client.call(new Request("DELETE", "/_polyqueue/triggers/" + id + "?account=default", "", ""));
    }
}
