package dev.polyqueue.api.oci;

import java.util.Set;
import org.springframework.http.ResponseEntity;

/** The names that OCI Queue uses in paths and headers (contract sections 1.1 and 1.6). */
public final class OciHttp {

    /** The version of the API, with which the path of every operation begins. */
    public static final String VERSION = "/20210201";

    public static final String REQUEST_ID = "opc-request-id";
    public static final String WORK_REQUEST_ID = "opc-work-request-id";
    public static final String RETRY_TOKEN = "opc-retry-token";
    public static final String NEXT_PAGE = "opc-next-page";
    public static final String IF_MATCH = "if-match";
    public static final String ETAG = "etag";
    public static final String RETRY_AFTER = "retry-after";

    /** The operations whose requests can be selected by consumer group: their path or query names or implies one. */
    public static final Set<String> CONSUMER_GROUP_ACTIONS = Set.of(
            "GetMessages",
            "UpdateMessage",
            "UpdateMessages",
            "DeleteMessage",
            "DeleteMessages",
            "GetStats",
            "ListChannels",
            "GetConsumerGroup",
            "UpdateConsumerGroup",
            "DeleteConsumerGroup");

    private OciHttp() {}

    /** The response to a change: 202 without a body, and the work request that shows the progress. */
    public static ResponseEntity<Void> accepted(String workRequestId) {
        return ResponseEntity.accepted().header(WORK_REQUEST_ID, workRequestId).build();
    }
}
