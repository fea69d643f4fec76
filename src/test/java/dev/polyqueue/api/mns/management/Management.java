package dev.polyqueue.api.mns.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.aliyun.tea.TeaException;
import com.aliyun.teaopenapi.Client;
import com.aliyun.teaopenapi.models.Config;
import com.aliyun.teaopenapi.models.OpenApiRequest;
import com.aliyun.teaopenapi.models.Params;
import com.aliyun.teautil.models.RuntimeOptions;
import com.aliyuncs.CommonRequest;
import com.aliyuncs.DefaultAcsClient;
import com.aliyuncs.exceptions.ClientException;
import com.aliyuncs.http.MethodType;
import com.aliyuncs.http.ProtocolType;
import com.aliyuncs.profile.DefaultProfile;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Calls the management API of MNS with one of Alibaba's clients. Parameters are written {@code Name=value}. */
public record Management(Style style, String url, String keyId, String secret) {

    static final String VERSION = "2022-01-19";

    /** The ways in which clients send a request (contract section 1). */
    public enum Style {
        /** {@code tea-openapi} as the generated SDKs use it. */
        ACS3,
        ACS3_FORM,
        V1,
        /** {@code tea-openapi} with the same requests as Terraform's provider. */
        TERRAFORM,
        /** {@code aliyun-java-sdk-core}. */
        CORE_GET,
        CORE_FORM
    }

    /** An error as the client reports it. */
    static final class RefusalException extends RuntimeException {

        final String code;

        /** Null if the client does not tell. */
        final @Nullable Integer status;

        RefusalException(String code, @Nullable Integer status, Exception cause) {
            super(cause);
            this.code = code;
            this.status = status;
        }
    }

    /** Returns {@code Data}. */
    public JsonNode call(String action, String... parameters) {
        return send(VERSION, action, parameters).get("Data");
    }

    /** Returns the error's message. */
    String refuses(int status, String code, String action, String... parameters) {
        RefusalException refusal = catchThrowableOfType(RefusalException.class, () -> call(action, parameters));
        assertThat(refusal).as("%s %s", action, List.of(parameters)).isNotNull();
        assertThat(refusal.code).as(refusal.getMessage()).isEqualTo(code);
        assertThat(refusal.status).isIn(status, null);
        return refusal.getMessage();
    }

    JsonNode send(String version, String action, String... parameters) {
        Map<String, String> values = new LinkedHashMap<>();
        Stream.of(parameters).map(pair -> pair.split("=", 2)).forEach(pair -> values.put(pair[0], pair[1]));
        try {
            return style == Style.CORE_GET || style == Style.CORE_FORM
                    ? sendWithCore(version, action, values)
                    : sendWithTea(version, action, values);
        } catch (TeaException refused) {
            throw new RefusalException(refused.getCode(), refused.getStatusCode(), refused);
        } catch (ClientException refused) {
            throw new RefusalException(refused.getErrCode(), null, refused);
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }

    private JsonNode sendWithTea(String version, String action, Map<String, String> values) throws Exception {
        Config config = new Config()
                .setAccessKeyId(keyId)
                .setAccessKeySecret(secret)
                .setProtocol("http")
                .setEndpoint(URI.create(url).getAuthority());
        if (style == Style.V1 || style == Style.TERRAFORM) {
            config.setSignatureAlgorithm("v2"); // sic
        }
        Params operation = new Params()
                .setAction(action)
                .setVersion(version)
                .setProtocol("HTTPS")
                .setPathname("/")
                .setMethod("POST")
                .setAuthType("AK")
                .setStyle("RPC")
                .setReqBodyType("formData")
                .setBodyType("json");
        OpenApiRequest request = style == Style.ACS3 || style == Style.V1
                ? new OpenApiRequest().setQuery(values)
                : new OpenApiRequest().setBody(values);
        return JsonMapper.shared()
                .valueToTree(new Client(config)
                        .callApi(operation, request, new RuntimeOptions())
                        .get("body"));
    }

    private JsonNode sendWithCore(String version, String action, Map<String, String> values) throws ClientException {
        CommonRequest request = new CommonRequest();
        request.setSysDomain(URI.create(url).getAuthority());
        request.setSysProtocol(ProtocolType.HTTP);
        request.setSysVersion(version);
        request.setSysAction(action);
        request.setSysMethod(style == Style.CORE_GET ? MethodType.GET : MethodType.POST);
        values.forEach(style == Style.CORE_GET ? request::putQueryParameter : request::putBodyParameter);
        DefaultAcsClient client = new DefaultAcsClient(DefaultProfile.getProfile("cn-hangzhou", keyId, secret));
        try {
            return JsonMapper.shared()
                    .readTree(client.getCommonResponse(request).getData());
        } finally {
            client.shutdown();
        }
    }
}
