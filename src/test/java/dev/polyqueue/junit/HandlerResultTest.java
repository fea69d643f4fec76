package dev.polyqueue.junit;

import static org.assertj.core.api.Assertions.assertThat;

import com.amazonaws.services.lambda.runtime.events.SQSBatchResponse;
import com.amazonaws.services.lambda.runtime.events.SQSBatchResponse.BatchItemFailure;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HandlerResultTest {

    record Failure(String itemIdentifier) {}

    static class WithField {
        public final Failure[] batchItemFailures = {new Failure("a")};
    }

    @Test
    void failuresAreFoundInEveryKindOfResult() {
        assertThat(List.of(
                        new SQSBatchResponse(List.of(new BatchItemFailure("a"))),
                        Map.of("batchItemFailures", List.of(Map.of("itemIdentifier", "a"))),
                        new WithField()))
                .extracting(HandlerResult::toJson)
                .containsOnly("{\"batchItemFailures\":[{\"itemIdentifier\":\"a\"}]}");
    }

    @Test
    void otherResultsKeepTheirShape() {
        assertThat(HandlerResult.toJson(null)).isEqualTo("null");
        assertThat(HandlerResult.toJson("done")).isEqualTo("\"done\"");
        assertThat(HandlerResult.toJson(new SQSBatchResponse())).isEqualTo("{\"batchItemFailures\":null}");
        assertThat(HandlerResult.toJson(Map.of("batchItemFailures", List.of("a", Map.of("id", "b")))))
                .isEqualTo("{\"batchItemFailures\":[\"a\",{\"itemIdentifier\":null}]}");
    }
}
