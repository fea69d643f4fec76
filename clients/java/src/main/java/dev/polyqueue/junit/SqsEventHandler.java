package dev.polyqueue.junit;

import com.amazonaws.services.lambda.runtime.Context;
import com.amazonaws.services.lambda.runtime.RequestHandler;
import com.amazonaws.services.lambda.runtime.RequestStreamHandler;
import com.amazonaws.services.lambda.runtime.events.SQSEvent;
import com.amazonaws.services.lambda.runtime.events.SQSEvent.MessageAttribute;
import com.amazonaws.services.lambda.runtime.events.SQSEvent.SQSMessage;
import com.grack.nanojson.JsonObject;
import com.grack.nanojson.JsonParser;
import com.grack.nanojson.JsonParserException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Gives a handler the {@link SQSEvent} that Lambda's runtime would. Its collections are mutable, as they are there. */
final class SqsEventHandler implements RequestStreamHandler {

    private final RequestHandler<SQSEvent, ?> handler;

    private SqsEventHandler(RequestHandler<SQSEvent, ?> handler) {
        this.handler = handler;
    }

    /** Returns the interface, so that the JVM can verify the caller without loading AWS's classes. */
    static RequestStreamHandler asStreamHandler(RequestHandler<SQSEvent, ?> handler) {
        return new SqsEventHandler(handler);
    }

    @Override
    public void handleRequest(InputStream input, OutputStream output, Context context) throws IOException {
        Object result = handler.handleRequest(event(input), context);
        output.write(HandlerResult.toJson(result).getBytes(StandardCharsets.UTF_8));
    }

    private static SQSEvent event(InputStream input) throws IOException {
        JsonObject json;
        try {
            json = JsonParser.object().from(new String(input.readAllBytes(), StandardCharsets.UTF_8));
        } catch (JsonParserException e) {
            throw new IOException("The event is not valid JSON", e);
        }
        List<SQSMessage> messages = new ArrayList<>();
        json.getArray("Records").forEach(message -> messages.add(message((JsonObject) message)));
        SQSEvent event = new SQSEvent();
        event.setRecords(messages);
        return event;
    }

    private static SQSMessage message(JsonObject json) {
        if (json.has("Sns")) {
            throw new IllegalArgumentException(
                    "The function received an SNS event, but its handler takes an SQSEvent. Use streamHandler");
        }
        Map<String, String> attributes = new LinkedHashMap<>();
        json.getObject("attributes").forEach((name, value) -> attributes.put(name, value.toString()));
        Map<String, MessageAttribute> messageAttributes = new LinkedHashMap<>();
        json.getObject("messageAttributes")
                .forEach((name, value) -> messageAttributes.put(name, attribute((JsonObject) value)));
        SQSMessage message = new SQSMessage();
        message.setMessageId(json.getString("messageId"));
        message.setReceiptHandle(json.getString("receiptHandle"));
        message.setBody(json.getString("body"));
        message.setMd5OfBody(json.getString("md5OfBody"));
        message.setAttributes(attributes);
        message.setMessageAttributes(messageAttributes);
        message.setMd5OfMessageAttributes(json.getString("md5OfMessageAttributes"));
        message.setEventSource(json.getString("eventSource"));
        message.setEventSourceArn(json.getString("eventSourceARN"));
        message.setAwsRegion(json.getString("awsRegion"));
        return message;
    }

    private static MessageAttribute attribute(JsonObject json) {
        MessageAttribute attribute = new MessageAttribute();
        attribute.setDataType(json.getString("dataType"));
        attribute.setStringValue(json.getString("stringValue"));
        if (json.isString("binaryValue")) {
            attribute.setBinaryValue(ByteBuffer.wrap(Base64.getDecoder().decode(json.getString("binaryValue"))));
        }
        attribute.setStringListValues(new ArrayList<>()); // SQS does not implement lists
        attribute.setBinaryListValues(new ArrayList<>());
        return attribute;
    }
}
