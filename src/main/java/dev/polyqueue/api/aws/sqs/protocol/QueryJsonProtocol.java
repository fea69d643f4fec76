package dev.polyqueue.api.aws.sqs.protocol;

import dev.polyqueue.api.aws.sqs.protocol.Protocol.Answer;
import dev.polyqueue.api.aws.sqs.protocol.Protocol.Output;
import dev.polyqueue.api.aws.sqs.protocol.Protocol.Result;
import dev.polyqueue.api.aws.sqs.protocol.SqsError.Shape;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The query protocol with answers in JSON, for clients that accept only that (contract sections 1.6, 1.7). Members have the
 * service's JSON names or the names of the XML elements, as in emulators that convert their XML to JSON.
 */
public final class QueryJsonProtocol implements Protocol {

    public static final String CONTENT_TYPE = "application/json";

    private final boolean namedAsElements;

    /** @param namedAsElements whether members have the names of the XML elements: {@code Message} instead of {@code messages} */
    public QueryJsonProtocol(boolean namedAsElements) {
        this.namedAsElements = namedAsElements;
    }

    @Override
    public Answer result(String action, Result result, String requestId) {
        Output out = Output.ofThread();
        JsonWriter writer = new QueryJsonWriter(out);
        writer.open();
        writer.key(action + "Response");
        writer.open();
        if (!result.isVoid()) {
            writer.key(action + "Result");
            writer.open();
            result.write(writer);
            writer.close();
        }
        writer.key("ResponseMetadata");
        writer.open();
        requestId(writer, requestId);
        writer.close();
        writer.close();
        writer.close();
        return new Answer(200, CONTENT_TYPE, null, out.bytes(), out.length());
    }

    @Override
    public Answer error(SqsException error, String requestId) {
        Shape shape = error.shape();
        Output out = Output.ofThread();
        JsonWriter writer = new JsonWriter(out);
        writer.open();
        if (namedAsElements) {
            writer.key("ErrorResponse");
            writer.open();
        }
        writer.key("Error");
        writer.open();
        writer.text(Member.CODE, shape.code());
        writer.text(Member.MESSAGE, error.queryText());
        writer.key("Type");
        writer.string(shape.senderFault() ? "Sender" : "Receiver");
        writer.close();
        requestId(writer, requestId);
        if (namedAsElements) {
            writer.close();
        }
        writer.close();
        return new Answer(shape.status(), CONTENT_TYPE, null, out.bytes(), out.length());
    }

    private static void requestId(JsonWriter writer, String requestId) {
        writer.key("RequestId");
        writer.string(requestId);
    }

    /**
     * Writes JSON in the form of the query protocol: a map is a list of entries with a name and a value, and the list of
     * received messages is called {@code messages}, in lower case (contract section 1.6).
     */
    private final class QueryJsonWriter extends JsonWriter {

        QueryJsonWriter(Output out) {
            super(out);
        }

        @Override
        void key(Member member) {
            if (namedAsElements) {
                key(member.query());
            } else if (member == Member.MESSAGES) {
                key("messages");
            } else {
                super.key(member);
            }
        }

        @Override
        public void map(Member member, Map<String, String> values) {
            list(member, List.copyOf(values.entrySet()), (entry, out) -> {
                entryName(member, entry.getKey());
                key("Value");
                string(entry.getValue());
            });
        }

        @Override
        public <T> void structures(Member member, List<T> items, Function<T, String> name, Part<T> part) {
            list(member, items, (item, out) -> {
                entryName(member, name.apply(item));
                key("Value");
                open();
                part.write(item, this);
                close();
            });
        }

        private void entryName(Member member, String name) {
            key(member.entryName());
            string(name);
        }
    }
}
