package com.example.billing;

import com.google.gson.Gson;
import com.oracle.bmc.queue.QueueClient;
import com.oracle.bmc.queue.model.GetMessage;
import com.oracle.bmc.queue.model.PutMessagesDetails;
import com.oracle.bmc.queue.model.PutMessagesDetailsEntry;
import com.oracle.bmc.queue.requests.DeleteMessageRequest;
import com.oracle.bmc.queue.requests.GetMessagesRequest;
import com.oracle.bmc.queue.requests.PutMessagesRequest;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Sends one invoice for each order that the consumer group {@code billing} gets. */
public class BillingWorker {

    private static final System.Logger log = System.getLogger(BillingWorker.class.getName());
    private static final Gson JSON = new Gson();

    private final QueueClient client;
    private final String ordersId;
    private final String invoicesId;
    private final String consumerGroupId;
    private final Thread thread = new Thread(this::poll, "billing");
    private volatile boolean running = true;

    /** A real application would keep these in its database. */
    private final Set<String> billed = new HashSet<>();

    public BillingWorker(QueueClient client, String ordersId, String consumerGroupId, String invoicesId) {
        this.client = client;
        this.ordersId = ordersId;
        this.consumerGroupId = consumerGroupId;
        this.invoicesId = invoicesId;
    }

    public void start() {
        thread.start();
    }

    public void stop() throws InterruptedException {
        running = false;
        thread.join();
    }

    private void poll() {
        var request = GetMessagesRequest.builder().queueId(ordersId).consumerGroupId(consumerGroupId).build();
        while (running) {
            try {
                for (GetMessage message : client.getMessages(request).getGetMessages().getMessages()) {
                    bill(JSON.fromJson(message.getContent(), Order.class));
                    delete(message);
                }
            } catch (RuntimeException e) {
                log.log(Level.WARNING, "Will try again: {0}", e.getMessage());
            }
        }
    }

    private void bill(Order order) {
        if (order.amount() < 0) {
            throw new IllegalArgumentException("Order " + order.id() + " has a negative amount");
        }
        if (!billed.contains(order.id())) {
            send(new Invoice(order.id(), order.amount()));
            billed.add(order.id());
        }
    }

    private void send(Invoice invoice) {
        var message = PutMessagesDetailsEntry.builder().content(JSON.toJson(invoice)).build();
        client.putMessages(PutMessagesRequest.builder()
                .queueId(invoicesId)
                .putMessagesDetails(PutMessagesDetails.builder().messages(List.of(message)).build())
                .build());
    }

    private void delete(GetMessage message) {
        client.deleteMessage(DeleteMessageRequest.builder()
                .queueId(ordersId)
                .consumerGroupId(consumerGroupId)
                .messageReceipt(message.getReceipt())
                .build());
    }
}
