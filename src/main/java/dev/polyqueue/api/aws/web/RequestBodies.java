package dev.polyqueue.api.aws.web;

import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.platform.http.ApiRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.zip.GZIPInputStream;

/** Reads request bodies within the server's limits. */
public final class RequestBodies {

    private RequestBodies() {}

    /**
     * The request body, decompressed if necessary. The size limit applies both before and after decompression.
     *
     * @throws AwsException if the body cannot be decompressed; otherwise as {@link #checkLength}
     */
    public static byte[] decoded(ApiRequest request) {
        checkLength(request);
        String encoding = request.header("Content-Encoding");
        if (encoding == null || request.body().length == 0) {
            return request.body();
        }
        return switch (encoding.trim().toLowerCase(Locale.ROOT)) {
            case "", "identity" -> request.body();
            case "gzip", "x-gzip" -> request.decodedBody(RequestBodies::unzip);
            default -> throw AwsError.CONTENT_ENCODING.exception(encoding);
        };
    }

    /**
     * Checks the server's body size limit. It leaves room for the largest batch, even with every character escaped and
     * every binary value in base64.
     *
     * @throws BodyTooLongException if the body was not read, because it is too long
     * @throws OverloadedException if there was no memory for it
     */
    public static void checkLength(ApiRequest request) {
        if (request.isLongerThan(ApiRequest.MAX_BODY_BYTES)) {
            throw new BodyTooLongException();
        }
        if (request.isThrottled()) {
            throw new OverloadedException();
        }
    }

    /** Decompresses twice: first without keeping anything, to learn how much memory the body needs. */
    private static byte[] unzip(ApiRequest request) {
        try (InputStream measured = new GZIPInputStream(new ByteArrayInputStream(request.body()));
                InputStream kept = new GZIPInputStream(new ByteArrayInputStream(request.body()))) {
            int length = (int) measured.skip(ApiRequest.MAX_BODY_BYTES + 1);
            if (length > ApiRequest.MAX_BODY_BYTES) {
                throw new BodyTooLongException();
            }
            request.reserve(length);
            byte[] body = new byte[length];
            kept.readNBytes(body, 0, length);
            return body;
        } catch (IOException _) {
            throw AwsError.NOT_COMPRESSED.exception();
        }
    }
}
