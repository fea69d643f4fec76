package dev.polyqueue.platform.web;

import dev.polyqueue.platform.web.ErrorFormat.Report;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.AsciiString;

/** The response to a request. Any thread can write it, but only one at a time. */
public final class ApiResponse {

    /** Written like the headers of the cloud services, not in lower case as in Netty's constants. */
    private static final AsciiString CONTENT_TYPE = AsciiString.cached("Content-Type");

    private static final AsciiString CONTENT_LENGTH = AsciiString.cached("Content-Length");

    private final HttpConnection connection;
    private final HttpHeaders headers =
            DefaultHttpHeadersFactory.headersFactory().newHeaders();
    private int status = 200;
    private ByteBuf body = Unpooled.EMPTY_BUFFER;

    ApiResponse(HttpConnection connection) {
        this.connection = connection;
    }

    HttpHeaders headers() {
        return headers;
    }

    int status() {
        return status;
    }

    public ApiResponse status(int code) {
        status = code;
        return this;
    }

    public ApiResponse header(String name, String value) {
        headers.set(name, value);
        return this;
    }

    public ApiResponse contentType(String type) {
        headers.set(CONTENT_TYPE, type);
        return this;
    }

    public ApiResponse body(byte[] bytes) {
        return body(bytes, bytes.length);
    }

    /** Copies the beginning of a buffer, which the caller can then use again. The copy counts against the memory budget. */
    public ApiResponse body(byte[] buffer, int length) {
        connection.holdUntilSent(connection.dispatcher().budget().reserve(length));
        body = connection.allocate(length).writeBytes(buffer, 0, length);
        return this;
    }

    /**
     * Sends an error that belongs to no API.
     *
     * @param code the status, at least 400
     */
    public void sendError(int code) {
        send(Report.json(code));
    }

    /**
     * Sends an error that belongs to no API.
     *
     * @param status at least 400
     * @param code a name for programs
     * @param message what is wrong and how to correct it, without characters that JSON escapes
     */
    public void sendError(int status, String code, String message) {
        send(Report.json(status, code, message));
    }

    /** Sends an error. */
    public void send(Report report) {
        report.headers().forEach(this::header);
        status(report.status())
                .contentType(report.contentType())
                .body(report.body())
                .send();
    }

    /** Sends the response without waiting for the client to read it. */
    public void send() {
        send(() -> {});
    }

    /** @param undelivered called if the client has disconnected before it got the whole response */
    void send(Runnable undelivered) {
        if (status != 204) {
            headers.set(CONTENT_LENGTH, body.readableBytes());
        }
        connection.send(
                new DefaultFullHttpResponse(
                        HttpVersion.HTTP_1_1,
                        HttpResponseStatus.valueOf(status),
                        body,
                        headers,
                        EmptyHttpHeaders.INSTANCE),
                undelivered);
    }

    /** Closes the connection instead of responding, because the client has disconnected or a test wants it. */
    void abandon() {
        connection.close();
    }
}
