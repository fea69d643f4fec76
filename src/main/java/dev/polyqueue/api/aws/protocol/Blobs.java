package dev.polyqueue.api.aws.protocol;

import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsException;
import java.util.Base64;

/** Binary values, which all protocols send in Base64. */
public final class Blobs {

    private Blobs() {}

    /**
     * Ignores line breaks, which the encoders of some languages add.
     *
     * @throws AwsException if the text is not Base64
     */
    public static byte[] decode(String text, String member) {
        try {
            return Base64.getDecoder().decode(text.replace("\r", "").replace("\n", ""));
        } catch (IllegalArgumentException _) {
            throw AwsError.NOT_BASE64.exception(member);
        }
    }
}
