package dev.polyqueue.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.MessageProperties;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * RabbitMQ with a quorum queue, publisher confirms and manual acknowledgements. A consumer prefetches one batch, so it
 * holds no more messages than an SQS consumer does.
 */
record RabbitMq(URI uri) implements DurableQueue {

    private static final int TIMEOUT_MILLIS = 30_000;

    @Override
    public String name() {
        return "rabbitmq";
    }

    /** Finds the broker's process, if it runs on this machine, to measure its CPU time and memory. */
    @Override
    public void start(Deployment deployment) {
        ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").matches(".*beam\\.smp .*rabbit.*"))
                .forEach(process -> deployment.addServer(uri, process));
    }

    @Override
    public Queue createQueue(String name) throws Exception {
        ConnectionFactory broker = new ConnectionFactory();
        broker.setUri(uri);
        try (Connection connection = broker.newConnection()) {
            connection.createChannel().queueDeclare(name, true, false, false, Map.of("x-queue-type", "quorum"));
        }
        return new QuorumQueue(broker, name);
    }

    private record QuorumQueue(ConnectionFactory broker, String name) implements Queue {

        @Override
        public Producer producer() throws Exception {
            Channel channel = broker.newConnection().createChannel();
            channel.confirmSelect();
            return new Publisher(channel, name);
        }

        @Override
        public Consumer consumer(int batch) throws Exception {
            Channel channel = broker.newConnection().createChannel();
            BlockingQueue<Delivery> prefetched = new ArrayBlockingQueue<>(batch);
            channel.basicQos(batch);
            channel.basicConsume(name, false, (tag, delivery) -> prefetched.add(delivery), tag -> {});
            return new Subscriber(channel, prefetched);
        }

        @Override
        public long delete() throws Exception {
            try (Connection connection = broker.newConnection()) {
                return connection.createChannel().queueDelete(name).getMessageCount();
            }
        }
    }

    private record Publisher(Channel channel, String queue) implements Producer {

        @Override
        public void send(List<Message> messages) throws Exception {
            for (Message message : messages) {
                byte[] body = message.body().getBytes(UTF_8);
                channel.basicPublish("", queue, MessageProperties.MINIMAL_PERSISTENT_BASIC, body);
            }
            channel.waitForConfirmsOrDie(TIMEOUT_MILLIS);
        }

        @Override
        public void close() throws IOException {
            channel.getConnection().close(TIMEOUT_MILLIS);
        }
    }

    private record Subscriber(Channel channel, BlockingQueue<Delivery> prefetched) implements Consumer {

        @Override
        public List<Message> consume(long waitMillis) throws Exception {
            Delivery first = prefetched.poll(waitMillis, TimeUnit.MILLISECONDS);
            if (first == null) {
                return List.of();
            }
            List<Delivery> deliveries = new ArrayList<>(List.of(first));
            prefetched.drainTo(deliveries);
            channel.basicAck(deliveries.get(deliveries.size() - 1).getEnvelope().getDeliveryTag(), true);
            return deliveries.stream()
                    .map(delivery -> Message.parse(new String(delivery.getBody(), UTF_8)))
                    .toList();
        }

        @Override
        public void close() throws IOException {
            channel.getConnection().close(TIMEOUT_MILLIS);
        }
    }
}
