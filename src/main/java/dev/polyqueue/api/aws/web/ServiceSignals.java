package dev.polyqueue.api.aws.web;

import dev.polyqueue.platform.http.ApiRequest;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Detects which AWS service a request is for (SQS contract section 1.10). */
public final class ServiceSignals {

    public static final String SQS = "sqs";
    public static final String SNS = "sns";
    public static final String STS = "sts";

    /** Counts among the other services, because the server recognizes the few operations that it has by their paths. */
    public static final String LAMBDA = "lambda";

    private static final Set<String> SERVED = Set.of(SQS, SNS, STS);
    private static final String S3 = "s3";

    /** The end of a credential scope, in a header or a query string. */
    private static final Pattern SCOPE = Pattern.compile("(?:/|%2[Ff])([A-Za-z0-9.-]{1,63})(?:/|%2[Ff])aws4_request");

    /**
     * The credential parameter of a presigned URL. Only it is searched for a scope, because other parameters, such as a
     * message body, may quote one.
     */
    private static final Pattern CREDENTIAL = Pattern.compile("(?:^|&)X-Amz-Credential=([^&]*)");

    /** A JSON protocol target, such as {@code DynamoDB_20120810.GetItem}. */
    private static final Pattern TARGET = Pattern.compile("([A-Za-z0-9]{1,63})(?:_\\d+)?\\.\\w+");

    /** Services with the query protocol, by the version of their API. */
    private static final Map<String, String> VERSIONS = Map.of(
            "2012-11-05", SQS,
            "2010-03-31", SNS,
            "2011-06-15", STS,
            "2010-05-08", "iam",
            "2010-12-01", "ses",
            "2010-08-01", "monitoring",
            "2010-05-15", "cloudformation",
            "2016-11-15", "ec2");

    private static final Pattern S3_HOST =
            Pattern.compile("(?:.+\\.)?s3(?:\\.[a-z0-9-]+)?\\.localhost(?:\\.localstack\\.cloud)?(?::\\d+)?");

    private ServiceSignals() {}

    /**
     * The name of the unsupported service that a request is for; null if this server has the service, or the request
     * does not say. A supported service in the target or version wins over the signature's, because HTTP tools sign for
     * a default service, and keys are checked elsewhere.
     */
    public static @Nullable String otherService(ApiRequest request) {
        String authorization = request.header("Authorization");
        if (authorization != null
                && (!authorization.startsWith("AWS") || authorization.contains("/sqs/aws4_request"))) {
            return null; // nearly all requests end here
        }
        String signed = signedFor(request);
        if (isServed(signed)) {
            return null;
        }
        String named = named(request);
        if (isServed(named)) {
            return null;
        }
        if (signed != null || named != null) {
            return signed != null ? signed : named;
        }
        return isS3(request, authorization) && !ProtocolSignals.namesAction(request) ? S3 : null;
    }

    /** Whichever of SQS, SNS and STS a request is signed for, or else names in its target or version; null if none. */
    public static @Nullable String servedService(ApiRequest request) {
        String signed = signedFor(request);
        String service = isServed(signed) ? signed : named(request);
        return isServed(service) ? service : null;
    }

    private static boolean isServed(@Nullable String service) {
        return service != null && SERVED.contains(service);
    }

    private static @Nullable String signedFor(ApiRequest request) {
        String authorization = request.header("Authorization");
        return group(SCOPE, authorization != null ? authorization : group(CREDENTIAL, request.query()));
    }

    /** The service named by the JSON protocol's target, or by the query protocol's version. */
    private static @Nullable String named(ApiRequest request) {
        String target = request.header(ProtocolSignals.TARGET);
        if (target != null && target.startsWith(ProtocolSignals.TARGET_PREFIX)) {
            return SQS;
        }
        if (target != null && ProtocolSignals.isJson(request)) { // some clients of the query protocol send a wrong one
            Matcher parts = TARGET.matcher(target);
            return parts.matches() ? parts.group(1).toLowerCase(Locale.ROOT) : null;
        }
        String version = ProtocolSignals.rawParameter(request, "Version");
        return version == null ? null : VERSIONS.get(version);
    }

    /** Recognizes S3 by its older signature, which boto3 still uses for presigned URLs, or by a virtual host. */
    private static boolean isS3(ApiRequest request, @Nullable String authorization) {
        String query = request.query();
        String host = request.header("Host");
        return authorization != null && authorization.startsWith("AWS ")
                || query != null && query.contains("AWSAccessKeyId=") && query.contains("Expires=")
                || host != null && host.length() < 256 && S3_HOST.matcher(host).matches();
    }

    private static @Nullable String group(Pattern pattern, @Nullable String text) {
        if (text == null) {
            return null;
        }
        Matcher matcher = pattern.matcher(text);
        return matcher.find() ? matcher.group(1) : null;
    }
}
