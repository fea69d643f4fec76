package dev.polyqueue.api.mns.web;

import dev.polyqueue.api.mns.xml.XmlRoot;
import dev.polyqueue.platform.dispatch.ApiError;
import org.jspecify.annotations.Nullable;

/**
 * An error.
 *
 * @param code a machine-readable error code
 * @param message a human-readable message. Its wording can change
 * @param requestId the same as the {@code x-mns-request-id} header
 * @param hostId the scheme and host that the request was sent to
 * @param stringToSign only for {@code SignatureDoesNotMatch}: the text that the signature should cover
 */
@XmlRoot("Error")
public record ErrorResponse(
        String code,
        String message,
        String requestId,
        String hostId,
        @Nullable String stringToSign) implements ApiError {}
