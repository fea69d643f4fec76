package dev.polyqueue.platform.openapi;

import dev.polyqueue.testing.TestServer;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriUtils;

/**
 * Sends hostile requests to a server, and fails if a response tells of a bug.
 *
 * <p>A request has {@code \n} at the end of lines and lacks {@code Host} and {@code Content-Length}. Placeholders as in
 * the examples, such as those for receipt handles, are replaced before it is sent.
 */
final class FuzzClient {

    private static final int LONG_POLL_MILLIS = 50;
    private static final int MAX_MILLIS = 60_000;

    /** What HTTP asks for if a request uses a feature that the server lacks. */
    private static final Set<Integer> ALLOWED_FAILURES = Set.of(501, 505);

    /** MNS responds with 500 if it accepts only some messages of a batch. */
    static final Pattern PARTIAL = Pattern.compile("(?s)(<Messages |\"Messages\":\\[)(?!.*InternalError)");

    private static final Pattern STATUS = Pattern.compile("HTTP/1.1 ([0-9]{3}) .*");
    private static final Pattern LENGTH = Pattern.compile("(?im)^content-length: *([0-9]+)");
    private static final Pattern LONG_POLL = Pattern.compile("(?i)wait|timeoutIn|event-stream");
    /** With these, the server may wait for a body that never comes. */
    private static final Pattern BODY_LENGTH = Pattern.compile("(?im)^ *(content-length|transfer-encoding|expect)");

    /**
     * Tomcat takes a request line that lacks its method or its target for HTTP/0.9, whose responses have only a body.
     */
    private static final Pattern ONE_WORD = Pattern.compile("\\s*\\S*[ \\t\\r]*(\\n|\\z)");

    /** Spring Boot's metrics name the main class. */
    private static final Pattern LEAK =
            Pattern.compile("(?<!main_application_class=\")dev\\.polyqueue\\.|org\\.postgresql|\\tat |NullPointer");

    private final TestServer server;
    private final List<Story> stories = new ArrayList<>();
    private @Nullable Socket connection;

    FuzzClient(TestServer server) {
        this.server = server;
    }

    /** All examples in some documents. */
    static List<String> examples(ApiDocument... documents) {
        return Stream.of(documents)
                .flatMap(name -> Document.of(name).operations().stream())
                .flatMap(operation -> operation.examples().stream().map(example -> request(operation, example)))
                .toList();
    }

    private static String request(Operation operation, Operation.Example example) {
        String path = operation.path();
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        StringBuilder headers = new StringBuilder();
        for (Operation.Parameter parameter : operation.parameters()) {
            switch (parameter.where()) {
                case "path" -> path = path.replace("{" + parameter.name() + "}", parameter.value());
                case "query" ->
                    query.add(parameter.name() + "="
                            + UriUtils.encodeQueryParam(parameter.value(), StandardCharsets.UTF_8));
                default -> headers.append(parameter.name() + ": " + parameter.value() + "\n");
            }
        }
        String body = example.text();
        if (body != null) {
            headers.append("Content-Type: " + operation.bodyType() + "\n");
        }
        return operation.method().toUpperCase(Locale.ROOT) + " " + path.replaceFirst("[?#].*", "") + query + "\n"
                + headers + "\n" + (body == null ? "" : body);
    }

    /**
     * Sends a request.
     *
     * @throws AssertionError if the server fails, does not respond, or tells what only its developers should see
     */
    void send(String input) {
        String request = input;
        for (Story story : stories) {
            request = story.fill(request);
        }
        try {
            String response = exchange(request);
            if (response != null) {
                check(request, response);
            }
        } catch (IOException disconnected) {
            close(); // the server may close a connection after what is no HTTP
        }
    }

    /** Resets the server, and creates the queues and topics of the examples. */
    void createQueues() {
        stories.clear();
        close(); // the server may have closed the connection meanwhile
        Caller caller = new Caller(server.url());
        deleteEverything();
        for (ApiDocument name : ApiDocument.values()) {
            Document document = Document.of(name);
            Story story = Story.of(name, caller);
            stories.add(story);
            for (Operation operation : document.operations()) {
                if (creates(name, operation)) {
                    story.prepare(operation);
                    for (Operation.Example example : operation.examples()) {
                        Answer answer = caller.send(operation, example, story::fill);
                        if (!example.refused() && answer.status() < 300) {
                            learn(story, operation, example, answer);
                        }
                    }
                }
            }
        }
    }

