package dev.polyqueue.platform.web;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.timeout.IdleStateEvent;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets up a new connection for the protocol of the client: HTTP/1.1, or HTTP/2 if the client begins with it ("prior knowledge").
 * Requests to upgrade to HTTP/2 are answered over HTTP/1.1.
 */
final class ProtocolDetector extends ByteToMessageDecoder {

    private static final Logger log = LoggerFactory.getLogger(ProtocolDetector.class);

    private static final int MAX_HEADER_BYTES = 64 * 1024;
    private static final HttpDecoderConfig HTTP_1 =
            new HttpDecoderConfig().setMaxInitialLineLength(MAX_HEADER_BYTES).setMaxHeaderSize(MAX_HEADER_BYTES);

    private final RequestDispatcher dispatcher;

    ProtocolDetector(RequestDispatcher dispatcher) {
        this.dispatcher = dispatcher;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        ByteBuf preface = Http2CodecUtil.connectionPrefaceBuf();
        int length = Math.min(in.readableBytes(), preface.readableBytes());
        boolean isHttp2 = ByteBufUtil.equals(in, in.readerIndex(), preface, 0, length);
        if (isHttp2 && length < preface.readableBytes()) {
            return; // wait for the rest
        }
        Channel channel = context.channel();
        boolean secure = Tls.isUsed(channel);
        if (isHttp2) {
            Http2Streams streams = new Http2Streams(dispatcher, secure);
            channel.pipeline()
                    .addLast(
                            Http2FrameCodecBuilder.forServer()
                                    .initialSettings(
                                            Http2Settings.defaultSettings().maxHeaderListSize(MAX_HEADER_BYTES))
                                    .build(),
                            new Http2MultiplexHandler(new ChannelInitializer<>() {
                                @Override
                                protected void initChannel(Channel stream) {
                                    streams.add(stream);
                                }
                            }),
                            streams);
        } else {
            channel.pipeline().addLast(new HttpServerCodec(HTTP_1), new HttpConnection(channel, dispatcher, secure));
        }
        channel.pipeline().remove(this);
    }

    /** The client has left, or is silent, before it has shown its protocol. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
        if (event instanceof ChannelInputShutdownEvent || event instanceof IdleStateEvent) {
            context.close();
        } else {
            super.userEventTriggered(context, event);
        }
    }

    /** The client has disconnected, or has refused the server's certificate, before it sent a request. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        log.debug("Closed a connection after an error", failure);
        context.close();
    }
}
