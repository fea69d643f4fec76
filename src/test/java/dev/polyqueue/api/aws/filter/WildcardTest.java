package dev.polyqueue.api.aws.filter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class WildcardTest {

    /** With {@code String.indexOf}, this takes minutes. */
    @Test
    @Timeout(30)
    void aPatternThatAlmostMatchesEverywhereTakesLinearTime() {
        Wildcard pattern = Wildcard.parse("*" + "a".repeat(250_000) + "b*");

        assertThat(pattern.matches("a".repeat(4_000_000))).isFalse();
        assertThat(pattern.matches("a".repeat(4_000_000) + "b")).isTrue();
    }

    @Test
    void wildcardsAgreeWithRegularExpressions() {
        Random random = new Random(1);
        for (int i = 0; i < 5_000; i++) {
            String pattern = randomText(random, 2) + "*" + randomText(random, 7) + "*" + randomText(random, 3) + "*"
                    + randomText(random, 2);
            String text = randomText(random, 40);

            assertThat(Wildcard.parse(pattern).matches(text))
                    .as("%s on %s", pattern, text)
                    .isEqualTo(text.matches(pattern.replace("*", ".*")));
        }
    }

    private static String randomText(Random random, int bound) {
        return random.ints(random.nextInt(bound), 'a', 'c')
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }
}
