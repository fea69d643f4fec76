package dev.polyqueue.resilience;

import static dev.polyqueue.resilience.RawCalls.element;
import static dev.polyqueue.resilience.RawCalls.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import jakarta.persistence.EntityManagerFactory;
import org.hibernate.SessionFactory;
import org.hibernate.stat.Statistics;
import org.junit.jupiter.api.Test;

/** The statements that Hibernate runs to create and delete a queue, and to subscribe one. */
@UsesExclusiveServer
class QueueStatementsIT {

    /** A check of the name, two IDs and two rows. Then the locked queue, its consumer groups, and the deletion. */
    private static final int CREATE_AND_DELETE = 5 + 3;

    /** The topic and the endpoint, before and under the lock, an ID and two rows. Then two reads and two writes. */
    private static final int SUBSCRIBE_AND_UNSUBSCRIBE = 7 + 4;

    private final TestServer server = SharedServer.EXCLUSIVE.get();
    private final RawCalls calls = new RawCalls(server.url());

    @Test
    void aNewQueueIsNotReadBackAndGoesWithItsConsumerGroupInOneStatement() {
        assertThat(statements(() -> {
                    String url = element(calls.sqs("CreateQueue&QueueName=short-lived"), "QueueUrl");
                    ok(calls.sqs("DeleteQueue&QueueUrl=" + url));
                }))
                .isEqualTo(CREATE_AND_DELETE);
    }

    @Test
    void creatingAnExistingQueueAgainRunsNoStatement() {
        assertThat(statements(() -> ok(calls.sqs("CreateQueue&QueueName=created-before-each-send"))))
                .isZero();
    }

    @Test
    void aSubscriptionIsLookedUpOnceUnderTheLockAndNotReadBack() {
        String subscribe = "Subscribe&Protocol=sqs&Endpoint=arn:aws:sqs:us-east-1:000000000000:any&TopicArn="
                + element(calls.sns("CreateTopic&Name=counted"), "TopicArn");

        assertThat(statements(() -> {
                    String arn = element(calls.sns(subscribe), "SubscriptionArn");
                    ok(calls.sns("Unsubscribe&SubscriptionArn=" + arn));
                }))
                .isEqualTo(SUBSCRIBE_AND_UNSUBSCRIBE);
    }

    /** The lowest of several counts, because a queue's deletion also makes the server refresh its caches. */
    private long statements(Runnable requests) {
        Statistics hibernate = server.bean(EntityManagerFactory.class)
                .unwrap(SessionFactory.class)
                .getStatistics();
        long[] fewest = {Long.MAX_VALUE};
        server.withoutJobs(() -> {
            hibernate.setStatisticsEnabled(true);
            try {
                for (int i = 0; i < 10; i++) {
                    hibernate.clear();
                    requests.run();
                    fewest[0] = Math.min(fewest[0], hibernate.getPrepareStatementCount());
                }
            } finally {
                hibernate.setStatisticsEnabled(false);
            }
        });
        return fewest[0];
    }
}
