package dev.polyqueue.api.aws.sqs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.platform.web.TestExchange;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Contract(value = "1.9", evidence = Evidence.ASSUMED)
class CorsTest {

    private final TestExchange exchange = new TestExchange("OPTIONS", "/", 9324);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://localhost:3000",
                "https://localhost",
                "http://app.localhost:8080",
                "http://127.0.0.1:5173",
                "http://[::1]:5173"
            })
    void originsOnLocalhostAreAllowed(String origin) {
        from(origin);

        assertThat(cors("localhost").admits(exchange.request(), exchange.response()))
                .isTrue();
        assertThat(exchange.responseHeader("Access-Control-Allow-Origin")).isEqualTo(origin);
        assertThat(exchange.responseHeader("Vary")).isEqualTo("Origin");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://evil.example",
                "https://localhost.evil.example",
                "http://evil.example:127.0.0.1",
                "http://notlocalhost",
                "http://127.0.0.1.evil.example",
                "ftp://localhost",
                "localhost",
                "null",
                ""
            })
    void originsOtherThanLocalhostAreRefused(String origin) {
        from(origin);

        assertThat(cors("localhost").admits(exchange.request(), exchange.response()))
                .isFalse();
        assertThat(exchange.responseHeader("Access-Control-Allow-Origin")).isNull();
    }

    @Test
    void onlyConfiguredOriginsAreAllowed() {
        from("https://b.example");
        cors("https://a.example").answerOptions(exchange.request(), exchange.response());
        assertThat(exchange.responseHeader("Access-Control-Allow-Origin")).isNull();
        assertThat(exchange.responseHeader("Access-Control-Allow-Methods")).isNull();

        from("https://a.example");
        cors("https://a.example").answerOptions(exchange.request(), exchange.response());
        assertThat(exchange.responseHeader("Access-Control-Allow-Origin")).isEqualTo("https://a.example");
        assertThat(exchange.responseHeader("Vary")).isEqualTo("Origin");
    }

    @Test
    void theWildcardAllowsEveryOrigin() {
        from("https://b.example");

        assertThat(cors("*").admits(exchange.request(), exchange.response())).isTrue();
        assertThat(exchange.responseHeader("Access-Control-Allow-Origin")).isEqualTo("*");
    }

    @Test
    void theServersOwnOriginIsAllowed() {
        from("https://queues.example:8443");
        exchange.header("Host", "queues.example:8443");

        assertThat(cors().admits(exchange.request(), exchange.response())).isTrue();
    }

    /** Whoever owns a name can let it lead to this server after a browser has loaded a page from there. */
    @Test
    void aPageWhoseOwnNameLeadsToThisServerIsRefused() {
        exchange.header("Host", "elsewhere.example:9324");
        assertThat(cors().admits(exchange.request(), exchange.response()))
                .as("a program")
                .isTrue();

        from("http://elsewhere.example:9324");
        assertThat(cors().admits(exchange.request(), exchange.response())).isFalse();
        assertThat(cors("http://elsewhere.example:9324").admits(exchange.request(), exchange.response()))
                .isTrue();
    }

    /** Browsers send no Origin header when another site embeds an image or links to the server. */
    @Test
    void crossSiteRequestsWithoutAnOriginHeaderAreRefused() {
        assertThat(cors("localhost").admits(exchange.request(), exchange.response()))
                .isTrue();
        exchange.header("Sec-Fetch-Site", "cross-site");
        assertThat(cors("localhost").admits(exchange.request(), exchange.response()))
                .isFalse();
        assertThat(cors("*").admits(exchange.request(), exchange.response())).isTrue();
    }

    @Test
    void requestsWithoutAnOriginHeaderGetNoCorsHeaders() {
        cors("*").answerOptions(exchange.request(), exchange.response());

        assertThat(exchange.responseHeader("Access-Control-Allow-Origin")).isNull();
        assertThat(exchange.responseHeader("Allow")).contains("OPTIONS");
    }

    private static Cors cors(String... origins) {
        return new Cors(List.of(origins));
    }

    private void from(String origin) {
        exchange.header("Origin", origin);
    }
}
