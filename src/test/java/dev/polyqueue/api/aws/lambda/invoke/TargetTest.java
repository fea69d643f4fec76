package dev.polyqueue.api.aws.lambda.invoke;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TargetTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            http://a_b:1/2015-03-31/functions/f-1/invocations,  http://a_b:1/2015-03-31/functions/f-1/invocations
            https://a/key/2015-03-31/functions/f/invocations,   https://a/****/2015-03-31/functions/f/invocations
            http://[::1]:1/key/invocations,                     http://[::1]:1/****/invocations
            http://user:key@a/invocations,                      http://****@a/invocations
            http://key@a_b/key?key,                             http://****@a_b/****
            http://a,                                           http://a
            """)
    void aUrlIsShownWithoutThePartsThatMayBeSecret(String url, String shown) {
        assertThat(Target.withoutSecrets(url)).isEqualTo(shown);
    }
}
