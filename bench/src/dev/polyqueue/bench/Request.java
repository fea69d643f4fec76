package dev.polyqueue.bench;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** An HTTP request in ASCII. Each of its headers ends with CRLF. */
record Request(String method, String target, String headers, String body) {

    ByteBuffer encode(String host) {
        String text = method + " " + target + " HTTP/1.1\r\nHost: " + host + "\r\n" + headers + "Content-Length: "
                + body.length() + "\r\n\r\n" + body;
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
    }
}
