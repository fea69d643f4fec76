package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.platform.web.ApiRequest;
import dev.polyqueue.platform.web.ApiResponse;
import dev.polyqueue.platform.web.RequestObserver;
import dev.polyqueue.api.aws.sqs.ActionRunner.Exchange;
import dev.polyqueue.api.aws.sqs.protocol.JsonProtocol;
import dev.polyqueue.api.aws.sqs.protocol.Member;
import dev.polyqueue.api.aws.sqs.protocol.Protocol;
import dev.polyqueue.api.aws.sqs.protocol.QueryJsonProtocol;
import dev.polyqueue.api.aws.sqs.protocol.QueryParameters;
import dev.polyqueue.api.aws.sqs.protocol.QueryProtocol;
import dev.polyqueue.api.aws.sqs.protocol.SqsError;
import dev.polyqueue.api.aws.sqs.protocol.SqsException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes and answers requests (contract section 1). There is a method for each kind, because the server asks other APIs in
 * between whose request it is.
 */
final class SqsEndpoint {

    private static final String TARGET = "X-Amz-Target";
    private static final String TARGET_PREFIX = "AmazonSQS.";
    private static final String ACTION = "Action";
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final Set<String> QUERY_METHODS = Set.of("GET", "HEAD", "POST");
    private static final Set<String> NOT_ON_QUEUE_URLS = Set.of("CreateQueue", "ListQueues");
    private static final byte[] NO_FORM = {};
    private static final byte[] UNKNOWN = "<UnknownOperationException/>".getBytes(StandardCharsets.US_ASCII);

    /** Paths of other parts of the server. Any other path may name an SQS queue without its account. */
    private static final Pattern OTHER_PATHS = Pattern.compile("/+(actuator|_localstack|queues|topics)(/.*)?");

    private static final String PEEK_PATH = "/_aws/sqs/messages";
    private static final String PEEK_ACTION = "ReceiveMessage";

    private final ActionRunner runner;
    private final Cors cors;
    private final RequestObserver observer;
    private final String prefix;
    private final JsonProtocol json = new JsonProtocol();
    private final Protocol xml = new QueryProtocol();
    private final Protocol queryJson = new QueryJsonProtocol(false);
    private final Protocol peekJson = new QueryJsonProtocol(true);

    /** @param prefix the path prefix that a proxy may have left in place, or empty */
    SqsEndpoint(ActionRunner runner, Cors cors, RequestObserver observer, String prefix) {
        this.runner = runner;
        this.cors = cors;
        this.observer = observer;
        this.prefix = prefix;
    }

    /** Answers requests of the AWS JSON protocol, whatever their path, except those for {@link #servePeek}. */
    boolean serveJson(ApiRequest request, ApiResponse response) {
        String path = request.path();
        if (!request.method().equals("POST") || !isJson(request) || path.startsWith(PEEK_PATH)) {
            return false;
        }
        Exchange exchange = new Exchange(request, response, json, target(request), observer);
        if (cors.admits(request, response)) {
            QueuePath queue = path.length() <= 1 ? null : QueuePath.below(prefix, path);
            runner.run(exchange, () -> json.parameters(body(request)), null, queue);
        } else {
            exchange.fail(Cors.refusal(request));
        }
        return true;
    }

    /**
     * Answers requests of the query protocol, with a form or a query string (contract sections 1.5 to 1.8), and CORS
     * preflight requests.
     */
    boolean serveQuery(ApiRequest request, ApiResponse response) {
        String path = request.path();
        QueuePath queue = QueuePath.below(prefix, path);
        if (queue != null
                && queue.account() == null
                && OTHER_PATHS.matcher(path).matches()) {
            return false;
        }
        if (request.method().equals("OPTIONS")) {
            cors.answerOptions(request, response);
            return true;
        }
        if (!QUERY_METHODS.contains(request.method()) || !isSqs(request, queue)) {
            return false;
        }
        Protocol protocol = acceptsJson(request) ? queryJson : xml;
        QueryParameters parameters;
        try {
            parameters = query(request, response, isForm(request));
        } catch (SqsException refused) {
            new Exchange(request, response, protocol, "", observer).fail(refused);
            return true;
        }
        String action = parameters.value(ACTION);
        if (action == null || action.isEmpty()) {
            response.status(404)
                    .contentType(QueryProtocol.CONTENT_TYPE)
                    .header("x-amzn-RequestId", Ids.requestId())
                    .body(UNKNOWN)
                    .send();
            return true;
        }
        Exchange exchange = new Exchange(request, response, protocol, action, observer);
        if (hasAccount(queue) && NOT_ON_QUEUE_URLS.contains(action)) {
            exchange.fail(SqsError.UNKNOWN_OPERATION.exception(action));
        } else {
            runner.run(exchange, () -> parameters, parameters, queue);
        }
        return true;
    }

