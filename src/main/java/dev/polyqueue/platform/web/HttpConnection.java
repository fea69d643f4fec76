package dev.polyqueue.platform.web;

import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.AsciiString;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection of a client, whose requests are answered one after the other. It is read while a request is being answered too,
 * so that the server notices when the client disconnects.
 */
final class HttpConnection extends ChannelInboundHandlerAdapter {

    private static final Logger log = LoggerFactory.getLogger(HttpConnection.class);

    private static final AsciiString DATE = AsciiString.cached("Date");

    /** How long to discard the rest of a refused request: if the server closed at once, the client might not get the response. */
    private static final int MAX_DISCARD_SECONDS = 5;

    private final Channel channel;
    private final RequestDispatcher dispatcher;
    private final boolean secure;
    /** What the client has sent after the request that is being answered. */
    private final Deque<HttpObject> pipelined = new ArrayDeque<>(0);

    /** Memory for the request that is being answered and for its response. */
    private final Queue<Reservation> reservations = new ConcurrentLinkedQueue<>();

    private @Nullable IncomingRequest incoming;
    /** The request that is being answered, or was answered last. */
    private @Nullable IncomingRequest answered;

    private boolean answering;
    private boolean readingPipelined;
    /** Whether the rest of a refused request is still arriving. */
    private boolean discarding;

    private @Nullable String remoteAddress;
    private volatile boolean sending;
    private volatile boolean lastRequest;
    private volatile boolean open = true;

    /** @param secure whether it is encrypted */
    HttpConnection(Channel channel, RequestDispatcher dispatcher, boolean secure) {
        this.channel = channel;
        this.dispatcher = dispatcher;
        this.secure = secure;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object part) {
        if (discarding) {
            ReferenceCountUtil.release(part);
        } else if (answering) {
            pipelined.add((HttpObject) part);
            channel.config().setAutoRead(false);
        } else {
            read((HttpObject) part);
        }
    }

    private void read(HttpObject part) {
        try {
            if (part instanceof HttpRequest head) {
                incoming = new IncomingRequest(head, dispatcher.budget());
                if (incoming.awaitsPermission()) {
                    channel.writeAndFlush(new DefaultFullHttpResponse(
                            HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE, Unpooled.EMPTY_BUFFER));
                }
            }
            if (incoming != null) {
                if (part instanceof HttpContent content) {
                    incoming.add(content);
                }
                if (incoming.isReady()) {
                    answer(incoming);
                }
            }
        } finally {
            ReferenceCountUtil.release(part);
        }
    }

    private void answer(IncomingRequest request) {
        incoming = null;
        answered = request;
        answering = true;
        lastRequest |= !request.allowsAnother();
        discarding = request.isUnread();
        ApiRequest complete = request.toApiRequest(this);
        ApiResponse response = new ApiResponse(this);
        if (request.refusal() == null) {
            dispatcher.dispatch(complete, response);
        } else {
            dispatcher.refuse(complete, request.refusal(), response);
        }
    }

    /** False once the client has closed the connection, or its side of it. */
    boolean isOpen() {
        return open;
    }

    /** Whether the client has reason to be silent: it has not left, and the response to its request has not begun. */
    boolean awaitsResponse() {
        return open && answering && !sending;
    }

    String localAddress() {
        return text((InetSocketAddress) channel.localAddress());
    }

    String remoteAddress() {
        if (remoteAddress == null) {
            remoteAddress = text((InetSocketAddress) channel.remoteAddress());
        }
        return remoteAddress;
    }

    private static String text(InetSocketAddress address) {
        String host = address.getAddress().getHostAddress();
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + address.getPort();
    }

    boolean isSecure() {
        return secure;
    }

    RequestDispatcher dispatcher() {
        return dispatcher;
    }

    ByteBuf allocate(int bytes) {
        return channel.alloc().ioBuffer(bytes);
    }

    Channel channel() {
        return channel;
    }

    /** Releases memory when the response has been written or the connection is closed. Any thread can call it. */
    void holdUntilSent(Reservation reservation) {
        reservations.add(reservation);
        if (!channel.isActive()) {
            releaseReservations();
        }
    }

    private void releaseReservations() {
        for (Reservation next = reservations.poll(); next != null; next = reservations.poll()) {
            next.close();
        }
    }

    /** @param undelivered called by the thread of the connection if the client did not get the whole response */
    void send(HttpResponse response, Runnable undelivered) {
        begin(response);
        finish(channel.writeAndFlush(response), undelivered);
    }

    /** Prepares the head of a response. */
    void begin(HttpResponse response) {
        sending = true;
        response.headers().set(DATE, dispatcher.date());
        HttpUtil.setKeepAlive(response, !lastRequest);
    }

    /** @param written the end of the response */
    void finish(ChannelFuture written, Runnable undelivered) {
        written.addListener(result -> {
            if (result.isSuccess()) {
                sent();
            } else {
                log.debug("Cannot send a response", result.cause());
                undelivered.run();
                channel.close();
            }
        });
    }

    private void sent() {
        release(answered);
        releaseReservations();
        answering = false;
        sending = false;
        if (discarding && open && channel instanceof DuplexChannel duplex) {
            duplex.shutdownOutput();
            channel.eventLoop().schedule(this::close, MAX_DISCARD_SECONDS, TimeUnit.SECONDS);
        } else if (lastRequest || !open) {
            channel.close();
        } else {
            readPipelined();
        }
    }

    private void readPipelined() {
        if (readingPipelined || pipelined.isEmpty()) {
            return;
        }
        readingPipelined = true;
        while (!answering && !pipelined.isEmpty()) {
            read(pipelined.remove());
        }
        readingPipelined = false;
        if (pipelined.isEmpty()) {
            channel.config().setAutoRead(true);
        }
    }

    void close() {
        channel.close();
    }

    /** Closes the connection after the request that is being answered or received, if there is one. Called by its thread. */
    void closeAfterResponse() {
        lastRequest = true;
        if (!answering && incoming == null) {
            channel.close();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            open = false;
            if (!answering) {
                channel.close();
            }
        } else if (event instanceof IdleStateEvent && !awaitsResponse()) {
            channel.close();
        }
    }

    private static void release(@Nullable IncomingRequest request) {
        if (request != null) {
            request.release();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        open = false;
        release(incoming);
        release(answered);
        releaseReservations();
        pipelined.forEach(ReferenceCountUtil::release);
        pipelined.clear();
    }

    /** Whether a failure is that of the connection, such as a reset, and not a bug. */
    static boolean isOfNetwork(Throwable failure) {
        return failure instanceof IOException || failure.getCause() instanceof SSLException;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        if (!isOfNetwork(failure)) {
            log.error("Closed a connection because of an unexpected error", failure);
        }
        open = false;
        channel.close();
    }
}
