package dev.polyqueue.faults;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Producers and consumers for each queue on each server. They stay with their server, so that one that hangs does not
 * take the traffic away from the others.
 */
final class Workload implements AutoCloseable {

    private static final int CONSUMERS = 2;
    private static final int MAX_PAUSE_MILLIS = 120;
    private static final int MAX_HEAVY_SEND_PAUSE_MILLIS = 4_000;
    private static final int MAX_HEAVY_RECEIVE_PAUSE_MILLIS = 1_000;
    private static final Duration PATIENT = Duration.ofMinutes(1);

    /** Shorter than many faults, so that some requests take effect after their clients have hung up. */
    private static final Duration IMPATIENT = Duration.ofSeconds(2);

    private static final int IMPATIENT_ONE_IN = 4;
    private static final Duration MAX_DRAIN = Duration.ofMinutes(2);

    private final History history;
    private final Random seeds;
    private final CloseableHttpClient httpClient = NoRetryHttp.newClient();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<CompletableFuture<Void>> workers = new ArrayList<>();
    private final Map<Node, CountDownLatch> stops = new HashMap<>();
    private final AtomicLong messageNumbers = new AtomicLong();
    private final Map<Queue, Agenda> agendas = new HashMap<>();
    private final PushEndpoints endpoints = new PushEndpoints();
    private final List<QueueApi> producedTo;
    private final List<QueueApi> consumedFrom;

    /** Creates the queues through the server, and begins to use it. */
    Workload(Node first, History history, long seed) throws IOException {
        this.history = history;
        this.seeds = new Random(seed);
        NoRetryHttp http = http(first, PATIENT);
        QueueApi standard = SqsApi.create(http, new Queue("sqs", QueueType.SQS_STANDARD));
        QueueApi fifo = SqsApi.create(http, new Queue("sqs.fifo", QueueType.SQS_FIFO));
        List<OciApi> oci = OciApi.create(http);
        QueueApi ociFifo = OciApi.createFifo(http, new Queue("oci-fifo", QueueType.OCI_FIFO), 0);
        QueueApi mns = MnsApi.create(http, new Queue("mns", QueueType.MNS));
        List<Queue> queues = List.of(new Queue("mns-topic-a", QueueType.MNS), new Queue("mns-topic-b", QueueType.MNS));
        List<MnsApi> subscribed = MnsApi.create(http, new MnsApi.Topic("topic", queues));
        List<SnsApi> sns = SnsApi.create(http, QueueType.SQS_STANDARD);
        List<SnsApi> snsFifo = SnsApi.create(http, QueueType.SQS_FIFO);
        List<List<? extends QueueApi>> destinations =
                new ArrayList<>(List.of(oci, subscribed, sns, snsFifo, SnsApi.createFanOut(http)));
        Stream.concat(Stream.of(standard, fifo, ociFifo, mns), deadLetterQueues(http).stream())
                .forEach(api -> destinations.add(List.of(api)));
        for (Queue queue : RecordingFunction.QUEUES) {
            destinations.add(List.of(SqsApi.createMapped(http, queue)));
        }
        producedTo = destinations.stream()
                .<QueueApi>map(recipients -> recipients.get(0))
                .toList();
        consumedFrom = destinations.stream()
                .<QueueApi>flatMap(List::stream)
                .filter(api -> !api.queue().mapped())
                .toList();
        use(first);
    }

    private List<QueueApi> deadLetterQueues(NoRetryHttp http) throws IOException {
        SqsApi standard = SqsApi.create(http, new Queue("sqs-dead", QueueType.SQS_STANDARD, Queue.LARGEST_SEND));
        SqsApi fifo = SqsApi.create(http, new Queue("sqs-dead.fifo", QueueType.SQS_FIFO, Queue.LARGEST_SEND));
        OciApi oci = OciApi.createFifo(http, new Queue("oci-fifo-dead", QueueType.OCI_FIFO, 60_000), 1);
        MnsApi mns = MnsApi.create(http, new Queue("mns-dead", QueueType.MNS, 60_000));
        return List.of(
                new DeadLetterApi(standard.createSource(http), standard),
                new DeadLetterApi(fifo.createSource(http), fifo),
                new DeadLetterApi(oci, oci.deadLetters()),
                new DeadLetterApi(mns.createSource(http), mns),
                SnsApi.createRetried(http, endpoints));
    }

