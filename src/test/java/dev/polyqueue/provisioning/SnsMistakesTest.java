package dev.polyqueue.provisioning;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mistakes in the section {@code sns}. Each is reported once, at the value that is wrong. */
class SnsMistakesTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {name: ^t.fifo}                                  | add FifoTopic: true
            {name: ^t, FifoTopic: true}                      | change it to t.fifo
            {name: t, ContentBasedDeduplication: ^true}      | is only for FIFO topics
            {name: t, MaximumMessageSize: ^5}                | MaximumMessageSize: 5 is not an integer between
            {name: t, DeliveryPolicy: ^{https: {}}}          | DeliveryPolicy: Unexpected JSON member: https
            {name: t, tags: ^{"": x}}                        | 128
            {name: t, tags: ^{team: "a,b"}}                  | contain invalid characters
            {name: t}, ^{name: t}                            | is already declared at
            """)
    void aMistakeInATopicIsReportedAtItsValue(String topics, String text) {
        QueueFileFixture.assertMistake(folder, "sns: {topics: [" + topics + "]}", text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ^{RawMessageDelivery: true}                                | either queue, function, or Protocol and Endpoint
            ^{queue: q, function: f}                                   | either queue, function, or Protocol and Endpoint
            {function: ^"a b"}                                         | function must be a function name
            {function: f, RawMessageDelivery: ^true}                   | does not support raw message delivery
            {queue: ^"arn:aws:sqs:us-east-1:000000000000:q"}           | queue must be a queue name
            {queue: ^q.fifo}                                           | can not be subscribed to standard SNS topics
            {Protocol: ^ftp, Endpoint: x}                              | does not support this protocol string: ftp
            {Protocol: http, Endpoint: ^"http://a b"}                  | Endpoint is not valid
            {Protocol: http, Endpoint: ^"http://h/****?subscription=2"} | replace it with the real URL
            {Protocol: https, Endpoint: ^"https://u:****@h"}           | replace it with the real URL
            {queue: q, FilterPolicy: ^{a: b}}                          | FilterPolicy: "a" must be an object or an array
            {queue: q, FilterPolicy: ^{a: {b: [c]}}}                   | does not support nested filter policy
            {queue: q, deadLetterQueue: ^d.fifo}                       | must use a standard queue
            {queue: q, deadLetterQueue: ^d, RedrivePolicy: {}}         | remove one of them
            {queue: q, RedrivePolicy: ^{deadLetterTargetArn: "arn:aws:sqs:us-east-1:000000000000:d", \
            maxReceiveCount: 1}}                                       | Attribute maxReceiveCount is unknown
            {queue: q}, ^{Protocol: SQS, Endpoint: "arn:aws:sqs:us-east-1:000000000000:q"} | is already declared at
            """)
    void aMistakeInASubscriptionIsReportedAtItsValue(String subscriptions, String text) {
        QueueFileFixture.assertMistake(
                folder, "sns: {topics: [{name: t, subscriptions: [" + subscriptions + "]}]}", text);
    }
}
