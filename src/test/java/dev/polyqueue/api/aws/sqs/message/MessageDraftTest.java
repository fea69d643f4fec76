package dev.polyqueue.api.aws.sqs.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.aws.Limits;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Contract(value = "2.11", evidence = Evidence.RECORDED)
class MessageDraftTest {

    @Test
    void groupAndDeduplicationIdsAllowLettersDigitsAndPunctuation() {
        assertThat(isId("azAZ09!\"#$%&'()*+,-./:;<=>?@[\\]^_`{|}~")).isTrue();
        assertThat(isId("x".repeat(128))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "a b", "é", "\u007f", "a\n", "😀"})
    void groupAndDeduplicationIdsWithOtherCharactersAreRefused(String id) {
        assertThat(isId(id)).isFalse();
    }

    @Test
    void groupAndDeduplicationIdsOver128CharactersAreRefused() {
        assertThat(isId("x".repeat(129))).isFalse();
    }

    private static boolean isId(String id) {
        return id.matches(Limits.ID);
    }
}
