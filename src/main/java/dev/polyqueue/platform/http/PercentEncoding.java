package dev.polyqueue.platform.http;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.springframework.util.StringUtils;

/** The percent-encoding of URLs (RFC 3986, section 2.1). */
public final class PercentEncoding {

    private PercentEncoding() {}

    /**
     * Decodes a part of a URL. A plus sign does not stand for a space.
     *
     * @param malformed creates the exception to throw if the text is not properly encoded UTF-8
     */
    public static String decode(String text, Supplier<? extends RuntimeException> malformed) {
        if (text.indexOf('%') < 0) {
            return text;
        }
        try {
            // as single bytes, because Spring would replace those that are not UTF-8
            byte[] bytes =
                    StringUtils.uriDecode(text, StandardCharsets.ISO_8859_1).getBytes(StandardCharsets.ISO_8859_1);
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (IllegalArgumentException | CharacterCodingException _) {
            throw malformed.get();
        }
    }
}
