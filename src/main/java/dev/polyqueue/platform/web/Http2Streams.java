package dev.polyqueue.platform.web;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import io.netty.handler.timeout.IdleStateEvent;
import java.util.HashSet;
import java.util.Set;

/** The streams of an HTTP/2 connection. Closes the connection when its client has left, or is silent and waits for nothing. */
final class Http2Streams extends ChannelInboundHandlerAdapter {

    private final RequestDispatcher dispatcher;
    private final boolean secure;
    private final Set<HttpConnection> streams = new HashSet<>();

    /** @param secure whether the connection is encrypted */
    Http2Streams(RequestDispatcher dispatcher, boolean secure) {
        this.dispatcher = dispatcher;
        this.secure = secure;
    }

    /** Serves a new stream. Called by the thread of the connection. */
    void add(Channel channel) {
        HttpConnection stream = new HttpConnection(channel, dispatcher, secure);
        streams.add(stream);
        channel.closeFuture().addListener(closed -> streams.remove(stream));
        channel.pipeline().addLast(new Http2StreamFrameToHttpObjectCodec(true), stream);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent
                || event instanceof IdleStateEvent && streams.stream().noneMatch(HttpConnection::awaitsResponse)) {
            context.close();
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        if (HttpConnection.isOfNetwork(failure)) {
            context.close();
        } else {
            context.fireExceptionCaught(failure);
        }
    }
}
