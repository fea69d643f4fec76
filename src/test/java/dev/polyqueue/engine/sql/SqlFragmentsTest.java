package dev.polyqueue.engine.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SqlFragmentsTest {

    private final SqlFragments fragments =
            new SqlFragments(Map.of("limit", 10, "small", "(%s > 0 AND %s < ${limit})", "any", "EXISTS (SELECT %s)"));

    @Test
    void placeholdersAreExpandedInFragmentsAndInArguments() {
        assertThat(fragments.expand("SELECT '{}', $1 WHERE ${any(${small(length(body))})}"))
                .isEqualTo("SELECT '{}', $1 WHERE EXISTS (SELECT (length(body) > 0 AND length(body) < 10))");
    }

    @ParameterizedTest
    @ValueSource(strings = {"${unknown}", "${small}", "${limit(id)}", "${small(id}"})
    void aMistakeInAPlaceholderIsRefused(String statement) {
        assertThatIllegalArgumentException().isThrownBy(() -> fragments.expand(statement));
    }
}
