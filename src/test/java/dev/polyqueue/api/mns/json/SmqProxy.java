package dev.polyqueue.api.mns.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.aliyun.mns.common.HttpMethod;
import com.aliyun.mns.common.auth.MNSV4Signer;
import com.aliyun.mns.common.http.RequestMessage;
import com.aliyun.mns.common.utils.DateUtil;
import dev.polyqueue.api.mns.conformance.RawMns;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.Base64;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.util.DigestUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends the requests of Alibaba's generated SDKs, which no package registry had. The signer is that of the XML SDK,
 * whose V4 signature is the same. JSON is written with single quotes.
 */
record SmqProxy(String url, String keyId, String secret) {

    /** A response. */
    record Reply(RawMns.Answer answer) {

        /** Expects a status, and the headers that every response has. Returns the body. */
        JsonNode is(int status) {
            assertThat(answer.status()).as(answer.body()).isEqualTo(status);
            assertThat(answer.header("x-mns-request-id")).matches("[0-9A-F]{24}");
            assertThat(answer.header("x-mns-version")).isEqualTo("2026-04-09");
            assertThat(answer.header("x-mns-response-format")).isEqualTo("json");
            assertThat(answer.header("Content-Type")).isEqualTo("application/json;charset=utf-8");
            JsonNode body = JsonMapper.shared().readTree(answer.body());
            assertThat(status == 204 ? body.isMissingNode() : body.isObject())
                    .as(answer.body())
                    .isTrue();
            return body;
        }

        /** Expects an error, and returns it. */
        JsonNode refused(int status, String code) {
            JsonNode error = is(status);
            assertThat(error.path("Code").asString()).as(answer.body()).isEqualTo(code);
            assertThat(error.path("Message").asString()).isNotBlank();
            assertThat(error.path("RequestId").asString()).isEqualTo(answer.header("x-mns-request-id"));
            assertThat(error.path("HostId").asString()).matches("https?://[^/]+");
            return error;
        }
    }

    static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text.replace('\'', '"'));
    }

    /** The values of a member in the array {@code Messages}. */
    static List<String> each(JsonNode response, String member) {
        return response.required("Messages").findValuesAsString(member);
    }

    Reply get(String target) {
        return send("GET", target, "");
    }

    Reply post(String target, String json) {
        return send("POST", target, json);
    }

    Reply send(String method, String target, String json) {
        return send(request(method, target, json, 0));
    }

    Reply send(HttpRequest.Builder request) {
        return new Reply(new RawMns(url).send(request));
    }

    /** @param signedSecondsLater how much later than the {@code Date} header the signed time is */
    HttpRequest.Builder request(String method, String target, String json, int signedSecondsLater) {
        byte[] body = json.replace('\'', '"').getBytes(UTF_8);
        Map<String, String> headers =
                new LinkedHashMap<>(Map.of("x-mns-version", "2026-04-09", "accept", "application/json"));
        if (body.length > 0) {
            headers.put("content-type", "application/json");
            headers.put("content-md5", Base64.getEncoder().encodeToString(DigestUtils.md5Digest(body)));
        }
        RequestMessage signed = new RequestMessage();
        signed.setMethod(HttpMethod.valueOf(method));
        signed.setEndpoint(URI.create(url));
        signed.setResourcePath(target.substring(1));
        headers.forEach(signed::addHeader);
        headers.put("authorization", new MNSV4Signer().getAuthorization(keyId, secret, signed, "cn-local"));
        headers.put(
                "date",
                DateUtil.formatRfc822Date(
                        Date.from(signed.getRequestDateTime().toInstant().minusSeconds(signedSecondsLater))));
        HttpRequest.Builder request = new RawMns(url).bare(target).method(method, BodyPublishers.ofByteArray(body));
        headers.forEach(request::header);
        return request;
    }
}
