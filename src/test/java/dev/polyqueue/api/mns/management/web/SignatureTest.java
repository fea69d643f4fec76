package dev.polyqueue.api.mns.management.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract's vectors, which come from Alibaba's clients, and what becomes of them if they are tampered with. */
@Contract(value = "M3", evidence = Evidence.OBSERVED)
class SignatureTest {

    private static final String HOST = "127.0.0.1:20710";
    private static final String QUERY = "Tag.1.Key=k";
    private static final String BODY = "TopicName=t1";
    private static final String V1 = QUERY + "&Action=CreateTopic&Version=2022-01-19&Format=json&AccessKeyId=AKID"
            + "&SignatureMethod=HMAC-SHA1&SignatureVersion=1.0&SignatureNonce=3e2ab46b17ff5f4772cf25a8bfa19510"
            + "&Timestamp=2026-12-25T10%3A53%3A16Z&Signature=22xO7hgUjcog1sabE%2Bb%2FvOUkH7s%3D";
    private static final Map<String, String> ACS3 = Map.of(
            "content-type", "application/x-www-form-urlencoded",
            "x-acs-action", "CreateTopic",
            "x-acs-content-sha256", DigestUtils.sha256Hex(BODY),
            "x-acs-credentials-provider", "static_ak",
            "x-acs-date", "2026-12-25T10:53:16Z",
            "x-acs-signature-nonce", "d552323002779ae17ed367ce9136c8ee",
            "x-acs-version", "2022-01-19",
            "Authorization",
                    "ACS3-HMAC-SHA256 Credential=AKID,SignedHeaders=content-type;host;x-acs-action;x-acs-content-sha256;"
                            + "x-acs-credentials-provider;x-acs-date;x-acs-signature-nonce;x-acs-version,"
                            + "Signature=53971332059ebb38e83c4ceb87ae374e5ab08cffa5d5f95463bb54b49d2173c3");

    @Test
    void signatureVersion1CoversQueryAndFormTogether() {
        assertThat(isValid(HOST, V1, BODY, Map.of())).isTrue();
        assertThat(isValid(HOST, null, BODY + "&" + V1, Map.of())).isTrue();
        assertThat(isValid(HOST, V1, BODY + "&Empty=", Map.of())).isTrue();

        assertThat(isValid(HOST, V1, "TopicName=t2", Map.of())).isFalse();
        assertThat(isValid(HOST, V1, BODY + "&EnableLogging=true", Map.of())).isFalse();
        assertThat(isValid(HOST, V1.replace("CreateTopic", "DeleteTopic"), BODY, Map.of()))
                .isFalse();
    }

    @Test
    void acs3CoversHostQueryBodyActionVersionAndDate() {
        assertThat(isValid(HOST, QUERY, BODY, ACS3)).isTrue();

        assertThat(isValid("1.mns.cn-local.example", QUERY, BODY, ACS3)).isFalse();
        assertThat(isValid(HOST, QUERY + "2", BODY, ACS3)).isFalse();
        assertThat(isValid(HOST, QUERY, "TopicName=t2", ACS3)).isFalse();
        for (String header : List.of("x-acs-action", "x-acs-version", "x-acs-date")) {
            assertThat(isValid(HOST, QUERY, BODY, acs3With(header, "other"))).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"host", "x-acs-action", "x-acs-version", "x-acs-date"})
    @Contract(value = "M3", evidence = Evidence.ASSUMED)
    void acs3MustListTheEssentialHeadersAsSigned(String header) {
        Map<String, String> headers =
                acs3With("Authorization", ACS3.get("Authorization").replace(";" + header, ""));

        assertThatThrownBy(() -> isValid(HOST, QUERY, BODY, headers))
                .hasFieldOrPropertyWithValue("code", "IncompleteSignature");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Action", "Version"})
    @Contract(value = "M3", evidence = Evidence.ASSUMED)
    void signatureVersion1MustHaveActionAndVersionAsParameters(String name) {
        Map<String, String> unsigned = Map.of("x-acs-action", "DeleteTopic", "x-acs-version", "2022-01-19");

        assertThatThrownBy(() -> isValid(HOST, V1.replace("&" + name + "=", "&Other="), BODY, unsigned))
                .hasFieldOrPropertyWithValue("code", "Missing" + name);
    }

    private static Map<String, String> acs3With(String header, String value) {
        Map<String, String> headers = new HashMap<>(ACS3);
        headers.put(header, value);
        return headers;
    }

    private static boolean isValid(String host, @Nullable String query, String form, Map<String, String> headers) {
        byte[] body = form.getBytes(StandardCharsets.UTF_8);
        return Signature.of(new SignedManagementRequest(
                        "POST", host, "/", Parameters.parse(query, body), headers::get, body))
                .isMadeWith("SECRET");
    }
}
