package dev.polyqueue.testing;

import java.time.Duration;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;

/** How long a test waits for something that must happen. Only a failing test waits that long, so it is generous. */
public final class Patience {

    public static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("patience.seconds", 180));
    public static final int MILLIS = (int) TIMEOUT.toMillis();

    /** For raw sockets. It is below the server's timeouts, so that those can't pass for a response or a close. */
    public static final int SOCKET_MILLIS = 50_000;

    private Patience() {}

    /** By default, the AWS SDK waits 2 s for a connection and 30 s for a response, and then repeats the request. */
    public static UrlConnectionHttpClient.Builder awsHttpClient() {
        return UrlConnectionHttpClient.builder().connectionTimeout(TIMEOUT).socketTimeout(TIMEOUT);
    }
}
