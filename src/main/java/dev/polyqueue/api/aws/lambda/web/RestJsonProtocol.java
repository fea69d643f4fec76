package dev.polyqueue.api.aws.lambda.web;

import dev.polyqueue.api.aws.protocol.ErrorResponse;
import dev.polyqueue.api.aws.protocol.JsonProtocol;
import dev.polyqueue.api.aws.protocol.Protocol;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;

/** REST with JSON, as Lambda speaks it (contract section 6). Its structures are those of the JSON protocol. */
final class RestJsonProtocol implements Protocol {

    private final Protocol json = new JsonProtocol();

    @Override
    public String contentType() {
        return MediaType.APPLICATION_JSON_VALUE;
    }

    @Override
    public byte[] result(String action, @Nullable Object result, String requestId) {
        return json.result(action, result, requestId);
    }

    /** Lambda's model spells the member for the text differently from error to error. */
    @Override
    public byte[] error(ErrorResponse error, String requestId) {
        boolean senderFault = error.shape().senderFault();
        boolean capitalized = !senderFault || error.shape().status() == HttpStatus.NOT_FOUND.value();
        Map<String, String> body = new LinkedHashMap<>();
        body.put("Type", senderFault ? "User" : "Service");
        body.put(capitalized ? "Message" : "message", error.message());
        return json.result("", body, requestId);
    }
}
