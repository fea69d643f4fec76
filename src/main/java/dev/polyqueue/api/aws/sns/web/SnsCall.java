package dev.polyqueue.api.aws.sns.web;

import dev.polyqueue.api.aws.AwsActionHandlerMapping;
import dev.polyqueue.api.aws.AwsCall;
import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.action.SnsActions;
import dev.polyqueue.api.aws.action.SqsPermissions;
import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.protocol.Protocol;
import dev.polyqueue.api.aws.protocol.QueryJsonProtocol;
import dev.polyqueue.api.aws.protocol.QueryProtocol;
import dev.polyqueue.api.aws.protocol.QueryStyle;
import dev.polyqueue.api.aws.sns.SnsError;
import dev.polyqueue.api.aws.sns.SubscriptionArn;
import dev.polyqueue.api.aws.sns.TopicArn;
import dev.polyqueue.api.aws.sns.publish.SmsMessages;
import dev.polyqueue.api.aws.sns.publish.SmsOutbox;
import dev.polyqueue.api.aws.web.ProtocolSignals;
import dev.polyqueue.api.aws.web.ServiceSignals;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.ApiResponse;
import dev.polyqueue.platform.push.SigningCertificate;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * A request to SNS or STS, which speak only the query protocol, or for the certificate of SNS (contract section 1.1).
 */
final class SnsCall extends AwsCall {

    private static final Protocol SNS_XML =
            new QueryProtocol("http://sns.amazonaws.com/doc/2010-03-31/", QueryStyle.WRAPPED);
    private static final Protocol SNS_JSON = QueryJsonProtocol.wrapped();
    private static final Protocol STS_XML =
            new QueryProtocol("https://sts.amazonaws.com/doc/2011-06-15/", QueryStyle.WRAPPED);

    /** The certificate's path, which a proxy may leave prefixed with the path of the public base URL. */
    private static final Pattern CERTIFICATE = Pattern.compile(".*(/SimpleNotificationService-\\w+\\.pem)");

    private static final Pattern REGIONAL_HOST = Pattern.compile("sns\\.([a-z-]+-\\d+)\\..*");

    /** The actions that the links in messages call. */
    private static final Set<String> LINK_ACTIONS = Set.of("ConfirmSubscription", "Unsubscribe");

    private static final List<String> ARN_PARAMETERS =
            List.of("TopicArn", "TargetArn", "SubscriptionArn", "ResourceArn");

    private final String service;
    private final @Nullable String certificatePath;

    private SnsCall(ApiRequest request, AwsSettings settings, String service, @Nullable String certificatePath) {
        super(Api.SNS, request, protocolOf(request, service), settings);
        this.service = service;
        this.certificatePath = certificatePath;
    }

    private static Protocol protocolOf(ApiRequest request, String service) {
        if (service.equals(ServiceSignals.STS)) {
            return STS_XML;
        }
        return isForOutbox(request)
                        || ProtocolSignals.acceptsJson(request)
                        || "JSON".equals(ProtocolSignals.rawParameter(request, "ContentType"))
                ? SNS_JSON
                : SNS_XML;
    }

    private static boolean isForOutbox(ApiRequest request) {
        return request.path().equals(SmsOutbox.PATH)
                && (request.method().equals("GET") || request.method().equals("DELETE"));
    }

    static @Nullable SnsCall detect(ApiRequest request, AwsSettings settings) {
        if (isForOutbox(request)) {
            return new SnsCall(request, settings, ServiceSignals.SNS, null);
        }
        boolean isGet = request.method().equals("GET");
        if (!isGet && !request.method().equals("POST")) {
            return null;
        }
        Matcher certificate = CERTIFICATE.matcher(request.path());
        if (isGet && certificate.matches()) {
            return new SnsCall(request, settings, ServiceSignals.SNS, certificate.group(1));
        }
        String service = serviceOf(request);
        return service.equals(ServiceSignals.SQS) ? null : new SnsCall(request, settings, service, null);
    }

    private static String serviceOf(ApiRequest request) {
        String action = Objects.requireNonNullElse(ProtocolSignals.rawParameter(request, ProtocolSignals.ACTION), "");
        if (action.equals(SnsActions.GET_CALLER_IDENTITY)) {
            return ServiceSignals.STS;
        }
        if (SnsActions.isAction(action) != SqsPermissions.isAction(action)) {
            return SnsActions.isAction(action) ? ServiceSignals.SNS : ServiceSignals.SQS;
        }
        String named = ServiceSignals.servedService(request);
        if (named != null) {
            return named;
        }
        return ProtocolSignals.rawParameter(request, "TopicArn") != null ? ServiceSignals.SNS : ServiceSignals.SQS;
    }

