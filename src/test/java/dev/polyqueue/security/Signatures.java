package dev.polyqueue.security;

import com.aliyun.mns.common.HttpMethod;
import com.aliyun.mns.common.auth.MNSV4Signer;
import com.aliyun.mns.common.http.RequestMessage;
import com.aliyun.mns.common.utils.DateUtil;
import com.oracle.bmc.auth.SimpleAuthenticationDetailsProvider;
import com.oracle.bmc.auth.StringPrivateKeySupplier;
import com.oracle.bmc.http.signing.DefaultRequestSigner;
import dev.polyqueue.api.oci.conformance.Clients;
import dev.polyqueue.engine.queue.Api;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpFullRequest;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/** Signs requests with the signers of the official SDKs. */
final class Signatures {

    static final String SECRET = "secret";

    private Signatures() {}

    /** @param key the ID of a key with {@link #SECRET}; for OCI Queue, the user in {@code t/user/f} */
    static RawRequest sign(Api api, String key, RawRequest request, String server) {
        URI uri = URI.create(server + request.target());
        Map<String, String> headers = switch (api) {
            case SQS -> aws("sqs", key, request, uri);
            case SNS -> aws(request.body().contains("GetCallerIdentity") ? "sts" : "sns", key, request, uri);
            case LAMBDA -> aws("lambda", key, request, uri);
            case OCI -> oci(key, request, uri);
            case MNS ->
                request.headers().containsKey("x-acs-version")
                        ? Acs3.sign(request.method(), uri, request.headers(), request.body(), key, SECRET)
                        : mns(key, request, server);
        };
        RawRequest signed = request;
        for (Map.Entry<String, String> header : headers.entrySet()) {
            signed = signed.with(header.getKey(), header.getValue());
        }
        return signed;
    }

    /** Oracle's signer refuses a body unless the method usually has one. */
    static boolean canSign(Api api, RawRequest request) {
        return api != Api.OCI || request.body().isEmpty() || request.method().startsWith("P");
    }

    private static Map<String, String> aws(String service, String key, RawRequest request, URI uri) {
        SdkHttpFullRequest.Builder unsigned = SdkHttpFullRequest.builder()
                .method(SdkHttpMethod.fromValue(request.method()))
                .uri(uri);
        request.headers().forEach(unsigned::putHeader);
        Map<String, String> headers = new HashMap<>();
        AwsV4HttpSigner.create()
                .sign(sign -> sign.identity(AwsCredentialsIdentity.create(key, SECRET))
                        .request(unsigned.build())
                        .payload(ContentStreamProvider.fromUtf8String(request.body()))
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, service)
                        .putProperty(AwsV4HttpSigner.REGION_NAME, "us-east-1"))
                .request()
                .forEachHeader((name, values) -> headers.put(name, values.get(0)));
        return headers;
    }

    private static Map<String, String> oci(String user, RawRequest request, URI uri) {
        Map<String, List<String>> unsigned = new HashMap<>();
        request.headers().forEach((name, value) -> unsigned.put(name, List.of(value)));
        return DefaultRequestSigner.createRequestSigner(ociCaller(user))
                .signRequest(uri, request.method(), unsigned, request.body().isEmpty() ? null : request.body());
    }

    static SimpleAuthenticationDetailsProvider ociCaller(String user) {
        return SimpleAuthenticationDetailsProvider.builder()
                .tenantId("t")
                .userId(user)
                .fingerprint("f")
                .privateKeySupplier(new StringPrivateKeySupplier(Clients.KEY))
                .build();
    }

    private static Map<String, String> mns(String key, RawRequest request, String server) {
        RequestMessage message = new RequestMessage();
        message.setMethod(HttpMethod.valueOf(request.method()));
        message.setEndpoint(URI.create(server));
        message.setResourcePath(request.target().substring(1));
        String date = DateUtil.formatRfc822Date(message.getRequestDateTime());
        request.with("Date", date)
                .headers()
                .forEach((name, value) -> message.addHeader(name.toLowerCase(Locale.ROOT), value));
        return Map.of(
                "Date", date, "Authorization", new MNSV4Signer().getAuthorization(key, SECRET, message, "cn-local"));
    }

    /**
     * The section of an API in a keys file. The key {@code all} has all rights and {@code none} has none. The keys
     * {@code send} and {@code list} may do only that.
     */
    static String keys(Api api) {
        String entry = api == Api.OCI
                ? "{id: t/%s/f, publicKey: \""
                        + Clients.PUBLIC_KEY.replace("\r", "").replace("\n", "\\n") + "\", actions: [%s]}"
                : "{id: %s, secret: " + SECRET + ", actions: [%s]}";
        return "%s: [%s, %s, %s, %s]\n"
                .formatted(
                        api.name().toLowerCase(Locale.ROOT),
                        entry.formatted("all", "'*'"),
                        entry.formatted("none", ""),
                        entry.formatted("send", api == Api.OCI ? "PutMessages" : "SendMessage, Publish*"),
                        entry.formatted("list", api == Api.SQS ? "ListQueue*, ListTopics" : "ListQueue*"));
    }
}
