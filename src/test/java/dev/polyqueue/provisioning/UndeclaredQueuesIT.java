package dev.polyqueue.provisioning;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Subscriptions to queues that no file declares. */
class UndeclaredQueuesIT extends RestartFixture {

    static final String FILE = """
            sqs: {queues: [{name: audit2}]}
            sns:
              topics:
                - name: events
                  subscriptions:
                    - queue: audti2
                    - queue: audit2
                    - queue: mials
            mns:
              queues: [{name: mails}]
              topics:
                - name: news
                  subscriptions:
                    - {name: a, Endpoint: "acs:mns:cn-local:1234567890123456:queues/mials"}
                    - {name: b, Endpoint: "acs:mns:cn-local:1234567890123456:queues/mails"}
            """;

    @Test
    void aStartSubscribesAMissingQueueWithAWarning() {
        assertThat(start(FILE).lines().filter(line -> line.contains("WARN") && line.contains("q.yaml")))
                .satisfiesExactly(
                        line -> assertThat(line)
                                .contains("q.yaml:6:11: the queue \"audti2\" does not exist")
                                .endsWith("did you mean \"audit2\"?"),
                        line -> assertThat(line).contains("q.yaml:8:11: ").endsWith("until it is created"),
                        line -> assertThat(line).contains("q.yaml:14:31: ").endsWith("did you mean \"mails\"?"));
        assertThat(state()).contains("audti2", "queues/mials");
    }

    @Test
    void aStoredQueueGetsNoWarning() {
        startWith(file("other.yaml", "sqs: {queues: [{name: audti2}, {name: mials}]}\nmns: {queues: [{name: mials}]}"));

        assertThat(start(FILE)).contains("Applied ").doesNotContain("does not exist");
    }
}
