package dev.polyqueue.api.aws.sqs.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.aws.sqs.conformance.RawSqs.Answer;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpFullRequest;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4FamilyHttpSigner.AuthLocation;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignRequest;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;

/** A server that knows the access keys of its callers. */
class SignedRequestsIT {

    private static final String KEY = "123456789012";
    private static final String FORM = "application/x-www-form-urlencoded; charset=utf-8";
    private static final String JSON = "application/x-amz-json-1.0";
    private static final String EMPTY_SHA256 = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";

    private static TestServer server;
    private static RawSqs http;

    @BeforeAll
    static void start() {
        server = SharedServer.SIGNED.get();
        http = new RawSqs(server);
    }

    /** All 23 actions, with texts that need escapes. */
    @Test
    @Contract(value = "1.9", evidence = Evidence.OBSERVED)
    void requestsFromTheJavaSdkAreAcceptedInBothProtocols() throws Exception {
        OlderSdkIT.useJson(server.url());
        OlderSdkIT.useQuery(server.url());
    }

    @Test
    @Contract(value = "1.9", evidence = Evidence.OBSERVED)
    void requestsWithASessionTokenAreAccepted() {
        try (SqsClient sqs = SqsClient.builder()
                .endpointOverride(URI.create(server.url()))
                .region(Region.EU_WEST_1)
                .credentialsProvider(
                        StaticCredentialsProvider.create(AwsSessionCredentials.create(KEY, "secret", "a token/+=")))
                .httpClientBuilder(Patience.awsHttpClient())
                .build()) {
            String queue =
                    sqs.createQueue(request -> request.queueName("session")).queueUrl();

            sqs.sendMessage(request -> request.queueUrl(queue).messageBody("é"));

            assertThat(sqs.receiveMessage(request -> request.queueUrl(queue)).messages())
                    .hasSize(1);
        }
    }

    @Test
    @Contract(value = "1.9", evidence = Evidence.DOCUMENTED)
    void presignedUrlsWorkUntilTheyExpire() {
        String url = "/?Action=ListQueues&QueueNamePrefix=a%20b%2Bc";

        assertThat(presigned(url, Duration.ZERO).status()).isEqualTo(200);
        assertThat(presigned(url, Duration.ofMinutes(-50)).status()).isEqualTo(200);
        Answer expired = presigned(url, Duration.ofMinutes(-70));
        assertThat(expired.status()).isEqualTo(403);
        assertThat(expired.xml("Code")).isEqualTo("SignatureDoesNotMatch");
        assertThat(expired.xml("Message")).startsWith("Signature expired: ").endsWith(" - 3600 sec.)");
    }

    /** aws4fetch sets no expiry when it signs a query. */
    @ParameterizedTest
    @CsvSource({
        "sqs, /?Action=ListQueues",
        "sns, /?Action=ListTopics",
        "sts, /?Action=GetCallerIdentity",
        "lambda, /2015-03-31/event-source-mappings"
    })
    @Contract(value = "1.9", evidence = Evidence.ASSUMED)
    void aSignedQueryWithoutAnExpiryWorksForFifteenMinutes(String service, String url) {
        IntFunction<String> signedIn = minutes -> signQuery(
                url,
                Duration.ofMinutes(minutes),
                request -> request.putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, service));

