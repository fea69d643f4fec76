package dev.polyqueue.api.aws.protocol;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ObjectUtils;
import tools.jackson.databind.node.NullNode;

/**
 * The query protocol with responses in JSON, for clients that accept only that (SQS contract sections 1.6, 1.7). In
 * SQS, a map is a list of entries with a name and a value.
 */
public final class QueryJsonProtocol implements Protocol {

    public static final String CONTENT_TYPE = "application/json";

    private record ErrorBody(ErrorDetails error, String requestId) {}

    private record ErrorDetails(String code, String message, String type) {}

    private final boolean namedAsElements;
    private final QueryStyle style;

    /**
     * @param namedAsElements whether members have the names of the XML elements, as in emulators that convert their XML
     *     to JSON: {@code Message} instead of {@code messages}
     */
    public QueryJsonProtocol(boolean namedAsElements) {
        this(namedAsElements, QueryStyle.FLATTENED);
    }

    private QueryJsonProtocol(boolean namedAsElements, QueryStyle style) {
        this.namedAsElements = namedAsElements;
        this.style = style;
    }

    /** The form of SNS (SNS contract section 1.3): a map is an object, and an absent member is null. */
    public static QueryJsonProtocol wrapped() {
        return new QueryJsonProtocol(false, QueryStyle.WRAPPED);
    }

    @Override
    public String contentType() {
        return CONTENT_TYPE;
    }

    @Override
    public byte[] result(String action, @Nullable Object result, String requestId) {
        Map<String, Object> response = new LinkedHashMap<>();
        if (result != null) {
            response.put(action + "Result", converted(result));
        }
        response.put("ResponseMetadata", Map.of("RequestId", requestId));
        return AwsJsonMapper.INSTANCE.writeValueAsBytes(Map.of(action + "Response", response));
    }

    @Override
    public byte[] error(ErrorResponse error, String requestId) {
        ErrorBody body =
                new ErrorBody(new ErrorDetails(error.shape().code(), error.message(), error.fault()), requestId);
        return AwsJsonMapper.INSTANCE.writeValueAsBytes(namedAsElements ? Map.of("ErrorResponse", body) : body);
    }

    /** Converts a record to a map with this protocol's names. Returns a scalar unchanged. */
    private Object converted(Object value) {
        if (!(value instanceof Record) || value instanceof Utf8Bytes) {
            return value;
        }
        Map<String, Object> members = new LinkedHashMap<>();
        for (Member member : Structure.of(value.getClass()).members()) {
            Object content = member.valueIn(value);
            if (style == QueryStyle.WRAPPED) {
                members.put(member.name(), content == null ? NullNode.getInstance() : converted(member, content));
            } else if (content != null && (member.required() || !ObjectUtils.isEmpty(content))) {
                members.put(namedAsElements ? member.queryName() : member.queryJsonName(), converted(member, content));
            }
        }
        return members;
    }

    private Object converted(Member member, Object content) {
        return switch (member.kind()) {
            case SINGLE -> converted(content);
            case LIST -> ((List<?>) content).stream().map(this::converted).toList();
            case MAP ->
                style == QueryStyle.WRAPPED
                        ? content
                        : ((Map<?, ?>) content)
                                .entrySet().stream()
                                        .map(entry -> entry(member, entry))
                                        .toList();
        };
    }

    private Map<String, Object> entry(Member member, Map.Entry<?, ?> entry) {
        Map<String, Object> converted = new LinkedHashMap<>();
        converted.put(member.keyName(), entry.getKey());
        converted.put("Value", converted(entry.getValue()));
        return converted;
    }
}