    /** Whether an operation creates what others need, or at least deletes nothing. */
    private static boolean creates(ApiDocument name, Operation operation) {
        return switch (name) {
            case SQS, SNS, LAMBDA, OCI_QUEUE, MNS, MNS_JSON, MNS_MANAGEMENT ->
                !operation.id().startsWith("Delete") && !operation.id().equals("Unsubscribe");
            case CONSOLE -> operation.id().startsWith("add");
            case TEST_TOOLS, SERVER -> false;
        };
    }

    private static void learn(Story story, Operation operation, Operation.Example example, Answer answer) {
        try {
            story.learnFrom(operation, example, answer);
        } catch (RuntimeException missing) {
            // another client has received the message or deleted the queue, so the placeholder stays
        }
    }

    private void deleteEverything() {
        try {
            exchange("DELETE /_polyqueue/accounts/default\nContent-Type: application/json\n\n{}");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void check(String request, String response) {
        Matcher status = STATUS.matcher(response);
        if (!status.lookingAt()) {
            if (ONE_WORD.matcher(request).lookingAt() && response.startsWith("{\"code\":\"BadRequest\"")) {
                return;
            }
            throw new AssertionError("no HTTP response to " + request + ": " + response);
        }
        int code = Integer.parseInt(status.group(1));
        boolean failed = code >= 500
                && !ALLOWED_FAILURES.contains(code)
                && !PARTIAL.matcher(response).find();
        if (failed || LEAK.matcher(response).find() && !LEAK.matcher(request).find()) {
            throw new AssertionError(request + "\n\n-> " + response);
        }
    }

    /** Returns the response, or null if the request is a long poll, which is then ended. */
    private @Nullable String exchange(String request) throws IOException {
        int headEnd = request.indexOf("\n\n");
        String head = headEnd < 0 ? request : request.substring(0, headEnd);
        byte[] body = (headEnd < 0 ? "" : request.substring(headEnd + 2)).getBytes(StandardCharsets.ISO_8859_1);
        int lineEnd = head.indexOf('\n');
        String line = lineEnd < 0 ? head : head.substring(0, lineEnd);
        String headers = lineEnd < 0 ? "" : head.substring(lineEnd + 1).replace("\n", "\r\n") + "\r\n";
        Socket socket = connection == null ? connect() : connection;
        socket.getOutputStream()
                .write((line + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + body.length + "\r\n" + headers
                                + "\r\n" + new String(body, StandardCharsets.ISO_8859_1))
                        .getBytes(StandardCharsets.ISO_8859_1));
        boolean mayWait =
                LONG_POLL.matcher(request).find() || BODY_LENGTH.matcher(head).find();
        socket.setSoTimeout(mayWait ? LONG_POLL_MILLIS : MAX_MILLIS);
        try {
            return read(socket, line.strip().startsWith("HEAD"));
        } catch (SocketTimeoutException noResponse) {
            close();
            if (mayWait) {
                return null;
            }
            throw new AssertionError("no response to " + request);
        }
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
        socket.setTcpNoDelay(true);
        connection = socket;
        return socket;
    }

    private String read(Socket socket, boolean isHead) throws IOException {
        InputStream in = new BufferedInputStream(socket.getInputStream());
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                close();
                if (head.isEmpty()) {
                    throw new IOException("disconnected");
                }
                return head.toString();
            }
            head.append((char) next);
        }
        Matcher length = LENGTH.matcher(head);
        boolean known = length.find();
        if (isHead || !known || head.toString().toLowerCase(Locale.ROOT).contains("connection: close")) {
            byte[] start = known && !isHead ? in.readNBytes(Integer.parseInt(length.group(1))) : new byte[0];
            close(); // the rest has no known end
            return head + new String(start, StandardCharsets.ISO_8859_1);
        }
        return head + new String(in.readNBytes(Integer.parseInt(length.group(1))), StandardCharsets.ISO_8859_1);
    }

    private void close() {
        try (Socket closing = connection) {
            connection = null;
        } catch (IOException alreadyClosed) {
            // nothing to do
        }
    }
}
