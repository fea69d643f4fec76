package dev.polyqueue.engine.message.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NumberSpellingsTest {

    private static boolean passesScans(NumberSpellings spellings, String body) {
        return spellings.digits().stream()
                .map(like -> like.replace(".", "[.]").replace("_", ".").replace("%", ".*"))
                .anyMatch(body::matches);
    }

    @Test
    void everySpellingIsACandidate() {
        Random random = new Random(149);
        for (int i = 0; i < 3_000; i++) {
            BigInteger digits = new BigInteger(random.nextInt(1, i % 10 == 0 ? 200 : 24), random);
            BigDecimal number = new BigDecimal(digits, random.nextInt(-6, 9));
            int exponent = random.nextInt(-8, 9);
            BigDecimal mantissa = number.scaleByPowerOfTen(-exponent).stripTrailingZeros();
            String body = "{\"n\":%s%s}"
                    .formatted(
                            mantissa.setScale(Math.max(0, mantissa.scale()) + random.nextInt(3))
                                    .toPlainString(),
                            exponent == 0 ? "" : (random.nextBoolean() ? "e%d" : "E%+03d").formatted(exponent));
            NumberSpellings spellings = NumberSpellings.of(number.toString());

            assertThat(passesScans(spellings, body))
                    .as("%s in %s", number, body)
                    .isTrue();
            assertThat(body).containsPattern(spellings.pattern());
        }
    }

    @ParameterizedTest
    @CsvSource({"1000, 999", "1000, 21.5", "4711, 4.7E3", "123456, 123999"})
    void otherNumbersAreSparedThePattern(String sought, String other) {
        assertThat(passesScans(NumberSpellings.of(sought), other)).isFalse();
    }

    @Test
    void aUuidThatEndsLikeAnExponentIsNoCandidate() {
        assertThat("\"471c0a52-77aa-4c0d-9d2f-6b1c83a72e19\"")
                .doesNotContainPattern(NumberSpellings.of("4711").pattern());
    }
}
