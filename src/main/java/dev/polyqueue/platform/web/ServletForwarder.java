package dev.polyqueue.platform.web;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.net.SocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards requests to the servlet container, which listens on this machine only, and sends its responses back as they arrive. All
 * pages and endpoints of Spring are there.
 */
final class ServletForwarder {

    private static final Logger log = LoggerFactory.getLogger(ServletForwarder.class);

    private final Supplier<CompletableFuture<SocketAddress>> address;

    /** @param address where the servlet container listens, once it does */
    ServletForwarder(Supplier<CompletableFuture<SocketAddress>> address) {
        this.address = address;
    }

    /** @param unreachable called if the servlet container does not respond */
    void forward(ApiRequest request, Runnable unreachable) {
        address.get().whenComplete((started, failure) -> {
            if (failure == null) {
                forward(request, started, unreachable);
            } else {
                unreachable.run();
            }
        });
    }

    private static void forward(ApiRequest request, SocketAddress address, Runnable unreachable) {
        HttpConnection client = request.connection();
        new Bootstrap()
                .group(client.channel().eventLoop())
                .channel(NioSocketChannel.class)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(new HttpClientCodec(), new Relay(client, unreachable));
                    }
                })
                .connect(address)
                .addListener((ChannelFuture connected) -> {
                    if (connected.isSuccess()) {
                        connected.channel().writeAndFlush(copyOf(request));
                    } else {
                        unreachable.run();
                    }
                });
    }

    private static HttpRequest copyOf(ApiRequest request) {
        HttpRequest head = request.head();
        HttpHeaders headers = head.headers().copy();
        headers.remove(HttpHeaderNames.TRANSFER_ENCODING);
        headers.remove(HttpHeaderNames.EXPECT);
        headers.remove(HttpHeaderNames.UPGRADE);
        headers.set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        headers.set(ForwarderValve.HEADER, ForwarderValve.SECRET);
        if (request.body().length > 0) {
            headers.set(HttpHeaderNames.CONTENT_LENGTH, request.body().length);
        }
        return new DefaultFullHttpRequest(
                head.protocolVersion(),
                head.method(),
                head.uri(),
                Unpooled.wrappedBuffer(request.body()),
                headers,
                DefaultHttpHeadersFactory.trailersFactory().newEmptyHeaders());
    }

    /** Sends the response of the servlet container to the client. */
    private static final class Relay extends SimpleChannelInboundHandler<HttpObject> {

        private final HttpConnection client;
        private final Runnable unreachable;
        private boolean begun;
        private boolean ended;

        Relay(HttpConnection client, Runnable unreachable) {
            this.client = client;
            this.unreachable = unreachable;
        }

        /** A response that never ends, such as a stream of events, must not outlast its client. */
        @Override
        public void channelActive(ChannelHandlerContext context) {
            ChannelFuture clientClosed = client.channel().closeFuture();
            ChannelFutureListener close = closed -> context.close();
            clientClosed.addListener(close);
            context.channel().closeFuture().addListener(closed -> clientClosed.removeListener(close));
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
            if (part instanceof HttpResponse response) {
                begun = true;
                if (endsWithConnection(response)) {
                    client.closeAfterResponse();
                }
                client.begin(response);
            }
            ChannelFuture written = client.channel().writeAndFlush(ReferenceCountUtil.retain(part));
            if (part instanceof LastHttpContent) {
                ended = true;
                client.finish(written, () -> {});
                context.close();
            } else if (!client.channel().isWritable()) {
                context.channel().config().setAutoRead(false);
                written.addListener(done -> context.channel().config().setAutoRead(true));
            }
        }

        private static boolean endsWithConnection(HttpResponse response) {
            return !HttpUtil.isContentLengthSet(response)
                    && !HttpUtil.isTransferEncodingChunked(response)
                    && response.status().code() != 204
                    && response.status().code() != 304;
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            if (!begun) {
                unreachable.run();
            } else if (!ended) {
                client.close();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            log.debug("Closed a connection after an error", failure);
            context.close();
        }
    }
}
