package dev.polyqueue.platform.spelling;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpellingTest {

    @ParameterizedTest
    @CsvSource({
        "visibility_timeout, VisibilityTimeout, true, true",
        "Sqs, SQS, true, true",
        "prot, port, true, true",
        "VisibiltyTimout, VisibilityTimeout, true, true",
        "VisibiltyTimot, VisibilityTimeout, false, true",
        "SNS, SQS, false, true",
        "host, port, false, true",
        "fifo, FifoQueue, false, true",
        "QueueOwner, QueueName, false, false",
        "que, FifoQueue, false, false",
    })
    void aSuggestionMayBeFurtherAwayThanACorrection(String written, String known, boolean alike, boolean suggested) {
        assertThat(Spelling.correction(written, Stream.of(known)).isPresent()).isEqualTo(alike);
        assertThat(Spelling.suggestion(written, Stream.of(known)).isPresent()).isEqualTo(suggested);
    }

    @Test
    void theClosestNameWins() {
        assertThat(Spelling.suggestion("fifo", Stream.of("FifoThroughputLimit", "FifoQueue")))
                .contains("FifoQueue");
        assertThat(Spelling.correction("order_ids", Stream.of("orderId", "order_id")))
                .contains("order_id");
    }

    @Test
    void veryLongNamesAreNotCompared() {
        String name = "a".repeat(1_000_000);
        assertThat(Spelling.correction(name, Stream.of(name + "b"))).isEmpty();
        assertThat(Spelling.suggestion(name, Stream.of(name + "b"))).isEmpty();
    }
}
