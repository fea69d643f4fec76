package dev.polyqueue.platform.openapi;

import com.aliyun.mns.common.HttpMethod;
import com.aliyun.mns.common.auth.MNSV2Signer;
import com.aliyun.mns.common.auth.MNSV4Signer;
import com.aliyun.mns.common.auth.RequestSigner;
import com.aliyun.mns.common.http.RequestMessage;
import com.aliyun.mns.common.utils.DateUtil;
import com.oracle.bmc.http.signing.DefaultRequestSigner;
import dev.polyqueue.api.oci.conformance.Clients;
import dev.polyqueue.security.Acs3;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpFullRequest;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4FamilyHttpSigner.AuthLocation;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/**
 * The examples in the documents with signatures, which the signers of the official SDKs make. Servers refuse them after
 * 15 minutes.
 */
final class SignedExamples {

    /** Lets a server know the keys. */
    static final String[] KEYS = {
        "polyqueue.aws.keys[0].id=AKID",
        "polyqueue.aws.keys[0].secret=SECRET",
        "polyqueue.mns.keys[0].id=AKID",
        "polyqueue.mns.keys[0].secret=SECRET",
        "polyqueue.oci.keys[0].id=" + Clients.caller().getKeyId(),
        "polyqueue.oci.keys[0].key=" + Clients.PUBLIC_KEY
    };

    private static final String SERVER = "http://localhost";

    private SignedExamples() {}

    /** Signs all examples, with each version of a signature that an API has. */
    static List<String> create() {
        List<String> signed = new ArrayList<>();
        for (String example : FuzzClient.examples(ApiDocument.SQS)) {
            signed.add(signForAws("sqs", example, AuthLocation.HEADER));
            signed.add(signForAws("sqs", example, AuthLocation.QUERY_STRING));
        }
        for (String example : FuzzClient.examples(ApiDocument.SNS)) {
            String service = example.contains("GetCallerIdentity") ? "sts" : "sns";
            signed.add(signForAws(service, example, AuthLocation.HEADER));
            signed.add(signForAws(service, example, AuthLocation.QUERY_STRING));
        }
        for (String example : FuzzClient.examples(ApiDocument.LAMBDA)) {
            signed.add(signForAws("lambda", example, AuthLocation.HEADER));
        }
        for (String example : FuzzClient.examples(ApiDocument.OCI_QUEUE)) {
            signed.add(signForOci(example));
        }
        for (String example : FuzzClient.examples(ApiDocument.MNS, ApiDocument.MNS_JSON)) {
            signed.add(signForMns(example, new MNSV2Signer()));
            signed.add(signForMns(example, new MNSV4Signer()));
        }
        for (String example : FuzzClient.examples(ApiDocument.MNS_MANAGEMENT)) {
            signed.add(signForMnsManagement(example));
        }
        return signed;
    }

    private static String signForMnsManagement(String example) {
        Request request = Request.parse(example);
        String action = request.target().replaceFirst(".*?Action=(\\w+).*", "$1");
        Map<String, String> headers = Map.of("x-acs-action", action, "x-acs-version", "2022-01-19");
        return request.with(request.uri(), Acs3.sign("POST", request.uri(), headers, "", "AKID", "SECRET"));
    }

    private static String signForAws(String service, String example, AuthLocation location) {
        Request request = Request.parse(example);
        SdkHttpFullRequest.Builder unsigned = SdkHttpFullRequest.builder()
                .method(SdkHttpMethod.fromValue(request.method()))
                .uri(request.uri());
        request.headers().forEach(unsigned::putHeader);
        SdkHttpRequest signed = AwsV4HttpSigner.create()
                .sign(sign -> sign.identity(AwsCredentialsIdentity.create("AKID", "SECRET"))
                        .request(unsigned.build())
                        .payload(ContentStreamProvider.fromUtf8String(request.body()))
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, service)
                        .putProperty(AwsV4HttpSigner.REGION_NAME, "eu-west-1")
                        .putProperty(AwsV4HttpSigner.AUTH_LOCATION, location)
                        .putProperty(
                                AwsV4HttpSigner.EXPIRATION_DURATION,
                                location == AuthLocation.QUERY_STRING ? Duration.ofMinutes(15) : null))
                .request();
        Map<String, String> headers = new LinkedHashMap<>();
        signed.forEachHeader((name, values) -> headers.put(name, values.get(0)));
        return request.with(signed.getUri(), headers);
    }

    private static String signForOci(String example) {
        Request request = Request.parse(example);
        Map<String, List<String>> unsigned = new LinkedHashMap<>();
        request.headers().forEach((name, value) -> unsigned.put(name, List.of(value)));
        Map<String, String> headers = new LinkedHashMap<>(request.headers());
        headers.putAll(DefaultRequestSigner.createRequestSigner(Clients.caller())
                .signRequest(
                        request.uri(),
                        request.method(),
                        unsigned,
                        request.body().isEmpty() ? null : request.body()));
        return request.with(request.uri(), headers);
    }

    private static String signForMns(String example, RequestSigner signer) {
        Request request = Request.parse(example);
        RequestMessage message = new RequestMessage();
        message.setMethod(HttpMethod.valueOf(request.method()));
        message.setEndpoint(URI.create(SERVER));
        message.setResourcePath(request.target().substring(1));
        Map<String, String> headers = new LinkedHashMap<>(request.headers());
        headers.put("Date", DateUtil.formatRfc822Date(message.getRequestDateTime()));
        headers.forEach((name, value) -> message.addHeader(name.toLowerCase(), value));
        headers.put("Authorization", signer.getAuthorization("AKID", "SECRET", message, "cn-local"));
        return request.with(request.uri(), headers);
    }

    /** A request in the form that {@link FuzzClient} sends. */
    private record Request(String method, String target, Map<String, String> headers, String body) {

        static Request parse(String text) {
            int headEnd = text.indexOf("\n\n");
            String[] lines = text.substring(0, headEnd).split("\n");
            Map<String, String> headers = new LinkedHashMap<>();
            for (int i = 1; i < lines.length; i++) {
                String[] header = lines[i].split(": ", 2);
                headers.put(header[0], header[1]);
            }
            String[] start = lines[0].split(" ", 2);
            return new Request(start[0], start[1].replace(" ", "%20"), headers, text.substring(headEnd + 2));
        }

        URI uri() {
            return URI.create(SERVER + target);
        }

        /** The same request with another URI and other headers, without those that {@link FuzzClient} adds. */
        String with(URI signed, Map<String, String> signedHeaders) {
            StringBuilder text =
                    new StringBuilder(method + " " + signed.toString().substring(SERVER.length()) + "\n");
            signedHeaders.forEach((name, value) -> {
                if (!name.equalsIgnoreCase("host") && !name.equalsIgnoreCase("content-length")) {
                    text.append(name + ": " + value + "\n");
                }
            });
            return text + "\n" + body;
        }
    }
}
