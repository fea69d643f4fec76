package dev.polyqueue.api.aws.lambda.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.assertj.core.api.AbstractStringAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.lambda.LambdaClient;
import software.amazon.awssdk.services.lambda.LambdaClientBuilder;
import software.amazon.awssdk.services.lambda.model.CreateEventSourceMappingRequest;
import software.amazon.awssdk.services.lambda.model.CreateEventSourceMappingResponse;
import software.amazon.awssdk.services.lambda.model.EventSourceMappingConfiguration;
import software.amazon.awssdk.services.lambda.model.GetEventSourceMappingResponse;
import software.amazon.awssdk.services.lambda.model.LambdaException;

/** An account with an SDK client for the management API of Lambda. Queues are named by ARN. */
record Management(Sns aws, LambdaClient client) {

    static final String MAPPINGS = "/2015-03-31/event-source-mappings";

    private static final AtomicLong ACCOUNTS = new AtomicLong(506_000_000_000L);

    /** On a server where every function has an endpoint, at which nothing listens. */
    static Management newAccount() {
        return newAccount(SharedServer.STRICT.get());
    }

    static Management newAccount(TestServer server) {
        String account = Long.toString(ACCOUNTS.incrementAndGet());
        return new Management(Sns.on(server, account), client(server, account, Sns.REGION));
    }

    static LambdaClient client(TestServer server, String accessKey, String region) {
        return builder(server, accessKey, region)
                .httpClientBuilder(Patience.awsHttpClient())
                .build();
    }

    static LambdaClientBuilder builder(TestServer server, String accessKey, String region) {
        return LambdaClient.builder()
                .endpointOverride(URI.create(server.url()))
                .region(Region.of(region))
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(accessKey, "secret")));
    }

    /** The ARN of a resource of Lambda in this account, such as {@code function:billing}. */
    String arn(String resource) {
        return "arn:aws:lambda:" + Sns.REGION + ":" + aws.account + ":" + resource;
    }

    /** Maps a new queue to the function {@code billing}, unless the members say otherwise. */
    CreateEventSourceMappingResponse create(Consumer<CreateEventSourceMappingRequest.Builder> members) {
        String queue = aws.queue();
        return client.createEventSourceMapping(
                request -> members.accept(request.functionName("billing").eventSourceArn(queue)));
    }

    CreateEventSourceMappingResponse create(String queue, String function) {
        return client.createEventSourceMapping(
                request -> request.functionName(function).eventSourceArn(queue));
    }

    GetEventSourceMappingResponse get(String uuid) {
        return client.getEventSourceMapping(request -> request.uuid(uuid));
    }

    /** The UUIDs on the first page of all mappings. */
    static List<String> uuids(LambdaClient client) {
        return client.listEventSourceMappings().eventSourceMappings().stream()
                .map(EventSourceMappingConfiguration::uuid)
                .toList();
    }

    /** Sends what the SDK would not, without a content type. */
    HttpResponse<String> send(String method, String target, String body, String... headers) {
        HttpRequest.Builder request = Http.request(aws.server.url() + target)
                .method(method, BodyPublishers.ofString(body))
                .header(
                        "Authorization",
                        "AWS4-HMAC-SHA256 Credential=%s/20260101/%s/lambda/aws4_request, SignedHeaders=host, Signature=0"
                                .formatted(aws.account, Sns.REGION));
        return Http.send(headers.length == 0 ? request : request.headers(headers));
    }

    /** Expects an error, and returns an assertion about its text. */
    static AbstractStringAssert<?> assertError(int status, String code, ThrowingCallable call) {
        LambdaException error = catchThrowableOfType(LambdaException.class, call);
        assertThat(error).as("an error").isNotNull();
        String text = error.awsErrorDetails().errorMessage();
        assertThat(error.awsErrorDetails().errorCode()).as(text).isEqualTo(code);
        assertThat(error.statusCode()).as(text).isEqualTo(status);
        return assertThat(text);
    }

    static AbstractStringAssert<?> assertInvalid(ThrowingCallable call) {
        return assertError(400, "InvalidParameterValueException", call);
    }

    static AbstractStringAssert<?> assertNotFound(ThrowingCallable call) {
        return assertError(404, "ResourceNotFoundException", call);
    }
}
