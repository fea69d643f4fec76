package dev.polyqueue.platform.web;

import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import dev.polyqueue.platform.web.ApiRequest.Body;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A request of which parts are still arriving. */
final class IncomingRequest {

    /** Memory for a larger body comes from the budget, and only once so much has arrived, because its Content-Length may be false. */
    private static final int MAX_TRUSTED_BYTES = 64 * 1024;

    private static final byte[] EMPTY = {};

    private final HttpRequest head;
    private final MemoryBudget budget;
    private long contentLength;
    private @Nullable Reservation reservation;
    private @Nullable HttpResponseStatus refusal;
    private byte[] body = EMPTY;
    private int length;
    private boolean tooLong;
    private boolean throttled;
    private boolean complete;

    IncomingRequest(HttpRequest head, MemoryBudget budget) {
        this.head = head;
        this.budget = budget;
        this.refusal = check(head);
        if (refusal == null) {
            contentLength = HttpUtil.getContentLength(head, 0L);
            tooLong = contentLength > ApiRequest.MAX_BODY_BYTES;
            body = new byte[(int) Math.min(contentLength, MAX_TRUSTED_BYTES)];
        }
    }

    private static @Nullable HttpResponseStatus check(HttpRequest head) {
        if (head.decoderResult().isFailure()) {
            Throwable cause = head.decoderResult().cause();
            return cause instanceof TooLongHttpLineException
                    ? HttpResponseStatus.REQUEST_URI_TOO_LONG
                    : cause instanceof TooLongHttpHeaderException
                            ? HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE
                            : HttpResponseStatus.BAD_REQUEST;
        }
        HttpVersion version = head.protocolVersion();
        if (version.majorVersion() != 1) {
            return HttpResponseStatus.HTTP_VERSION_NOT_SUPPORTED;
        }
        if (version.minorVersion() > 0 && !head.headers().contains(HttpHeaderNames.HOST)) {
            return HttpResponseStatus.BAD_REQUEST;
        }
        List<String> encodings = head.headers().getAll(HttpHeaderNames.TRANSFER_ENCODING);
        if (!encodings.isEmpty()
                && !(encodings.size() == 1 && HttpHeaderValues.CHUNKED.contentEqualsIgnoreCase(encodings.get(0)))) {
            return HttpResponseStatus.NOT_IMPLEMENTED;
        }
        String expected = head.headers().get(HttpHeaderNames.EXPECT);
        return expected == null || HttpHeaderValues.CONTINUE.contentEqualsIgnoreCase(expected)
                ? null
                : HttpResponseStatus.EXPECTATION_FAILED;
    }

    HttpRequest head() {
        return head;
    }

    /** Whether the client waits for the server's permission to send the body. */
    boolean awaitsPermission() {
        return refusal == null && !tooLong && head.headers().contains(HttpHeaderNames.EXPECT);
    }

    void add(HttpContent part) {
        ByteBuf content = part.content();
        int count = content.readableBytes();
        if (part.decoderResult().isFailure()) {
            refusal = HttpResponseStatus.BAD_REQUEST;
        } else if (count > ApiRequest.MAX_BODY_BYTES - length) {
            tooLong = true;
        } else {
            if (!throttled && count > body.length - length) {
                grow(length + count);
            }
            if (!throttled) {
                content.readBytes(body, length, count);
            }
            length += count;
        }
        complete = part instanceof LastHttpContent;
    }

    /**
     * Makes room for the whole body if its length is known, so that requests do not each get a part and all fail. Without memory, the
     * body is read to its end and dropped: many clients read no response while they are sending.
     */
    private void grow(int needed) {
        int capacity = contentLength >= needed
                ? (int) contentLength
                : Math.max(needed, Math.min(2 * body.length, ApiRequest.MAX_BODY_BYTES));
        byte[] received = body;
        release();
        if (capacity > MAX_TRUSTED_BYTES) {
            reservation = budget.tryReserveForRequest(capacity).orElse(null);
            throttled = reservation == null;
        }
        if (!throttled) {
            body = Arrays.copyOf(received, capacity);
        }
    }

    /** Must be called when the request has been answered, or its client has disconnected. */
    void release() {
        body = EMPTY;
        if (reservation != null) {
            reservation.close();
        }
    }

    /** The error to respond with if the request is not valid HTTP. */
    @Nullable
    HttpResponseStatus refusal() {
        return refusal;
    }

    /** Whether the response need not wait for further parts. */
    boolean isReady() {
        return complete || tooLong || refusal != null;
    }

    /** Whether the connection can be used for another request. */
    boolean allowsAnother() {
        return complete && refusal == null && HttpUtil.isKeepAlive(head);
    }

    /** Whether the client may still be sending. */
    boolean isUnread() {
        return !complete;
    }

    ApiRequest toApiRequest(HttpConnection connection) {
        if (tooLong || throttled) {
            return new ApiRequest(head, EMPTY, tooLong ? Body.TOO_LONG : Body.THROTTLED, connection);
        }
        if (length != body.length) {
            body = Arrays.copyOf(body, length);
        }
        return new ApiRequest(head, body, Body.READ, connection);
    }
}