    /** The violations of all rules. Call it after {@link #drain}. */
    List<Violation> violations(Node node) throws IOException {
        Checker checker = new Checker(history, queues());
        return Stream.of(endpoints.lost(history), checker.violations(), wronglyArchived(checker, node))
                .flatMap(List::stream)
                .toList();
    }

    /** A mapping may delete its last messages only now, or after a timeout. */
    private List<Violation> wronglyArchived(Checker checker, Node node) throws IOException {
        long deadline = history.now() + PATIENT.toNanos();
        List<Violation> violations;
        do {
            violations = checker.wronglyArchived(ArchivedMessages.read(http(node, PATIENT)));
        } while (!violations.isEmpty() && history.now() < deadline);
        return violations;
    }

    List<Queue> queues() {
        return Stream.concat(consumedFrom.stream().map(QueueApi::queue), RecordingFunction.QUEUES.stream())
                .toList();
    }

    void use(Node node) {
        stops.put(node, new CountDownLatch(1));
        for (QueueApi api : producedTo) {
            Random random = new Random(seeds.nextLong());
            repeat(
                    new Producer(client(api, node, random), messageNumbers, random),
                    node,
                    random,
                    api.queue().heavy() ? MAX_HEAVY_SEND_PAUSE_MILLIS : MAX_PAUSE_MILLIS);
        }
        for (QueueApi api : consumedFrom) {
            Agenda agenda = agendas.computeIfAbsent(api.queue(), queue -> new Agenda(history));
            boolean heavy = api.queue().heavy();
            for (int i = 0; i < (heavy ? 1 : CONSUMERS); i++) {
                Random random = new Random(seeds.nextLong());
                repeat(
                        new Consumer(client(api, node, random), agenda, random),
                        node,
                        random,
                        heavy ? MAX_HEAVY_RECEIVE_PAUSE_MILLIS : MAX_PAUSE_MILLIS);
            }
        }
    }

    void stopUsing(Node node) {
        stops.get(node).countDown();
    }

    /**
     * Stops all clients, then receives and deletes until no message is missing and every visibility timeout is over, so
     * that deleted messages would have come back. If it gives up, the checker reports the missing ones.
     */
    void drain(List<Node> nodes) {
        stop();
        long timeoutsOver = history.now() + Consumer.LONG.toNanos();
        List<Client> clients = nodes.stream()
                .flatMap(node -> consumedFrom.stream()
                        .map(api -> new Client(api, node.number(), () -> http(node, PATIENT), history)))
                .toList();
        try {
            await().atMost(MAX_DRAIN).pollInSameThread().until(() -> {
                boolean last = history.now() > timeoutsOver;
                long deadline = history.now() + MAX_DRAIN.toNanos();
                clients.forEach(client -> empty(client, deadline));
                return last
                        && endpoints.lost(history).isEmpty()
                        && new Checker(history, queues()).lost().isEmpty();
            });
        } catch (ConditionTimeoutException lost) {
            // the checker says which
        }
    }

    @Override
    public void close() throws IOException {
        stops.values().forEach(CountDownLatch::countDown);
        httpClient.close(); // ends the requests to a server that is still paused
        threads.shutdownNow();
        endpoints.close();
    }

    private void empty(Client client, long deadline) {
        List<Receipt> receipts;
        do {
            receipts = client.receive(Consumer.MAX_BATCH, Duration.ZERO, Consumer.LONG);
            client.delete(receipts);
        } while (!receipts.isEmpty() && history.now() < deadline);
    }

    /** Waits until every request has ended. Fails if a client did, such as on a response that it cannot read. */
    private void stop() {
        stops.values().forEach(CountDownLatch::countDown);
        CompletableFuture.allOf(workers.toArray(CompletableFuture[]::new)).join();
    }

    private void repeat(Runnable worker, Node node, Random random, int maxPauseMillis) {
        CountDownLatch stop = stops.get(node);
        workers.add(CompletableFuture.runAsync(
                () -> {
                    try {
                        while (!stop.await(random.nextInt(maxPauseMillis), TimeUnit.MILLISECONDS)) {
                            worker.run();
                        }
                    } catch (InterruptedException closed) {
                        Thread.currentThread().interrupt();
                    }
                },
                threads));
    }

    private Client client(QueueApi api, Node node, Random random) {
        return new Client(
                api,
                node.number(),
                () -> http(node, random.nextInt(IMPATIENT_ONE_IN) == 0 ? IMPATIENT : PATIENT),
                history);
    }

    private NoRetryHttp http(Node node, Duration timeout) {
        return new NoRetryHttp(httpClient, node.process().url(), timeout);
    }
}
