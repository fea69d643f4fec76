package dev.polyqueue.api.aws.lambda;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.function.FunctionKey;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointTest {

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
        FunctionKey function = new FunctionKey("1", "region", "f");

        assertThat(new Endpoint(function, URI.create(url), 1, Duration.ZERO, false).urlWithoutSecrets())
                .isEqualTo(shown);
    }
}