    /**
     * Shows all messages of a queue without receiving them, like LocalStack's developer endpoint:
     * {@code /_aws/sqs/messages?QueueUrl=<url>} or {@code /_aws/sqs/messages/<region>/<account>/<name>}, by GET or POST. Answers
     * in XML, in JSON if the client accepts it, and in the JSON protocol for SDKs that use this address as their endpoint.
     */
    boolean servePeek(ApiRequest request, ApiResponse response) {
        String path = request.path();
        if (!path.startsWith(PEEK_PATH)
                || path.length() > PEEK_PATH.length() && path.charAt(PEEK_PATH.length()) != '/') {
            return false;
        }
        if (request.method().equals("OPTIONS")) {
            cors.answerOptions(request, response);
        } else if (QUERY_METHODS.contains(request.method())) {
            peek(request, response, path.substring(PEEK_PATH.length()));
        } else {
            response.header("Allow", "GET, HEAD, OPTIONS, POST");
            response.sendError(405);
        }
        return true;
    }

    /** @param rest the rest of the path, empty or with a leading slash */
    private void peek(ApiRequest request, ApiResponse response, String rest) {
        boolean isJson = isJson(request);
        Protocol protocol = isJson ? json : acceptsJson(request) ? peekJson : xml;
        Exchange exchange = new Exchange(request, response, protocol, PEEK_ACTION, observer);
        try {
            QueryParameters query = query(request, response, !isJson && isForm(request));
            String action = isJson ? target(request) : query.value(ACTION);
            if (action != null && !action.isEmpty() && !action.equals(PEEK_ACTION)) {
                throw SqsError.UNKNOWN_OPERATION.exception(action);
            }
            String url = (isJson ? json.parameters(body(request)) : query).text(Member.QUEUE_URL);
            QueuePath queue = rest.length() <= 1 ? null : QueuePath.of("/queue" + rest);
            if (rest.length() > 1 && (queue == null || queue.region() == null)) {
                throw SqsError.QUEUE_DOES_NOT_EXIST.exception();
            }
            PeekMessages.Request wanted =
                    new PeekMessages.Request(url, isTrue(query, "ShowInvisible"), isTrue(query, "ShowDelayed"));
            runner.peek(exchange, wanted, query, queue);
        } catch (SqsException refused) {
            exchange.fail(refused);
        }
    }

    private static boolean isTrue(QueryParameters query, String name) {
        String value = query.value(name);
        return value != null && (value.equalsIgnoreCase("true") || value.equals("1"));
    }

    /**
     * Reads the query string and, if there is one, the form.
     *
     * @throws SqsException also if the request comes from a web page that may not call the service
     */
    private QueryParameters query(ApiRequest request, ApiResponse response, boolean form) {
        if (!cors.admits(request, response)) {
            throw Cors.refusal(request);
        }
        return QueryParameters.of(request.query(), form ? body(request) : NO_FORM);
    }

    /**
     * Whether a request uses the JSON protocol, whatever its path. Some clients of the query protocol also send the
     * header {@code X-Amz-Target}, but they name the action in a form.
     */
    private static boolean isJson(ApiRequest request) {
        return hasContentType(request, JsonProtocol.CONTENT_TYPE)
                || request.header(TARGET) != null && !namesAction(request);
    }

    private static boolean hasContentType(ApiRequest request, String type) {
        String contentType = request.contentType();
        return contentType != null && contentType.regionMatches(true, 0, type, 0, type.length());
    }

