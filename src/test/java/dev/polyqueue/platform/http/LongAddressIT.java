package dev.polyqueue.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.SharedServer;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

/** Lists repeat the caller's address in every entry, so its length is limited. */
class LongAddressIT {

    private static final String OCI = "/20210201/queues?compartmentId=c";
    private static final String MNS = "/queues";
    private static final String MNS_MANAGEMENT = "/?Action=ListQueue&Version=2022-01-19";
    private static final List<String> PATHS = List.of("/?Action=ListQueues", OCI, MNS, MNS_MANAGEMENT, "/console/");

    private static final String HOST = "localhost";
    private static final int ROOM = 1_000 - ("http://" + HOST).length();
    private static final String LONG_HOST = "The Host header must not be longer than 260 characters";
    private static final String LONG_URL = "The base URL must not be longer than 1000 characters";

    /** Trusts forwarded headers, and has no keys. */
    private static final SharedServer BEHIND_PROXY = SharedServer.LIMITED;

    @ParameterizedTest
    @FieldSource("PATHS")
    void aHostHasAtMost260Characters(String path) {
        String longest = "a".repeat(243) + ".localhost.:65535";

        assertThat(get(SharedServer.DEFAULT, path, "Host", longest).statusCode())
                .isEqualTo(200);
        assertRefused(get(SharedServer.DEFAULT, path, "Host", "a" + longest), LONG_HOST);
        assertRefused(get(SharedServer.SIGNED, path, "Host", "a".repeat(60_000)), LONG_HOST);
    }

    @ParameterizedTest
    @FieldSource("PATHS")
    void onlyTrustedForwardedHeadersCountTowardTheBaseUrl(String path) {
        String text = "1".repeat(1_000);
        for (String header : List.of(
                "X-Forwarded-Proto: a" + text,
                "X-Forwarded-Host: a" + text,
                "X-Forwarded-Port: " + text,
                "X-Forwarded-Prefix: /" + text,
                "Forwarded: host=a" + text,
                "Forwarded: proto=a" + text)) {
            String[] nameAndValue = header.split(": ", 2);

            assertRefused(get(BEHIND_PROXY, path, nameAndValue), LONG_URL);
            assertThat(get(SharedServer.DEFAULT, path, nameAndValue).statusCode())
                    .isEqualTo(200);
        }
        assertThat(get(BEHIND_PROXY, path, "X-Forwarded-Prefix", prefix(ROOM)).statusCode())
                .isEqualTo(200);
        assertRefused(get(BEHIND_PROXY, path, "X-Forwarded-Prefix", prefix(ROOM + 1)), LONG_URL);
    }

    @ParameterizedTest
    @CsvSource({OCI + ", InvalidParameter", MNS + ", InvalidArgument", MNS_MANAGEMENT + ", InvalidArgument"})
    void aPathPrefixCountsTowardTheBaseUrl(String path, String code) {
        assertThat(get(SharedServer.DEFAULT, prefix(ROOM) + path).statusCode()).isEqualTo(200);

        HttpResponse<String> refused = get(SharedServer.DEFAULT, prefix(ROOM + 1) + path);

        assertRefused(refused, LONG_URL);
        assertThat(refused.body()).contains(code);
        assertRefused(get(BEHIND_PROXY, prefix(500) + path, "X-Forwarded-Prefix", prefix(500)), LONG_URL);
    }

    private static String prefix(int length) {
        return "/" + "p".repeat(length - 1);
    }

    private static void assertRefused(HttpResponse<String> response, String reason) {
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains(reason);
    }

    private static HttpResponse<String> get(SharedServer server, String path, String... header) {
        HttpRequest.Builder request = Http.request(server.get().url() + path).header("Host", HOST);
        if (path.endsWith(MNS)) {
            request.header("x-mns-version", "2015-06-06");
        }
        return Http.send(header.length == 0 ? request : request.setHeader(header[0], header[1]));
    }
}
