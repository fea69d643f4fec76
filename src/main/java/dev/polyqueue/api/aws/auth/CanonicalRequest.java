package dev.polyqueue.api.aws.auth;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriUtils;

/**
 * The parts of a request that a signature covers, in canonical form. Strings hold one character for each byte sent
 * (ISO-8859-1).
 *
 * @param method such as {@code GET}
 * @param path as sent
 * @param query as sent, without the question mark; null for none
 * @param signedHeaders the names of the signed headers in lower case, in the order of the signature
 * @param headers returns the values of a header
 */
record CanonicalRequest(
        String method,
        String path,
        @Nullable String query,
        List<String> signedHeaders,
        Function<String, List<String>> headers,
        byte[] bodySha256) {

    private static final String SIGNATURE = "X-Amz-Signature=";

    String text() {
        StringBuilder text = new StringBuilder(512);
        text.append(method).append('\n');
        addPath(text);
        text.append('\n').append(sortedQuery()).append('\n');
        for (String name : signedHeaders) {
            text.append(name).append(':');
            addValues(headers.apply(name), text);
            text.append('\n');
        }
        text.append('\n').append(String.join(";", signedHeaders)).append('\n');
        return text.append(HexFormat.of().formatHex(bodySha256)).toString();
    }

    /** Normalizes the path and encodes it a second time, as all services but S3 expect. */
    private void addPath(StringBuilder text) {
        if (path.length() <= 1) {
            text.append('/');
            return;
        }
        List<String> parts = new ArrayList<>();
        for (String part : path.split("/")) {
            if (part.equals("..")) {
                if (!parts.isEmpty()) {
                    parts.removeLast();
                }
            } else if (!part.isEmpty() && !part.equals(".")) {
                parts.add(part);
            }
        }
        for (String part : parts) {
            text.append('/').append(encode(part));
        }
        if (path.endsWith("/") || parts.isEmpty()) {
            text.append('/');
        }
    }

    private String sortedQuery() {
        if (query == null) {
            return "";
        }
        return Stream.of(query.split("&"))
                .filter(pair -> !pair.isEmpty() && !pair.startsWith(SIGNATURE))
                .map(Parameter::of)
                .sorted(Comparator.comparing(Parameter::name).thenComparing(Parameter::value))
                .map(parameter -> parameter.name + "=" + parameter.value)
                .collect(Collectors.joining("&"));
    }

    private record Parameter(String name, String value) {

        /**
         * Decodes and re-encodes a pair, because clients encode it in different ways but all sign the canonical
         * encoding.
         */
        static Parameter of(String pair) {
            int equals = pair.indexOf('=');
            return new Parameter(
                    encode(decode(equals < 0 ? pair : pair.substring(0, equals))),
                    encode(decode(equals < 0 ? "" : pair.substring(equals + 1))));
        }
    }

    /** Appends the values, trimmed and with runs of spaces collapsed. */
    private static void addValues(List<String> values, StringBuilder text) {
        for (int i = 0; i < values.size(); i++) {
            String value = values.get(i).strip();
            text.append(i > 0 ? "," : "").append(value.contains("  ") ? value.replaceAll(" +", " ") : value);
        }
    }

    /** URL-decodes a text, or returns it unchanged if it is malformed. */
    static String decode(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.ISO_8859_1);
        } catch (IllegalArgumentException _) {
            return text;
        }
    }

    private static String encode(String text) {
        return UriUtils.encode(text, StandardCharsets.ISO_8859_1);
    }

    /** The string to sign, which contains the digest of the canonical request. */
    static String stringToSign(String canonicalRequest, String timestamp, String scope) {
        String digest = DigestUtils.sha256Hex(canonicalRequest.getBytes(StandardCharsets.ISO_8859_1));
        return Authorization.ALGORITHM + "\n" + timestamp + "\n" + scope + "\n" + digest;
    }
}