    /**
     * The action in the header {@code X-Amz-Target}, or a name that no action has if the header is missing or not for
     * SQS.
     */
    private static String target(ApiRequest request) {
        String target = request.header(TARGET);
        if (target == null) {
            return "";
        }
        return target.startsWith(TARGET_PREFIX) ? target.substring(TARGET_PREFIX.length()) : target;
    }

    /**
     * The root path is also a web page, and a path without an account can be anything, so these requests need an
     * action. SDKs that use the JSON protocol presign URLs without the action, which SQS refuses.
     */
    private static boolean isSqs(ApiRequest request, @Nullable QueuePath queue) {
        String query = request.query();
        return hasAccount(queue)
                || hasAction(query)
                || query != null && query.contains("X-Amz-Signature=")
                || (queue == null ? request.method().equals("POST") : namesAction(request));
    }

    private static boolean hasAccount(@Nullable QueuePath path) {
        return path != null && path.account() != null;
    }

    private static boolean acceptsJson(ApiRequest request) {
        String accepted = request.header("Accept");
        return accepted != null && accepted.contains(QueryJsonProtocol.CONTENT_TYPE);
    }

    /** Whether a request names its action in a form or, without a body, in the URL. */
    private static boolean namesAction(ApiRequest request) {
        if (!isForm(request)) {
            return !request.method().equals("POST") && hasAction(request.query());
        }
        try {
            String text = new String(body(request), StandardCharsets.ISO_8859_1).stripLeading();
            return text.isEmpty() ? hasAction(request.query()) : !text.startsWith("{") && hasAction(text);
        } catch (SqsException unreadable) {
            return request.contentType() != null;
        }
    }

    private static boolean hasAction(@Nullable String query) {
        return query != null && (query.startsWith(ACTION + "=") || query.contains("&" + ACTION + "="));
    }

    /** Whether the body is a form. A POST without a content type counts as one. */
    private static boolean isForm(ApiRequest request) {
        return request.method().equals("POST") && (request.contentType() == null || hasContentType(request, FORM));
    }

    /**
     * The body of a request, decompressed if it was compressed. The size limit applies to both.
     *
     * @throws SqsException if the body is too long or cannot be decompressed
     */
    private static byte[] body(ApiRequest request) {
        checkLength(request);
        String encoding = request.header("Content-Encoding");
        if (encoding == null || request.body().length == 0) {
            return request.body();
        }
        return switch (encoding.trim().toLowerCase(Locale.ROOT)) {
            case "", "identity" -> request.body();
            case "gzip", "x-gzip" -> unzip(request);
            default -> throw SqsError.CONTENT_ENCODING.exception(encoding);
        };
    }

    /**
     * Checks the limit of the server, which is more than the largest batch needs, even with every character escaped and every
     * binary value in base64.
     *
     * @throws SqsException if the body was not read, because it is too long or there was no memory for it
     */
    static void checkLength(ApiRequest request) {
        if (request.isLongerThan(ApiRequest.MAX_BODY_BYTES)) {
            throw SqsError.MESSAGE_TOO_LONG.exception(SendMessage.MAX_BYTES);
        }
        if (request.isThrottled()) {
            throw SqsError.REQUEST_THROTTLED.exception();
        }
    }

    /** Decompresses twice: first without keeping anything, to learn how much memory the body needs. */
    private static byte[] unzip(ApiRequest request) {
        try (InputStream measured = new GZIPInputStream(new ByteArrayInputStream(request.body()));
                InputStream kept = new GZIPInputStream(new ByteArrayInputStream(request.body()))) {
            int length = (int) measured.skip(ApiRequest.MAX_BODY_BYTES + 1);
            if (length > ApiRequest.MAX_BODY_BYTES) {
                throw SqsError.MESSAGE_TOO_LONG.exception(SendMessage.MAX_BYTES);
            }
            if (!request.tryReserve(length)) {
                throw SqsError.REQUEST_THROTTLED.exception();
            }
            byte[] body = new byte[length];
            kept.readNBytes(body, 0, length);
            return body;
        } catch (IOException notGzip) {
            throw SqsError.NOT_COMPRESSED.exception();
        }
    }
}
