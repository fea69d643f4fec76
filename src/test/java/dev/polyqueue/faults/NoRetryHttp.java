package dev.polyqueue.faults;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.http.io.support.ClassicRequestBuilder;
import org.apache.hc.core5.util.Timeout;

/**
 * Sends requests to one server, each at most once. The SDKs and both HTTP clients of the JDK repeat some requests by
 * themselves, which the history would not show.
 *
 * @param timeout after which the client hangs up
 */
record NoRetryHttp(CloseableHttpClient client, String serverUrl, Duration timeout) {

    private static final int MAX_CONNECTIONS = 200;
    private static final Pattern ERROR_CODE = Pattern.compile("(?:\"__type\":\"[^#\"]*#|\"code\":\"|<Code>)([\\w.]+)");

    record Response(int status, String body, List<Header> headers) {

        String header(String name) {
            return headers.stream()
                    .filter(header -> header.getName().equalsIgnoreCase(name))
                    .findFirst()
                    .orElseThrow()
                    .getValue();
        }

        /** The error code in the format of any API, or an empty text. */
        String errorCode() {
            Matcher code = ERROR_CODE.matcher(body);
            return code.find() ? code.group(1) : "";
        }

        boolean isError(int expectedStatus, String expectedCode) {
            return status == expectedStatus && errorCode().equals(expectedCode);
        }

        /** Returns the body of a success. */
        String success() throws ErrorResponseException {
            if (status / 100 != 2) {
                throw new ErrorResponseException(status + " " + errorCode());
            }
            return body;
        }
    }

    /** An error that does not tell whether the request took effect. */
    static final class ErrorResponseException extends IOException {

        ErrorResponseException(String statusAndCode) {
            super(statusAndCode);
        }
    }

    static CloseableHttpClient newClient() {
        return HttpClients.custom()
                .disableAutomaticRetries()
                .disableRedirectHandling()
                .setConnectionManager(PoolingHttpClientConnectionManagerBuilder.create()
                        .setMaxConnPerRoute(MAX_CONNECTIONS)
                        .setMaxConnTotal(MAX_CONNECTIONS)
                        .build())
                .build();
    }

    ClassicRequestBuilder request(String method, String pathAndQuery) {
        return ClassicRequestBuilder.create(method).setUri(serverUrl + pathAndQuery);
    }

    Response send(ClassicRequestBuilder request) throws IOException {
        HttpClientContext context = HttpClientContext.create();
        context.setRequestConfig(
                RequestConfig.custom().setResponseTimeout(Timeout.of(timeout)).build());
        return client.execute(
                request.build(),
                context,
                response -> new Response(
                        response.getCode(),
                        response.getEntity() == null
                                ? ""
                                : EntityUtils.toString(response.getEntity(), StandardCharsets.UTF_8),
                        List.of(response.getHeaders())));
    }
}
