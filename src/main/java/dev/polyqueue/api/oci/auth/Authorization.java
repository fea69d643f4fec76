package dev.polyqueue.api.oci.auth;

import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The header {@code Authorization: Signature version="1",keyId="…",algorithm="rsa-sha256",headers="…",signature="…"}
 * (contract section 1.5). Its parameters may be in any order.
 *
 * @param keyId identifies the key that signed the request
 * @param headers names of the signed headers in lower case, in the order in which they were signed
 */
record Authorization(String keyId, List<String> headers, byte[] signature) {

    private static final String SCHEME = "signature ";
    /**
     * The limit on repeated header names, because each repetition copies the header's value into the signed text again.
     */
    private static final int MAX_REPEATED_HEADERS = 4;

    private static final Pattern PARAMETER = Pattern.compile("\\s*([A-Za-z]+)\\s*=\\s*\"([^\"]*)\"\\s*(,|$)");

    static Authorization parse(@Nullable String header) throws NotAuthenticatedException {
        if (header == null || header.isBlank()) {
            throw new NotAuthenticatedException("The request has no Authorization header");
        }
        if (!header.toLowerCase(Locale.ROOT).startsWith(SCHEME)) {
            throw malformed("it must start with Signature");
        }
        Map<String, String> parameters = parameters(header.substring(SCHEME.length()));
        requireValue("version", "1", parameters);
        requireValue("algorithm", "rsa-sha256", parameters);
        String keyId = required("keyId", parameters);
        List<String> headers = List.of(
                required("headers", parameters).toLowerCase(Locale.ROOT).trim().split("\\s+"));
        if (headers.size() - new HashSet<>(headers).size() > MAX_REPEATED_HEADERS) {
            throw malformed("headers repeats too many names");
        }
        return new Authorization(keyId, headers, decoded(required("signature", parameters)));
    }

    private static Map<String, String> parameters(String text) throws NotAuthenticatedException {
        Map<String, String> parameters = new HashMap<>();
        Matcher matcher = PARAMETER.matcher(text);
        int end = 0;
        while (end < text.length()) {
            if (!matcher.region(end, text.length()).lookingAt()) {
                throw malformed("name=\"value\" expected at: " + text.substring(end));
            }
            if (parameters.put(matcher.group(1), matcher.group(2)) != null) {
                throw malformed("duplicate " + matcher.group(1));
            }
            end = matcher.end();
        }
        return parameters;
    }

    private static void requireValue(String name, String value, Map<String, String> parameters)
            throws NotAuthenticatedException {
        String given = required(name, parameters);
        if (!given.equals(value)) {
            throw malformed(name + " must be " + value + ", but is " + given);
        }
    }

    private static String required(String name, Map<String, String> parameters) throws NotAuthenticatedException {
        String value = parameters.get(name);
        if (value == null || value.isBlank()) {
            throw malformed("missing " + name);
        }
        return value;
    }

    private static byte[] decoded(String signature) throws NotAuthenticatedException {
        try {
            return Base64.getDecoder().decode(signature);
        } catch (IllegalArgumentException _) {
            throw malformed("the signature is not Base64");
        }
    }

    private static NotAuthenticatedException malformed(String reason) {
        return new NotAuthenticatedException("The Authorization header is malformed: " + reason);
    }
}
