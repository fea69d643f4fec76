package dev.polyqueue.api.aws;

import dev.polyqueue.platform.http.ApiRequest;
import java.util.List;

/** The settings shared by all AWS services: accounts, regions and the public URL. */
public interface AwsSettings {

    /** The region for requests that do not name one. */
    String region();

    /** Whether to use that region for all requests. */
    boolean oneRegion();

    /** The origins of the web pages that may call the server. */
    List<String> corsOrigins();

    /** The account for an access key that has no configured account. */
    String accountOf(String keyId);

    /** The URL at which a client reached this server, without a trailing slash. */
    String urlOf(ApiRequest request);
}
