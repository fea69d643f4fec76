package dev.polyqueue.api.aws.sqs.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.polyqueue.api.aws.error.AwsErrorShape;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.error.ErrorShape;
import dev.polyqueue.api.aws.sqs.SqsErrorShape;
import dev.polyqueue.api.aws.sqs.SqsValidator;
import dev.polyqueue.api.aws.sqs.batch.SqsBatch;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import jakarta.validation.Validation;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

@Contract(value = "2.12", evidence = Evidence.RECORDED)
class BatchTest {

    private static final SqsValidator VALIDATOR = new SqsValidator(Validation.buildDefaultValidatorFactory());

    private static final String BAD_ID = "A batch entry id can only contain alphanumeric characters, hyphens and "
            + "underscores. It can be at most 80 letters long.";

    @Test
    void batchesOfOneToTenDistinctIdsAreAccepted() {
        assertThatCode(() -> check("a")).doesNotThrowAnyException();
        assertThatCode(() -> check("0", "1", "2", "3", "4", "5", "6", "7", "8", "9-_".repeat(26) + "xx"))
                .doesNotThrowAnyException();
    }

    @Test
    void emptyBatchesAndBatchesOfElevenAreRefused() {
        assertRefused(
                SqsErrorShape.EMPTY_BATCH_REQUEST,
                "There should be at least one SendMessageBatchRequestEntry in the request.");
        assertRefused(
                SqsErrorShape.TOO_MANY_ENTRIES,
                "Maximum number of entries per request are 10. You have sent 11.",
                Collections.nCopies(11, "a:b").toArray(String[]::new));
    }

    @Test
    void malformedBatchEntryIdsAreRefused() {
        assertRefused(SqsErrorShape.INVALID_BATCH_ENTRY_ID, BAD_ID, "");
        assertRefused(SqsErrorShape.INVALID_BATCH_ENTRY_ID, BAD_ID, "a:b");
        assertRefused(SqsErrorShape.INVALID_BATCH_ENTRY_ID, BAD_ID, "a", "a b", "a");
        assertRefused(SqsErrorShape.INVALID_BATCH_ENTRY_ID, BAD_ID, "x".repeat(81));
    }

    @Test
    @Contract(value = "2.12", evidence = Evidence.REPORTED)
    void repeatedAndMissingBatchEntryIdsAreRefused() {
        assertRefused(SqsErrorShape.BATCH_ENTRY_IDS_NOT_DISTINCT, "Id b repeated.", "a", "b", "b", "a");
        assertRefused(
                AwsErrorShape.MISSING_PARAMETER,
                "The request must contain the parameter SendMessageBatchRequestEntry.2.Id.",
                "a",
                null);
    }

    private static void assertRefused(ErrorShape shape, String text, String... ids) {
        AwsException refusal = catchThrowableOfType(AwsException.class, () -> check(ids));
        assertThat(refusal).hasMessage(text);
        assertThat(refusal.shape()).isEqualTo(shape);
    }

    private static void check(String... ids) {
        List<SendMessageBatchRequestEntry> entries = Arrays.stream(ids)
                .map(id -> new SendMessageBatchRequestEntry(id, "x", null, null, null, Map.of(), Map.of()))
                .toList();
        VALIDATOR.check(new SendMessageBatchRequest("q", entries));
        new SqsBatch<>(entries, VALIDATOR);
    }
}
