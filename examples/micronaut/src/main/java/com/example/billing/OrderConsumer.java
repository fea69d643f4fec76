package com.example.billing;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.micronaut.context.event.ShutdownEvent;
import io.micronaut.context.event.StartupEvent;
import io.micronaut.runtime.event.annotation.EventListener;
import jakarta.inject.Singleton;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/** Sends one invoice for each order, from the start of the application until its end. */
@Singleton
class OrderConsumer {

    private static final Logger log = Logger.getLogger(OrderConsumer.class.getName());

    private final SqsClient sqs;
    private final ObjectMapper json;

    /** A real application would keep these in its database. */
    private final Set<String> billed = new HashSet<>();

    private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor();

    OrderConsumer(SqsClient sqs, ObjectMapper json) {
        this.sqs = sqs;
        this.json = json;
    }

    @EventListener
    void start(StartupEvent event) {
        String orders = sqs.getQueueUrl(queue -> queue.queueName("orders")).queueUrl();
        String invoices = sqs.getQueueUrl(queue -> queue.queueName("invoices")).queueUrl();
        poller.scheduleWithFixedDelay(() -> poll(orders, invoices), 0, 100, TimeUnit.MILLISECONDS);
    }

    @EventListener
    void stop(ShutdownEvent event) {
        poller.shutdownNow();
    }

    private void poll(String orders, String invoices) {
        try {
            for (Message message : sqs.receiveMessage(receive -> receive.queueUrl(orders).waitTimeSeconds(20))
                    .messages()) {
                bill(json.readValue(message.body(), Order.class), invoices);
                sqs.deleteMessage(delete -> delete.queueUrl(orders).receiptHandle(message.receiptHandle()));
            }
        } catch (JsonProcessingException | RuntimeException e) {
            if (!poller.isShutdown()) {
                log.warning("Cannot process an order: " + e);
            }
        }
    }

    private void bill(Order order, String invoices) throws JsonProcessingException {
        if (order.amount() < 0) {
            throw new IllegalArgumentException("Order " + order.id() + " has a negative amount");
        }
        if (!billed.contains(order.id())) {
            String invoice = json.writeValueAsString(new Invoice(order.id(), order.amount()));
            sqs.sendMessage(send -> send.queueUrl(invoices).messageBody(invoice));
            billed.add(order.id());
        }
    }
}
