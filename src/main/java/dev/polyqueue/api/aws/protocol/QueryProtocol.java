package dev.polyqueue.api.aws.protocol;

import org.jspecify.annotations.Nullable;

/** AWS Query with responses in XML (SQS contract sections 1.5 to 1.7). {@link QueryParameters} reads its requests. */
public final class QueryProtocol implements Protocol {

    public static final String CONTENT_TYPE = "text/xml";

    private final String namespace;

    /** @param namespace the XML namespace of the service */
    public QueryProtocol(String namespace) {
        this.namespace = namespace;
    }

    @Override
    public String contentType() {
        return CONTENT_TYPE;
    }

    @Override
    public byte[] result(String action, @Nullable Object result, String requestId) {
        XmlWriter xml = new XmlWriter(action + "Response", namespace);
        if (result != null) {
            xml.element(action + "Result", result);
        }
        return xml.open("ResponseMetadata")
                .element("RequestId", requestId)
                .close("ResponseMetadata")
                .finish();
    }

    @Override
    public byte[] error(ErrorResponse error, String requestId) {
        return new XmlWriter("ErrorResponse", namespace)
                .open("Error")
                .element("Type", error.fault())
                .element("Code", error.shape().code())
                .element("Message", error.message())
                .empty("Detail")
                .close("Error")
                .element("RequestId", requestId)
                .finish();
    }
}