    /** The service name for which the request must be signed. */
    String service() {
        return service;
    }

    /**
     * Skips the origin check for the links in messages: people follow them from other sites, such as webmail, and they
     * contain a secret.
     */
    @Override
    protected String route() {
        if (certificatePath != null) {
            return certificatePath;
        }
        if (isForOutbox(request())) {
            admit();
            return SmsOutbox.PATH;
        }
        if (!request().method().equals("GET") || !LINK_ACTIONS.contains(requestedAction())) {
            admit();
        }
        String action = requestedAction();
        boolean belongsToService = action.equals(SnsActions.GET_CALLER_IDENTITY) == service.equals(ServiceSignals.STS);
        return AwsActionHandlerMapping.routeOf(belongsToService ? action : "", false);
    }

    @Override
    protected boolean onlyReads() {
        return isForOutbox(request()) ? request().method().equals("GET") : super.onlyReads();
    }

    @Override
    protected Map<String, String> parameters() {
        return isForOutbox(request()) ? query().scalars() : Map.of();
    }

    @Override
    protected RuntimeException noSuchOperation() {
        String action = requestedAction();
        if (service.equals(ServiceSignals.STS)) {
            return SnsError.STS_NOT_SUPPORTED.exception(action);
        }
        return SnsActions.UNSUPPORTED.contains(action)
                ? SnsError.NOT_SUPPORTED.exception(action)
                : AwsError.UNKNOWN_OPERATION.exception(action);
    }

    /** @throws AwsException if a value has the wrong type */
    <T> T bind(Class<T> type) {
        return query().bind(type, QueryStyle.WRAPPED);
    }

    /** The topic that the request names, whether or not it exists; null if it names none. */
    @Nullable
    TopicArn topic() {
        String name = "CreateTopic".equals(action()) ? parsedParameter("Name") : null;
        if (name != null) {
            AwsCaller caller = caller();
            return new TopicArn(caller.region(), caller.account(), name);
        }
        return topicInArn();
    }

    private @Nullable TopicArn topicInArn() {
        for (String parameter : ARN_PARAMETERS) {
            String arn = parsedParameter(parameter);
            if (arn != null) {
                return SubscriptionArn.parse(arn)
                        .map(SubscriptionArn::topic)
                        .or(() -> TopicArn.parse(arn))
                        .filter(topic -> AwsSettings.isRegion(topic.region()) && AwsSettings.isAccount(topic.account()))
                        .orElse(null);
            }
        }
        return null;
    }

    @Override
    public @Nullable String topicName() {
        TopicArn topic = topic();
        return topic == null ? null : topic.name();
    }

    @Override
    protected void routed() {
        String name = topicName();
        if (name != null) {
            notes().recordDestination(name);
        }
    }

    @Override
    protected @Nullable String unsignedAccount() {
        String action = action();
        TopicArn topic = action != null && LINK_ACTIONS.contains(action) ? topicInArn() : null;
        return topic == null ? null : topic.account();
    }

    /**
     * Takes the region from the host name, or else from the ARN: unlike AWS's links, ours have no region in the host
     * name.
     */
    @Override
    protected @Nullable String unsignedRegion() {
        Matcher host = REGIONAL_HOST.matcher(Objects.toString(request().header("Host")));
        if (host.matches()) {
            return host.group(1);
        }
        TopicArn topic = topicInArn();
        return topic == null ? null : topic.region();
    }

    @Override
    protected void render(@Nullable Object body, ApiResponse response) {
        if (body instanceof SigningCertificate certificate) {
            addCorsHeaders(response);
            response.contentType(SigningCertificate.CONTENT_TYPE)
                    .body(certificate.pem().getBytes(StandardCharsets.US_ASCII));
        } else if (body instanceof SmsMessages messages) {
            addCorsHeaders(response);
            response.contentType(QueryJsonProtocol.CONTENT_TYPE)
                    .body(JsonMapper.shared().writeValueAsBytes(messages));
        } else if (body == null && isForOutbox(request())) {
            addCorsHeaders(response);
        } else {
            super.render(body, response);
        }
    }
}
