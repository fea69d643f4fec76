package dev.polyqueue.api.mns.management.web;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.api.mns.MnsSettings;
import dev.polyqueue.api.mns.error.ErrorCode;
import dev.polyqueue.api.mns.error.ManagementErrors;
import dev.polyqueue.api.mns.error.ManagementException;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.web.AlibabaCall;
import dev.polyqueue.api.mns.web.ErrorResponse;
import dev.polyqueue.api.mns.xml.XmlElement;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.ApiResponse;
import dev.polyqueue.platform.http.CallerAddress;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.util.StringUtils;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/**
 * A request to the management API. Version and action are checked here, then the credentials by
 * {@link ManagementAuthenticator}, then the parameters.
 */
final class ManagementCall extends AlibabaCall {

    static final String VERSION = "2022-01-19";
    static final String VERSION_HEADER = "x-acs-version";
    static final String VERSION_PARAMETER = "Version";
    static final String ACTION_HEADER = "x-acs-action";
    static final String ACTION_PARAMETER = "Action";

    /** Enough for the maximum number of tags at their maximum length, with every character percent-encoded. */
    private static final int MAX_BODY_BYTES = 128 * 1024;

    private static final Pattern ACTION = Pattern.compile("[A-Za-z]+");

    private static final JsonMapper JSON = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.UPPER_CAMEL_CASE)
            .changeDefaultPropertyInclusion(inclusion -> inclusion.withValueInclusion(JsonInclude.Include.NON_NULL))
            .build();

    /** The envelope of every result (contract section 4). */
    private record Success(
            String requestId,
            int code,
            String status,
            String message,
            boolean success,
            @Nullable Object data) {}

    private final String requestId = UUID.randomUUID().toString().toUpperCase(Locale.ROOT);
    private Parameters parameters = Parameters.NONE;
    private String requestedAction = "";

    ManagementCall(ApiRequest request, MnsSettings settings) {
        super(request, settings);
    }

    @Override
    protected String route() {
        ApiRequest request = request();
        request.webPageRefusal().ifPresent(reason -> {
            throw MnsErrors.pageNotAllowed(reason);
        });
        String version = request.header(VERSION_HEADER);
        if (version != null) {
            checkVersion(version); // first, because other products have other methods and bodies
        }
        if (!request.method().equals("GET") && !request.method().equals("POST")) {
            throw ManagementErrors.unsupportedMethod(request.method());
        }
        checkBaseUrl();
        if (request.isLongerThan(MAX_BODY_BYTES)) {
            throw MnsErrors.requestTooLarge(MAX_BODY_BYTES);
        }
        if (request.isThrottled()) {
            throw MnsErrors.throttled();
        }
        parameters = Parameters.parse(request.query(), request.body());
        checkVersion(headerOrParameter(VERSION_HEADER, VERSION_PARAMETER));
        requestedAction = headerOrParameter(ACTION_HEADER, ACTION_PARAMETER);
        if (!ACTION.matcher(requestedAction).matches()) {
            throw noSuchOperation();
        }
        return Actions.PATH + "/" + requestedAction;
    }

    private static void checkVersion(String version) {
        if (!version.equals(VERSION)) {
            throw ManagementErrors.invalidVersion(version, VERSION);
        }
    }

    /** The value in the header or in the parameter. They must agree, because a signature may cover only one of them. */
    private String headerOrParameter(String headerName, String parameterName) {
        String header = request().header(headerName);
        String parameter = parameters.get(parameterName);
        if (header != null && parameter != null && !header.equals(parameter)) {
            throw MnsErrors.invalidArgument(
                    "The header " + headerName + " and the parameter " + parameterName + " must be the same");
        }
        String value = header != null ? header : parameter;
        if (value == null) {
            throw ManagementErrors.missing(parameterName);
        }
        return value;
    }

    @Override
    protected void routed() {
        if (action() == null) {
            throw noSuchOperation();
        }
        String destination = topicName() != null ? topicName() : queueName();
        if (destination != null) {
            notes().recordDestination(destination);
        }
    }

    @Override
    protected ManagementException noSuchOperation() {
        return ManagementErrors.unknownAction(requestedAction);
    }

    SignedManagementRequest signedRequest() {
        ApiRequest request = request();
        String address = address();
        String host = address.substring(address.indexOf("://") + "://".length()).split("/", 2)[0];
        String path = CallerAddress.target(request).split("\\?", 2)[0];
        return new SignedManagementRequest(request.method(), host, path, parameters, request::header, request.body());
    }

    /** See {@link Parameters#document}. */
    XmlElement document(Class<?> record) {
        return parameters.document(record);
    }

    @Override
    protected @Nullable String claimedKeyId() {
        String header = request().header(HttpHeaders.AUTHORIZATION);
        Matcher acs3 = Signature.Acs3.FORM.matcher(header == null ? "" : header);
        return acs3.matches() ? acs3.group(1) : parameters.get(Signature.V1.KEY_ID);
    }

    @Override
    protected String pathPrefix() {
        return StringUtils.trimTrailingCharacter(request().path(), '/');
    }

    @Override
    protected @Nullable String findQueueName() {
        return resourceName("Queue");
    }

    @Override
    public @Nullable String topicName() {
        return resourceName("Topic");
    }

    /** The name of the queue or topic that the action is for; the first one if there are several. */
    private @Nullable String resourceName(String type) {
        return switch (requestedAction) {
            case "ListQueue", "ListTopic" -> null; // the name parameter is only a prefix
            case "TagResources", "UntagResources" ->
                type.equalsIgnoreCase(parameters.get("ResourceType")) ? parameters.get("ResourceId.1") : null;
            default -> requestedAction.contains("Queue") == type.equals("Queue") ? parameters.get(type + "Name") : null;
        };
    }

    @Override
    protected String requestId() {
        return requestId;
    }

    @Override
    protected String codeOf(MnsException error) {
        return error.errorCode() == ErrorCode.QPS_LIMIT_EXCEEDED ? ManagementErrors.THROTTLING : error.code();
    }

    @Override
    protected void render(@Nullable Object body, ApiResponse response) {
        Object document = body instanceof ErrorResponse
                ? body
                : new Success(requestId, response.status(), "Success", "operation success", true, body);
        response.header("x-acs-request-id", requestId)
                .contentType("application/json;charset=utf-8")
                .body(JSON.writeValueAsBytes(document));
    }
}
