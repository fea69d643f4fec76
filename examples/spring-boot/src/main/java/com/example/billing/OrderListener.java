package com.example.billing;

import io.awspring.cloud.sqs.annotation.SqsListener;
import io.awspring.cloud.sqs.operations.SqsTemplate;
import java.util.HashSet;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Sends one invoice for each order. */
@Component
class OrderListener {

    private final SqsTemplate sqs;

    /** A real application would keep these in its database. */
    private final Set<String> billed = new HashSet<>();

    OrderListener(SqsTemplate sqs) {
        this.sqs = sqs;
    }

    @SqsListener("orders")
    synchronized void bill(Order order) {
        if (order.amount() < 0) {
            throw new IllegalArgumentException("Order " + order.id() + " has a negative amount");
        }
        if (!billed.contains(order.id())) {
            sqs.send("invoices", new Invoice(order.id(), order.amount()));
            billed.add(order.id());
        }
    }
}
