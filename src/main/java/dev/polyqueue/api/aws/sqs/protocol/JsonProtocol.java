package dev.polyqueue.api.aws.sqs.protocol;

import dev.polyqueue.api.aws.sqs.protocol.Protocol.Answer;
import dev.polyqueue.api.aws.sqs.protocol.Protocol.Output;
import dev.polyqueue.api.aws.sqs.protocol.Protocol.Result;
import dev.polyqueue.api.aws.sqs.protocol.SqsError.Shape;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/** AWS JSON 1.0 (contract sections 1.1 to 1.3). */
public final class JsonProtocol implements Protocol {

    public static final String CONTENT_TYPE = "application/x-amz-json-1.0";

    /** Reads the parameters of a request from its body. An empty body means no parameters. */
    public Parameters parameters(byte[] body) {
        try {
            return body.length == 0 ? new Members(Map.of()) : Members.structure(Json.read(body));
        } catch (JacksonException notJson) {
            throw SqsError.NOT_JSON.exception();
        }
    }

    /** Parameters that are not in a request. The values are texts, {@code Long}s, and lists and maps of them. */
    public static Parameters parameters(Map<String, ?> members) {
        return new Members(members);
    }

    @Override
    public Answer result(String action, Result result, String requestId) {
        Output out = Output.ofThread();
        if (!result.isVoid()) {
            JsonWriter writer = new JsonWriter(out);
            writer.open();
            result.write(writer);
            writer.close();
        }
        return new Answer(200, CONTENT_TYPE, null, out.bytes(), out.length());
    }

    @Override
    public Answer error(SqsException error, String requestId) {
        Shape shape = error.shape();
        Output out = Output.ofThread();
        JsonWriter writer = new JsonWriter(out);
        writer.open();
        writer.key("__type");
        writer.string(shape.type());
        writer.key("message");
        writer.string(error.getMessage());
        writer.close();
        String queryError = shape.code() + (shape.senderFault() ? ";Sender" : ";Receiver");
        return new Answer(shape.status(), CONTENT_TYPE, queryError, out.bytes(), out.length());
    }

    /** Parameters in a JSON object (contract section 1.1). */
    private record Members(Map<?, ?> members) implements Parameters {

        @Override
        public @Nullable String text(Member member) {
            return value(member, String.class, "a String");
        }

        @Override
        public @Nullable Integer integer(Member member) {
            Long value = value(member, Long.class, "an Integer");
            if (value != null && value.intValue() != value) {
                throw unexpected(value, "an Integer");
            }
            return value == null ? null : value.intValue();
        }

        private <T> @Nullable T value(Member member, Class<T> type, String wanted) {
            Object value = members.get(member.json());
            return value == null ? null : cast(value, type, wanted);
        }

        private static <T> T cast(@Nullable Object value, Class<T> type, String wanted) {
            if (type.isInstance(value)) {
                return type.cast(value);
            }
            throw unexpected(value, wanted);
        }

        @Override
        public List<String> texts(Member member) {
            List<?> items = items(member);
            List<String> texts = new ArrayList<>(items.size());
            for (Object item : items) {
                texts.add(cast(item, String.class, "a String"));
            }
            return texts;
        }

        /** Also accepts numbers as values, because some clients send them. */
        @Override
        public Map<String, String> map(Member member) {
            Map<String, String> texts = new LinkedHashMap<>();
            entries(member)
                    .forEach((name, value) -> texts.put(
                            (String) name,
                            value instanceof Number ? value.toString() : cast(value, String.class, "a String")));
            return texts;
        }

        @Override
        public List<Parameters> list(Member member) {
            List<?> items = items(member);
            List<Parameters> structures = new ArrayList<>(items.size());
            for (Object item : items) {
                structures.add(structure(item));
            }
            return structures;
        }

        @Override
        public Map<String, Parameters> structures(Member member) {
            Map<?, ?> entries = entries(member);
            if (entries.isEmpty()) {
                return Map.of();
            }
            Map<String, Parameters> structures = new LinkedHashMap<>();
            entries.forEach((name, value) -> structures.put((String) name, structure(value)));
            return structures;
        }

        private List<?> items(Member member) {
            List<?> items = value(member, List.class, "a List");
            return items == null ? List.of() : items;
        }

        private Map<?, ?> entries(Member member) {
            Map<?, ?> entries = value(member, Map.class, "a Map");
            return entries == null ? Map.of() : entries;
        }

        private static Members structure(@Nullable Object value) {
            return new Members(cast(value, Map.class, "a Structure"));
        }

        /** The service's error for a value of the wrong type (contract section 2). */
        private static SqsException unexpected(@Nullable Object value, String wanted) {
            if (value instanceof Map) {
                return SqsError.STRUCTURE_NOT_EXPECTED.exception();
            }
            if (value instanceof List) {
                return SqsError.LIST_NOT_EXPECTED.exception();
            }
            return SqsError.NOT_CONVERTIBLE.exception(kind(value), wanted);
        }

        private static String kind(@Nullable Object value) {
            if (value instanceof String) {
                return "STRING_VALUE";
            }
            if (value instanceof Long || value instanceof BigDecimal) {
                return "NUMBER_VALUE";
            }
            if (value instanceof Boolean flag) {
                return flag ? "TRUE_VALUE" : "FALSE_VALUE";
            }
            return "NULL_VALUE";
        }
    }
}
