package dev.polyqueue.api.mns.management.web;

import dev.polyqueue.api.mns.error.ManagementErrors;
import dev.polyqueue.api.mns.error.ManagementException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.codec.digest.HmacAlgorithms;
import org.apache.commons.codec.digest.HmacUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.web.util.UriUtils;

/** The signature of a request in either style, and how it is computed (contract section 3). */
sealed interface Signature {

    /** The ID of the key that the signature was made with. */
    String keyId();

    /** When the request was signed, as the client wrote it. */
    String time();

    /** The text that the signature should cover. */
    String stringToSign();

    /** Compares in constant time. */
    boolean isMadeWith(String secret);

    /**
     * @throws ManagementException if the signature is missing, or does not cover the action, the account and the time
     */
    static Signature of(SignedManagementRequest request) {
        return request.header(HttpHeaders.AUTHORIZATION).isEmpty() ? V1.of(request) : Acs3.of(request);
    }

    /** RPC version 1, which covers the parameters and no header. */
    record V1(SignedManagementRequest request, String keyId, String time, String signature) implements Signature {

        static final String KEY_ID = "AccessKeyId";
        private static final String SIGNATURE = "Signature";

        static V1 of(SignedManagementRequest request) {
            V1 signature = new V1(
                    request, required(request, KEY_ID), required(request, "Timestamp"), required(request, SIGNATURE));
            required(request, ManagementCall.ACTION_PARAMETER);
            required(request, ManagementCall.VERSION_PARAMETER);
            return signature;
        }

        private static String required(SignedManagementRequest request, String name) {
            String value = request.parameters().get(name);
            if (value == null) {
                throw ManagementErrors.missing(name);
            }
            return value;
        }

        @Override
        public String stringToSign() {
            return stringToSign(true);
        }

        private String stringToSign(boolean withEmptyValues) {
            SortedMap<String, String> signed =
                    new TreeMap<>(request.parameters().all());
            signed.remove(SIGNATURE);
            signed.values().removeIf(value -> value.isEmpty() && !withEmptyValues);
            return request.method() + "&%2F&" + encode(canonical(signed));
        }

        /** Tries with and without empty parameters, because clients differ in whether they sign them. */
        @Override
        public boolean isMadeWith(String secret) {
            HmacUtils mac = new HmacUtils(HmacAlgorithms.HMAC_SHA_1, secret + "&");
            return Stream.of(true, false)
                    .map(withEmptyValues -> mac.hmac(stringToSign(withEmptyValues)))
                    .anyMatch(expected -> isEqual(Base64.getEncoder().encodeToString(expected), signature));
        }
    }

    /** ACS3, which covers the query, the body and the headers that it names. */
    record Acs3(SignedManagementRequest request, String keyId, List<String> signedHeaders, String signature)
            implements Signature {

        private static final String ALGORITHM = "ACS3-HMAC-SHA256";
        private static final String DATE = "x-acs-date";

        /** The {@code Authorization} header. The first group is the ID of the key. */
        static final Pattern FORM = Pattern.compile(
                ALGORITHM + "\\s+Credential=([^,\\s]+),\\s*SignedHeaders=([^,\\s]+),\\s*Signature=([0-9a-f]+)");

        static Acs3 of(SignedManagementRequest request) {
            Matcher header = FORM.matcher(request.header(HttpHeaders.AUTHORIZATION));
            if (!header.matches()) {
                throw ManagementErrors.incompleteSignature("The Authorization header must have " + ALGORITHM
                        + ", Credential, SignedHeaders and Signature");
            }
            List<String> signed =
                    Stream.of(header.group(2).split(";")).distinct().toList();
            for (String name : List.of("host", ManagementCall.ACTION_HEADER, DATE, ManagementCall.VERSION_HEADER)) {
                if (!signed.contains(name) || request.header(name).isEmpty()) {
                    throw ManagementErrors.incompleteSignature("The header " + name + " must be present and signed");
                }
            }
            return new Acs3(request, header.group(1), signed, header.group(3));
        }

        @Override
        public String time() {
            return request.header(DATE);
        }

        /** Uses the digest of the body itself, whatever the header {@code x-acs-content-sha256} says. */
        @Override
        public String stringToSign() {
            String canonicalRequest = String.join(
                    "\n",
                    request.method(),
                    request.path(),
                    canonical(request.parameters().query()),
                    signedHeaders.stream()
                            .map(name -> name + ":" + request.header(name) + "\n")
                            .collect(Collectors.joining()),
                    String.join(";", signedHeaders),
                    DigestUtils.sha256Hex(request.body()));
            return ALGORITHM + "\n" + DigestUtils.sha256Hex(canonicalRequest);
        }

        @Override
        public boolean isMadeWith(String secret) {
            return isEqual(new HmacUtils(HmacAlgorithms.HMAC_SHA_256, secret).hmacHex(stringToSign()), signature);
        }
    }

    private static String canonical(SortedMap<String, String> parameters) {
        return parameters.entrySet().stream()
                .map(parameter -> encode(parameter.getKey()) + "=" + encode(parameter.getValue()))
                .collect(Collectors.joining("&"));
    }

    private static String encode(String text) {
        return UriUtils.encode(text, StandardCharsets.UTF_8);
    }

    private static boolean isEqual(String expected, String given) {
        return MessageDigest.isEqual(expected.getBytes(StandardCharsets.UTF_8), given.getBytes(StandardCharsets.UTF_8));
    }
}