        assertThat(signedIn.apply(0)).doesNotContain("Expires");
        assertThat(getWithDigest(signedIn.apply(-14)).status()).isEqualTo(200);
        assertThat(getWithDigest(signedIn.apply(-16)).body()).contains("Signature expired: ", " - 15 min.)");
        assertThat(getWithDigest(signedIn.apply(16)).body()).contains("Signature not yet current: ");
        assertThat(getWithDigest(signedIn.apply(-16) + "&X-Amz-Expires=3600").status())
                .isEqualTo(403);
    }

    /** Unless a query has an expiry, the Java SDK also signs a header with the empty body's digest. */
    private static Answer getWithDigest(String url) {
        return http.send(http.request(url).header("x-amz-content-sha256", EMPTY_SHA256));
    }

    /** The URL is recent enough to pass if the server overlooked its expiry. */
    @Test
    void anExpiredUrlCannotBeRevived() {
        String url = signQuery(
                "/?Action=ListQueues",
                Duration.ofMinutes(-5),
                request -> request.putProperty(AwsV4HttpSigner.EXPIRATION_DURATION, Duration.ofMinutes(1)));

        refusedAsExpired(http.get(url));
        refusedAsChanged(http.get(url.replace("&X-Amz-Expires=60", "")));
        refusedAsChanged(http.get(url.replace("X-Amz-Expires", "x-amz-expires")));
        refusedAsChanged(http.get(url + "&X-Amz-Expires=3600"));
        // Other spellings of a name have the same signature
        refusedAsExpired(http.get(url.replace("X-Amz-Expires", "X-Amz-%45xpires")));
        refusedAsExpired(http.get(url.replace("X-Amz-Expires", "%58-Amz-Expires")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"X-Amz-Algorithm", "%58-Amz-Algorithm"})
    void anExpiredUrlsSignatureDoesNotWorkInAHeader(String spelling) {
        String url = signQuery(
                "/?Action=ListQueues",
                Duration.ofMinutes(-5),
                request -> request.putProperty(AwsV4HttpSigner.EXPIRATION_DURATION, Duration.ofMinutes(1)));
        UnaryOperator<String> parameter =
                name -> URI.create(url).getQuery().replaceFirst(".*X-Amz-" + name + "=([^&]*).*", "$1");
        String header = "AWS4-HMAC-SHA256 Credential=%s, SignedHeaders=host, Signature=%s"
                .formatted(parameter.apply("Credential"), parameter.apply("Signature"));

        refusedAsExpired(http.send(http.request(url.replace("X-Amz-Algorithm", spelling))
                .header("Authorization", header)
                .header("X-Amz-Date", parameter.apply("Date"))));
    }

    private static void refusedAsExpired(Answer answer) {
        assertThat(answer.status()).isEqualTo(403);
        assertThat(answer.xml("Message")).startsWith("Signature expired: ");
    }

    private static Answer presigned(String url, Duration skew) {
        return http.get(signQuery(
                url, skew, request -> request.putProperty(AwsV4HttpSigner.EXPIRATION_DURATION, Duration.ofHours(1))));
    }

    /** Returns the path and the query, with the signature. */
    private static String signQuery(
            String url, Duration skew, Consumer<SignRequest.Builder<AwsCredentialsIdentity>> more) {
        SdkHttpRequest signed = sign(
                "GET",
                url,
                "",
                Map.of(),
                KEY,
                "secret",
                skew,
                more.andThen(request -> request.putProperty(AwsV4HttpSigner.AUTH_LOCATION, AuthLocation.QUERY_STRING)));
        return signed.getUri().toString().substring(server.url().length());
    }

    @ParameterizedTest
    @CsvSource({
        "MissingAuthenticationToken, 403, MissingAuthenticationTokenException",
        "IncompleteSignature, 400, IncompleteSignatureException",
        "InvalidClientTokenId, 403, UnrecognizedClientException",
        "SignatureDoesNotMatch, 403, InvalidSignatureException",
    })
    @Contract(value = "1.9", evidence = Evidence.DOCUMENTED)
    void aRefusalHasTheServicesErrorCodeInBothProtocols(String code, int status, String type) {
        for (boolean json : new boolean[] {true, false}) {
            Answer refused = refused(code, json);

            assertThat(refused.status()).isEqualTo(status);
            if (json) {
                assertThat(refused.json().get("__type")).isEqualTo("com.amazon.coral.service#" + type);
                assertThat(refused.header("x-amzn-query-error")).isEqualTo(code + ";Sender");
            } else {
                assertThat(refused.xml("Code")).isEqualTo(code);
                assertThat(refused.xml("Type")).isEqualTo("Sender");
            }
        }
    }

    private static Answer refused(String code, boolean json) {
        return switch (code) {
            case "MissingAuthenticationToken" -> send(json, KEY, "secret", Duration.ZERO, header -> null);
            case "IncompleteSignature" ->
                send(json, KEY, "secret", Duration.ZERO, header -> header.replace("SignedHeaders", "Headers"));
            case "InvalidClientTokenId" -> send(json, "STRANGER", "secret", Duration.ZERO, header -> header);
            default -> send(json, KEY, "wrong", Duration.ZERO, header -> header);
        };
    }

    @Test
    @Contract(value = "1.9", evidence = Evidence.DOCUMENTED)
    void requestsMayBeSignedWithAClockThatDiffersByFifteenMinutes() {
        for (int minutes : new int[] {-14, 14}) {
            assertThat(send(true, KEY, "secret", Duration.ofMinutes(minutes), header -> header)
                            .status())
                    .isEqualTo(200);
        }
        assertThat(send(true, KEY, "secret", Duration.ofMinutes(-16), header -> header)
                        .body())
                .contains("Signature expired: ", " - 15 min.)");
        assertThat(send(true, KEY, "secret", Duration.ofMinutes(16), header -> header)
                        .body())
                .contains("Signature not yet current: ", " + 15 min.)");
        assertThat(presigned("/?Action=ListQueues", Duration.ofMinutes(16)).body())
                .contains("Signature not yet current: ");
    }

    /** Otherwise, a key derived for "2026" would be good for a whole year. */
    @ParameterizedTest
    @ValueSource(strings = {"/$1/", "/$1$2T/", "/20200101/"})
    void theCredentialScopeMustNameTheDayOfTheSignature(String date) {
        Answer refused =
                send(true, KEY, "secret", Duration.ZERO, header -> header.replaceFirst("/(\\d{4})(\\d{4})/", date));

        assertThat(refused.body()).contains("Date in Credential scope does not match");
    }

    @Test
    @Contract(value = "1.9", evidence = Evidence.DOCUMENTED)
    void aChangeOfOneByteIsRefused() {
        String body = "Action=ListQueues&QueueNamePrefix=abc";
        Map<String, String> headers = Map.of("Content-Type", FORM, "X-Amz-Meta", "abc");
        SdkHttpRequest signed = sign("POST", "/a?b=c", body, headers, KEY, "secret", Duration.ZERO, more -> {});

        assertThat(send(signed, "/a?b=c", body, value -> value).status()).isEqualTo(200);
        refusedAsChanged(send(signed, "/a?b=c", body.replace("abc", "abd"), value -> value));
        refusedAsChanged(send(signed, "/a?b=d", body, value -> value));
        refusedAsChanged(send(signed, "/d?b=c", body, value -> value));
        refusedAsChanged(send(signed, "/a?b=c", body, value -> value.equals("abc") ? "abd" : value));
        String signature = signed.firstMatchingHeader("Authorization").orElseThrow();
        for (int i = 1; i <= 64; i += 9) {
            int at = signature.length() - i;
            char other = signature.charAt(at) == 'a' ? 'b' : 'a';
            String changed = signature.substring(0, at) + other + signature.substring(at + 1);
            refusedAsChanged(send(signed, "/a?b=c", body, value -> value.equals(signature) ? changed : value));
        }
    }

    /** Otherwise, a request of 64 kB could make the server build a text of hundreds of megabytes. */
    @Test
    void aSignedHeaderCountsOnceHoweverOftenItIsNamed() {
        Answer refused = send(
                false,
                KEY,
                "wrong",
                Duration.ZERO,
                header -> header.replace("SignedHeaders=", "SignedHeaders=host;host;"));

        assertThat(refused.xml("Message")).containsOnlyOnce("\nhost:");
    }

    private static void refusedAsChanged(Answer answer) {
        assertThat(answer.status()).isEqualTo(403);
        assertThat(answer.xml("Code")).isEqualTo("SignatureDoesNotMatch");
    }

    /** A client can compare both texts with its own. */
    @Test
    @Contract(value = "1.9", evidence = Evidence.DOCUMENTED)
    void aSignatureErrorShowsWhatShouldHaveBeenSigned() {
        Answer refused = send(false, KEY, "wrong", Duration.ZERO, header -> header);

        assertThat(refused.xml("Message"))
                .contains(
                        "The Canonical String for this request should have been\n'POST\n/\n\ncontent-type:" + FORM
                                + "\nhost:localhost:" + server.port() + "\n",
                        "The String-to-Sign should have been\n'AWS4-HMAC-SHA256\n",
                        "/eu-west-1/sqs/aws4_request\n");
    }

    /** Otherwise whoever sees a request could repeat it with another action. */
    @Test
    void theActionMustBeSigned() {
        SdkHttpRequest signed =
                sign("POST", "/", "{}", Map.of("Content-Type", JSON), KEY, "secret", Duration.ZERO, more -> {});
        HttpRequest.Builder request = request(signed, "/", "{}", value -> value);

        assertThat(http.send(request.header("X-Amz-Target", "AmazonSQS.ListQueues"))
                        .body())
                .contains("'X-Amz-Target' must be a 'SignedHeader' in the AWS Authorization.");
    }

    @Test
    void aProxyMayChangeTheHostAndThePath() {
        SdkHttpRequest signed = sign(
                "POST",
                "https://queues.example/prefix/",
                "Action=ListQueues",
                Map.of("Content-Type", FORM),
                KEY,
                "secret",
                Duration.ZERO,
                more -> {});
        HttpRequest.Builder request = request(signed, "/", "Action=ListQueues", value -> value)
                .header("X-Forwarded-Proto", "https")
                .header("X-Forwarded-Prefix", "/prefix");

        assertThat(http.send(request).status()).isEqualTo(403);
        assertThat(http.send(request.header("X-Forwarded-Host", "queues.example"))
                        .status())
                .isEqualTo(200);
    }

    /** Its answers contain messages. */
    @Test
    void thePeekEndpointNeedsASignatureToo() {
        String path = "/_aws/sqs/messages?QueueUrl=peeked";

        assertThat(http.get(path).xml("Code")).isEqualTo("MissingAuthenticationToken");
        SdkHttpRequest signed = sign("GET", path, "", Map.of(), KEY, "secret", Duration.ZERO, more -> {});
        assertThat(http.send(request(signed, path, "", value -> value).GET()).xml("Code"))
                .isEqualTo("AWS.SimpleQueueService.NonExistentQueue");
    }

    /** Browsers do not sign them. */
    @Test
    void preflightRequestsNeedNoSignature() {
        Answer allowed = http.send(http.request("/")
                .method("OPTIONS", BodyPublishers.noBody())
                .header("Origin", "http://localhost:3000")
                .header("Access-Control-Request-Headers", "authorization"));

        assertThat(allowed.status()).isEqualTo(200);
        assertThat(allowed.header("Access-Control-Allow-Headers")).isEqualTo("authorization");
    }

    /** Sends a ListQueues request, after a change of its Authorization header. */
    private static Answer send(
            boolean json, String key, String secret, Duration skew, UnaryOperator<String> authorization) {
        String body = json ? "{}" : "Action=ListQueues";
        Map<String, String> headers = json
                ? Map.of("Content-Type", JSON, "X-Amz-Target", "AmazonSQS.ListQueues")
                : Map.of("Content-Type", FORM);
        SdkHttpRequest signed = sign("POST", "/", body, headers, key, secret, skew, more -> {});
        return send(
                signed, "/", body, value -> value.startsWith("AWS4-HMAC-SHA256 ") ? authorization.apply(value) : value);
    }

    private static SdkHttpRequest sign(
            String method,
            String url,
            String body,
            Map<String, String> headers,
            String key,
            String secret,
            Duration skew,
            Consumer<SignRequest.Builder<AwsCredentialsIdentity>> more) {
        SdkHttpFullRequest.Builder request = SdkHttpFullRequest.builder()
                .method(SdkHttpMethod.fromValue(method))
                .uri(URI.create(url.startsWith("/") ? server.url() + url : url));
        headers.forEach(request::putHeader);
        return AwsV4HttpSigner.create()
                .sign(sign -> {
                    sign.identity(AwsCredentialsIdentity.create(key, secret))
                            .request(request.build())
                            .payload(ContentStreamProvider.fromUtf8String(body))
                            .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "sqs")
                            .putProperty(AwsV4HttpSigner.REGION_NAME, "eu-west-1")
                            .putProperty(HttpSigner.SIGNING_CLOCK, Clock.offset(Clock.systemUTC(), skew));
                    more.accept(sign);
                })
                .request();
    }

    private static Answer send(SdkHttpRequest signed, String path, String body, UnaryOperator<String> change) {
        return http.send(request(signed, path, body, change));
    }

    /** @param change changes the value of a header, or returns null to leave it out */
    private static HttpRequest.Builder request(
            SdkHttpRequest signed, String path, String body, UnaryOperator<String> change) {
        HttpRequest.Builder request = http.request(path).POST(BodyPublishers.ofString(body));
        signed.forEachHeader((name, values) -> {
            String value = change.apply(values.get(0));
            if (value != null && !List.of("host", "content-length").contains(name.toLowerCase())) {
                request.header(name, value);
            }
        });
        return request;
    }
}
