package dev.polyqueue.api.aws.lambda.web;

import dev.polyqueue.api.aws.AwsCall;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.protocol.ErrorResponse;
import dev.polyqueue.api.aws.protocol.JsonProtocol;
import dev.polyqueue.api.aws.protocol.Protocol;
import dev.polyqueue.api.aws.sqs.queue.QueueArn;
import dev.polyqueue.api.aws.web.RequestBodies;
import dev.polyqueue.api.aws.web.ServiceSignals;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.ApiResponse;
import dev.polyqueue.platform.http.FormDecoder;
import dev.polyqueue.platform.http.JsonBody;
import dev.polyqueue.platform.http.PercentEncoding;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** A request to the management API of Lambda (contract section 6). */
final class LambdaCall extends AwsCall {

    private static final Protocol REST_JSON = new RestJsonProtocol();

    /** Both versions end like this, which spares the requests of other APIs the pattern. */
    private static final String END_OF_VERSIONS = "-03-31/";

    private static final Pattern PATHS =
            Pattern.compile("/(2015-03-31/(event-source-mappings|functions)|2017-03-31/tags)(/.*)?");

    private static final String SOURCE = "EventSourceArn";

    private final String path;

    private LambdaCall(ApiRequest request, AwsSettings settings, String path) {
        super(Api.LAMBDA, request, REST_JSON, settings);
        this.path = path;
    }

    /** Leaves a preflight to SQS, which answers it for all services. */
    static @Nullable LambdaCall detect(ApiRequest request, AwsSettings settings) {
        if (!request.path().contains(END_OF_VERSIONS) || request.method().equals("OPTIONS")) {
            return null;
        }
        String path = withoutPrefix(request.pathWithinApplication(), settings);
        if (!PATHS.matcher(path).matches()) {
            return null;
        }
        String service = ServiceSignals.otherService(request);
        return service == null || service.equals(ServiceSignals.LAMBDA)
                ? new LambdaCall(request, settings, path)
                : null;
    }

    /** Removes the public base URL's path, if the request has it. */
    static String withoutPrefix(String path, AwsSettings settings) {
        return path.startsWith(settings.pathPrefix() + "/")
                ? path.substring(settings.pathPrefix().length())
                : path;
    }

    /** Older clients end the path of a collection with a slash. */
    @Override
    protected String route() {
        admit();
        String _ = PercentEncoding.decode(path, this::noSuchOperation);
        return StringUtils.trimTrailingCharacter(path, '/');
    }

    @Override
    protected boolean onlyReads() {
        return request().method().equals("GET");
    }

    /** Older clients send JSON without a content type, and curl with that of a form. */
    @Override
    protected boolean hasForm() {
        return false;
    }

    @Override
    protected Map<String, String> parameters() {
        return query().scalars();
    }

    /** All values of a parameter that the query repeats. */
    List<String> parameterValues(String name) {
        List<String> values = new ArrayList<>();
        byte[] query = Objects.toString(request().query(), "").getBytes(StandardCharsets.ISO_8859_1);
        new FormDecoder(query, AwsError.NOT_A_FORM::exception).decode((key, value) -> {
            if (key.equals(name)) {
                values.add(value);
            }
        });
        return values;
    }

    /** @throws AwsException if the body cannot be parsed, or a value has the wrong type */
    <T> T bind(Class<T> type) {
        return JsonProtocol.bind(RequestBodies.decoded(request()), type);
    }

    /** Refuses the rest of Lambda before the signature is checked, as on the paths that are not claimed here. */
    @Override
    protected void routed() {
        if (action() == null) {
            throw noSuchOperation();
        }
    }

    @Override
    protected RuntimeException noSuchOperation() {
        return AwsError.LAMBDA_OPERATION_NOT_SUPPORTED.exception();
    }

    @Override
    protected @Nullable String findQueueName() {
        String source = "CreateEventSourceMapping".equals(action())
                ? JsonBody.scalars(RequestBodies.decoded(request()), Set.of(SOURCE))
                        .get(SOURCE)
                : parsedParameter(SOURCE);
        return source == null
                ? null
                : QueueArn.parse(source).map(QueueArn::name).orElse(null);
    }

    @Override
    protected @Nullable String unsignedRegion() {
        return null;
    }

    @Override
    protected void render(@Nullable Object body, ApiResponse response) {
        super.render(body, response);
        if (body instanceof ErrorResponse error) {
            response.header("x-amzn-ErrorType", error.code());
        }
    }
}
