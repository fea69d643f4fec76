package com.example.shop;

import io.awspring.cloud.sns.annotation.endpoint.NotificationMessageMapping;
import io.awspring.cloud.sns.annotation.endpoint.NotificationSubscriptionMapping;
import io.awspring.cloud.sns.annotation.handlers.NotificationMessage;
import io.awspring.cloud.sns.handlers.NotificationStatus;
import io.awspring.cloud.sqs.operations.SqsTemplate;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.RequestMapping;

/** Gets the messages of a topic over HTTP. */
@Controller
@RequestMapping("/returns")
class ReturnsEndpoint {

    private final SqsTemplate sqs;

    ReturnsEndpoint(SqsTemplate sqs) {
        this.sqs = sqs;
    }

    @NotificationSubscriptionMapping
    void confirm(NotificationStatus status) {
        status.confirmSubscription();
        sqs.send("invoices", "Returns are open");
    }

    @NotificationMessageMapping
    void credit(@NotificationMessage String orderId) {
        sqs.send("invoices", "Credit for order " + orderId);
    }
}
