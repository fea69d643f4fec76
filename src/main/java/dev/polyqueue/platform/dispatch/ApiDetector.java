package dev.polyqueue.platform.dispatch;

import dev.polyqueue.platform.http.ApiRequest;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the requests of an API. The APIs share a port and paths, so beans of this type are asked in their
 * {@code @Order}, which is one of the constants here, and the first that claims a request gets it.
 */
@FunctionalInterface
public interface ApiDetector {

    /** Recognized by the version in the path. */
    int LAMBDA = 40;

    /** Refuses all services of AWS but SQS. To serve another one, give its detector a lower number. */
    int OTHER_AWS_SERVICES = 50;

    /** The JSON protocol of SQS, which is recognized by its content type on any path. */
    int SQS_JSON = 100;

    /** LocalStack's endpoint that shows messages, which has a fixed path. */
    int SQS_PEEK = 200;

    /** Detectors with a higher number are not asked for {@link ServerPaths}. */
    int SERVER_PATHS = 300;

    /** Before SQS, whose query protocol has the same form and the same names of actions. */
    int MNS_MANAGEMENT = 350;

    /** Recognized by its signature, its version header or a complete MNS path. */
    int MNS = 400;

    /** Recognized by the version in the path. */
    int OCI = 500;

    /** Last, because the query protocol treats any path with two segments as that of a queue. */
    int SQS_QUERY = 600;

    /**
     * Returns the call if the request is for this API, else null. Never throws: {@link ApiCall#route} refuses invalid
     * requests.
     */
    @Nullable
    ApiCall detect(ApiRequest request);
}
