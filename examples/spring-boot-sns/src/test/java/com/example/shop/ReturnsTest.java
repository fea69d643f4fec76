package com.example.shop;

import static dev.polyqueue.junit.Events.sent;
import static org.springframework.boot.test.context.SpringBootTest.WebEnvironment.RANDOM_PORT;

import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.junit.PolyqueueTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import software.amazon.awssdk.services.sns.SnsClient;

@SpringBootTest(webEnvironment = RANDOM_PORT, properties = "spring.cloud.aws.sns.verification=false")
@PolyqueueTest(queues = "queues.yaml")
class ReturnsTest {

    @Test
    void aReturnIsCredited(@Autowired SnsClient sns, @LocalServerPort int port, Polyqueue polyqueue) {
        String topic = sns.createTopic(create -> create.name("returns")).topicArn();
        sns.subscribe(to -> to.topicArn(topic).protocol("http").endpoint("http://localhost:" + port + "/returns"));
        polyqueue.expect(sent("invoices").body("Returns are open")); // the endpoint has confirmed

        sns.publish(publish -> publish.topicArn(topic).message("42"));

        polyqueue.expect(sent("invoices").body("Credit for order 42"));
    }
}
