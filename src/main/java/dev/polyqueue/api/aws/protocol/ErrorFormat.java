package dev.polyqueue.api.aws.protocol;

import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.ApiResponse;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The error formats that the SDKs of the various AWS services expect. Given the wrong format, an SDK hides the message
 * or retries.
 */
public enum ErrorFormat {
    /** AWS JSON 1.0 and 1.1, and REST-JSON. */
    JSON,
    /** The JSON protocol in CBOR, as the Java SDK sends it to Kinesis, and Smithy's RPC v2. */
    CBOR,
    /** The query protocol, and REST-XML except that of S3. */
    QUERY,
    EC2,
    S3;

    private static final Set<String> REST_XML = Set.of("route53", "cloudfront");
    private static final String SMITHY_PROTOCOL = "smithy-protocol";
    private static final int CBOR_MAP_OF_TWO = 0xA2;
    private static final int CBOR_TEXT_WITH_16_BIT_LENGTH = 0x79;

    /** @param service as in a credential scope, such as {@code s3} */
    public static ErrorFormat of(String service, ApiRequest request) {
        String type = Objects.requireNonNullElse(request.contentType(), "");
        if (service.equals("s3") || service.equals("s3express")) {
            return S3;
        } else if (service.equals("ec2")) {
            return EC2;
        } else if (type.contains("cbor") || request.header(SMITHY_PROTOCOL) != null) {
            return CBOR;
        }
        boolean isQuery =
                type.startsWith("application/x-www-form-urlencoded") || ("&" + request.query()).contains("&Action=");
        return isQuery || REST_XML.contains(service) ? QUERY : JSON;
    }

    /** Sets the body of a response, and the headers that belong to it. */
    public void write(ErrorResponse error, String requestId, ApiResponse response) {
        switch (this) {
            case JSON ->
                response.contentType("application/json")
                        .header("x-amzn-ErrorType", error.code())
                        .body(new JsonProtocol().error(error, requestId));
            case CBOR ->
                response.contentType("application/cbor")
                        .header(SMITHY_PROTOCOL, "rpc-v2-cbor")
                        .body(cbor(error));
            case QUERY ->
                response.contentType(QueryProtocol.CONTENT_TYPE)
                        .body(new QueryProtocol("", QueryStyle.WRAPPED).error(error, requestId));
            case EC2 ->
                response.contentType(QueryProtocol.CONTENT_TYPE)
                        .body(codeAndMessage(
                                        new XmlWriter("Response", "", QueryStyle.WRAPPED)
                                                .open("Errors")
                                                .open("Error"),
                                        error)
                                .close("Error")
                                .close("Errors")
                                .element("RequestID", requestId)
                                .finish());
            case S3 ->
                response.contentType("application/xml")
                        .header("x-amz-request-id", requestId)
                        .body(codeAndMessage(new XmlWriter("Error", "", QueryStyle.WRAPPED), error)
                                .element("RequestId", requestId)
                                .finish());
        }
    }

    private static XmlWriter codeAndMessage(XmlWriter xml, ErrorResponse error) {
        return xml.element("Code", error.code()).element("Message", error.message());
    }

    /** Encodes a CBOR map with two string entries (RFC 8949), which is too little to need a library. */
    private static byte[] cbor(ErrorResponse error) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(CBOR_MAP_OF_TWO);
        for (String text : List.of("__type", error.shape().type(), "message", error.message())) {
            byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
            out.write(CBOR_TEXT_WITH_16_BIT_LENGTH);
            out.write(utf8.length >> 8);
            out.write(utf8.length);
            out.writeBytes(utf8);
        }
        return out.toByteArray();
    }
}
