package dev.polyqueue.security;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A request that is written to the socket as it is, because HTTP clients would correct it.
 *
 * @param target the path and the query
 */
record RawRequest(String method, String target, Map<String, String> headers, String body) {

    private static final int TIMEOUT_MILLIS = 60_000;
    private static final String END_OF_HEAD = "\r\n\r\n";

    /** @param text the head and the body */
    record Response(int status, String text) {

        Optional<String> header(String name) {
            return text.substring(0, Math.max(0, text.indexOf(END_OF_HEAD)))
                    .lines()
                    .filter(line -> line.regionMatches(true, 0, name + ":", 0, name.length() + 1))
                    .map(line -> line.substring(name.length() + 1).strip())
                    .findFirst();
        }
    }

    static RawRequest of(String method, String target) {
        return new RawRequest(method, target, Map.of(), "");
    }

    RawRequest to(String otherTarget) {
        return new RawRequest(method, otherTarget, headers, body);
    }

    RawRequest withParameter(String parameter) {
        return to(target + (target.contains("?") ? "&" : "?") + parameter);
    }

    RawRequest with(String header, String value) {
        Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        all.putAll(headers);
        all.put(header, value);
        return new RawRequest(method, target, all, body);
    }

    RawRequest withBody(String contentType, String text) {
        return new RawRequest(method, target, headers, text).with("Content-Type", contentType);
    }

    Response send(int port) {
        return sendAs("localhost:" + port, port);
    }

    /** Sends the request to the local port, with another {@code Host} header. */
    Response sendAs(String host, int port) {
        return send(host, port, false);
    }

    /**
     * Sends the body only after the server has asked for it, and if possible in a chunk, which the server always waits
     * for.
     */
    Response sendWithLateBody(int port) {
        return send("localhost:" + port, port, true);
    }

    private Response send(String host, int port, boolean late) {
        boolean chunked = late && !headers.containsKey("Content-Length"); // which OCI Queue signs
        RawRequest framed = chunked
                ? with("Transfer-Encoding", "chunked")
                : with("Content-Length", Integer.toString(body.length()));
        RawRequest complete = late ? framed.with("Expect", "100-continue") : framed;
        StringBuilder head = new StringBuilder(method + " " + target + " HTTP/1.1\r\nConnection: close\r\n");
        complete.with("Host", host).headers.forEach((name, value) -> head.append(name + ": " + value + "\r\n"));
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.setTcpNoDelay(true);
            InputStream in = socket.getInputStream();
            socket.getOutputStream().write((head + "\r\n" + (late ? "" : body)).getBytes(StandardCharsets.UTF_8));
            String response = late ? readHead(in) : "";
            if (response.startsWith("HTTP/1.1 100")) {
                String chunk = body.isEmpty() ? "" : Integer.toHexString(body.length()) + "\r\n" + body + "\r\n";
                socket.getOutputStream()
                        .write((chunked ? chunk + "0" + END_OF_HEAD : body).getBytes(StandardCharsets.UTF_8));
                response = "";
            }
            response += new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return new Response(response.startsWith("HTTP/") ? Integer.parseInt(response.split(" ")[1]) : 0, response);
        } catch (IOException e) {
            throw new UncheckedIOException(toString(), e);
        }
    }

    private static String readHead(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        for (int next; head.indexOf(END_OF_HEAD) < 0 && (next = in.read()) >= 0; ) {
            head.append((char) next);
        }
        return head.toString();
    }
}
