package dev.polyqueue.api.aws.lambda.poll;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.polyqueue.api.aws.sqs.message.MessageAttributeValue;
import dev.polyqueue.api.aws.sqs.message.ReceivedMessage;
import dev.polyqueue.api.aws.sqs.queue.QueueArn;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.json.JsonMapper;

/** Writes the event that a function gets for the messages of a queue (contract section 3). */
final class SqsEvent {

    static final int MAX_BYTES = 6 << 20;

    private static final byte[] START = "{\"Records\":[".getBytes(UTF_8);
    private static final byte[] END = "]}".getBytes(UTF_8);

    private SqsEvent() {}

    /**
     * One record, as JSON in UTF-8.
     *
     * @param hasWindow whether the mapping has a batching window, with which AWS writes a missing digest as null
     */
    static byte[] record(ReceivedMessage message, QueueArn queue, boolean hasWindow) {
        byte[] body = message.body().bytes();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (JsonGenerator json = JsonMapper.shared().createGenerator(out)) {
            json.writeStartObject();
            json.writeStringProperty("messageId", message.messageId());
            json.writeStringProperty("receiptHandle", message.receiptHandle());
            json.writeName("body").writeUTF8String(body, 0, body.length);
            json.writeObjectPropertyStart("attributes");
            message.attributes().forEach(json::writeStringProperty);
            json.writeEndObject();
            json.writeObjectPropertyStart("messageAttributes");
            message.messageAttributes().forEach((name, value) -> write(name, value, json));
            json.writeEndObject();
            if (message.md5OfMessageAttributes() != null) {
                json.writeStringProperty("md5OfMessageAttributes", message.md5OfMessageAttributes());
            } else if (hasWindow) {
                json.writeNullProperty("md5OfMessageAttributes");
            }
            json.writeStringProperty("md5OfBody", message.md5OfBody());
            json.writeStringProperty("eventSource", "aws:sqs");
            json.writeStringProperty("eventSourceARN", queue.toString());
            json.writeStringProperty("awsRegion", queue.region());
            json.writeEndObject();
        }
        return out.toByteArray();
    }

    private static void write(String name, MessageAttributeValue value, JsonGenerator json) {
        json.writeObjectPropertyStart(name);
        if (value.binaryValue() != null) {
            json.writeBinaryProperty("binaryValue", value.binaryValue());
        } else {
            json.writeStringProperty("stringValue", value.stringValue());
        }
        json.writeArrayPropertyStart("stringListValues").writeEndArray();
        json.writeArrayPropertyStart("binaryListValues").writeEndArray();
        json.writeStringProperty("dataType", value.dataType());
        json.writeEndObject();
    }

    /** The size of an event with at least one record. */
    static long size(int records, long recordBytes) {
        int commas = records - 1;
        return START.length + recordBytes + commas + END.length;
    }

    static byte[] of(List<byte[]> records) {
        long recordBytes = records.stream().mapToLong(record -> record.length).sum();
        ByteBuffer event = ByteBuffer.allocate(Math.toIntExact(size(records.size(), recordBytes)));
        event.put(START).put(records.getFirst());
        records.stream().skip(1).forEach(record -> event.put((byte) ',').put(record));
        return event.put(END).array();
    }
}
