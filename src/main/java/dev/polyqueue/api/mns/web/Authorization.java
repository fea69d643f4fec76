package dev.polyqueue.api.mns.web;

import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.HmacAlgorithms;
import org.apache.commons.codec.digest.HmacUtils;
import org.springframework.web.util.UriUtils;

/** The parsed {@code Authorization} header, and how its signature is computed (contract sections 1.5 and 1.6). */
sealed interface Authorization {

    /** The id of the key that the signature was made with. */
    String keyId();

    String signature();

    /** The text that the signature of a request covers. */
    String stringToSign(SignedRequest request);

    String sign(SignedRequest request, String secret);

    /** Whether the signature was made for this request with this secret. */
    default boolean verify(SignedRequest request, String secret) {
        return hasSignature(sign(request, secret));
    }

    /** Compares in constant time. */
    default boolean hasSignature(String expected) {
        return MessageDigest.isEqual(
                signature().getBytes(StandardCharsets.UTF_8), expected.getBytes(StandardCharsets.UTF_8));
    }

    Pattern V2_FORM = Pattern.compile("MNS\\s+([^:\\s]+):\\s*(\\S+)");
    Pattern V4_FORM = Pattern.compile(
            "(\\S+)\\s+Credential=([^/,\\s]+)/([0-9]{8})/([^/,\\s]+)/mns/([^/,\\s]+)_request,\\s*Signature=([0-9a-f]+)");

    /**
     * The signature version for each algorithm name. The public and the private cloud use the same scheme under
     * different names.
     */
    Map<String, String> VERSIONS = Map.of("MNS4-HMAC-SHA256", "aliyun_v4", "APSARA-MNS4-HMAC-SHA256", "apsara_v4");

    /** @throws MnsException if the header has neither form */
    static Authorization parse(String header) {
        Matcher v2 = V2_FORM.matcher(header.strip());
        if (v2.matches()) {
            return new V2(v2.group(1), v2.group(2));
        }
        Matcher v4 = V4_FORM.matcher(header.strip());
        if (!v4.matches() || !v4.group(5).equals(VERSIONS.get(v4.group(1)))) {
            throw MnsErrors.invalidAuthorization();
        }
        return new V4(v4.group(1), v4.group(2), v4.group(3), v4.group(4), v4.group(5), v4.group(6));
    }

    /** Signature V2, the default of every SDK. */
    record V2(String keyId, String signature) implements Authorization {

        @Override
        public String stringToSign(SignedRequest request) {
            String headers = request.mnsHeaders().entrySet().stream()
                    .map(header -> header.getKey() + ":" + header.getValue() + "\n")
                    .collect(Collectors.joining());
            return request.method()
                    + "\n" + request.header("Content-MD5")
                    + "\n" + request.header("Content-Type")
                    + "\n" + request.date()
                    + "\n" + headers + request.target();
        }

        @Override
        public String sign(SignedRequest request, String secret) {
            byte[] mac = new HmacUtils(HmacAlgorithms.HMAC_SHA_1, secret).hmac(stringToSign(request));
            return Base64.getEncoder().encodeToString(mac);
        }
    }

    /** Signature V4, whose key is derived for each day, region and service. */
    record V4(String algorithm, String keyId, String date, String region, String version, String signature)
            implements Authorization {

        private static final String SERVICE = "mns";
        private static final DateTimeFormatter TIMESTAMP =
                DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

        /**
         * The signed time is not transmitted. The generated SDKs read the clock for the {@code Date} header and again
         * for the signature, so it can be a second later (JSON contract section 5).
         */
        @Override
        public boolean verify(SignedRequest request, String secret) {
            return hasSignature(sign(request, secret))
                    || hasSignature(sign(stringToSign(request, request.instant().plusSeconds(1)), secret));
        }

        @Override
        public String stringToSign(SignedRequest request) {
            return stringToSign(request, request.instant());
        }

        /** Contains the canonical request in full, not its digest. */
        private String stringToSign(SignedRequest request, Instant time) {
            return algorithm
                    + "\n" + TIMESTAMP.format(time)
                    + "\n" + String.join("/", date, region, SERVICE, terminator())
                    + "\n" + request.method()
                    + "\n" + request.resource()
                    + "\n" + query(request)
                    + "\n" + headers(request) + "\n";
        }

        private static String query(SignedRequest request) {
            Map<String, String> encoded = new TreeMap<>();
            request.query().parameters().forEach((name, value) -> encoded.put(encode(name), encode(value)));
            return encoded.entrySet().stream()
                    .map(parameter ->
                            parameter.getKey() + (parameter.getValue().isEmpty() ? "" : "=" + parameter.getValue()))
                    .collect(Collectors.joining("&"));
        }

        private static String headers(SignedRequest request) {
            Map<String, String> signed = new TreeMap<>(request.mnsHeaders());
            for (String name : new String[] {"content-type", "content-md5"}) {
                if (!request.header(name).isEmpty()) {
                    signed.put(name, request.header(name));
                }
            }
            return signed.entrySet().stream()
                    .map(header -> header.getKey() + ":" + header.getValue().strip() + "\n")
                    .collect(Collectors.joining());
        }

        /** The last part of the credential scope. */
        private String terminator() {
            return version + "_request";
        }

        private static String encode(String text) {
            return UriUtils.encode(text, StandardCharsets.UTF_8);
        }

        @Override
        public String sign(SignedRequest request, String secret) {
            return sign(stringToSign(request), secret);
        }

        private String sign(String text, String secret) {
            byte[] key = (version + secret).getBytes(StandardCharsets.UTF_8);
            for (String part : new String[] {date, region, SERVICE, terminator(), text}) {
                key = new HmacUtils(HmacAlgorithms.HMAC_SHA_256, key).hmac(part);
            }
            return HexFormat.of().formatHex(key);
        }
    }
}
