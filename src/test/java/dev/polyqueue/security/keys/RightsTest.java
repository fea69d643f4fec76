package dev.polyqueue.security.keys;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RightsTest {

    private final Rights rights = new Rights(List.of("sqs:Send*"), List.of("team-*", "orders"));

    /** A name in another case belongs to another queue. */
    @ParameterizedTest
    @CsvSource({"orders, true", "team-a, true", "Orders, false", "TEAM-a, false", "orders-2, false", "my-team-a, false"
    })
    void aPatternMustMatchAQueuesWholeNameInTheSameCase(String queue, boolean allowed) {
        assertThat(rights.allowsQueue(queue)).isEqualTo(allowed);
    }

    @ParameterizedTest
    @CsvSource({"sqs:SendMessage, true", "SQS:sendmessage, true", "sqs:PurgeQueue, false", "mns:SendMessage, false"})
    void theCaseOfAnActionDoesNotMatter(String action, boolean allowed) {
        assertThat(rights.allowsAction(action)).isEqualTo(allowed);
    }
}
