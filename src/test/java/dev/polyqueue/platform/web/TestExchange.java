package dev.polyqueue.platform.web;

import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.platform.settings.TlsSettings;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A request that came from no client, and its response. */
public final class TestExchange {

    private final InetSocketAddress address;
    private final HttpRequest head;
    private final HttpConnection connection;
    private final ApiResponse response;

    /** @param port the port at which the server seems to have got the request, on the IPv6 address of this machine */
    public TestExchange(String method, String target, int port) {
        address = new InetSocketAddress("::1", port);
        head = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.valueOf(method), target);
        EmbeddedChannel channel = new EmbeddedChannel() {
            @Override
            protected SocketAddress localAddress0() {
                return address;
            }
        };
        RequestDispatcher dispatcher = new RequestDispatcher(
                List.of(),
                Stream::empty,
                new ServletForwarder(() -> CompletableFuture.completedFuture(address)),
                Runnable::run,
                Clock.systemUTC(),
                new AllowedHosts(List.of("queues.example")),
                new Tls(new TlsSettings(null, null, null)),
                new MemoryBudget(MemoryBudget.MIN_BYTES));
        connection = new HttpConnection(channel, dispatcher, false);
        response = new ApiResponse(connection);
    }

    /** Sets a header of the request. */
    public void header(String name, String value) {
        head.headers().set(name, value);
    }

    public ApiRequest request() {
        return new ApiRequest(head, new byte[0], ApiRequest.Body.READ, connection);
    }

    public ApiResponse response() {
        return response;
    }

    /** A header of the response; null if there is none. */
    public @Nullable String responseHeader(String name) {
        return response.headers().get(name);
    }
}
