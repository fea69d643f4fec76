package dev.polyqueue.api.aws.sqs.web;

import dev.polyqueue.platform.web.ApiRequest;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What in a request shows which service of AWS it is for (contract section 1.10). */
final class ServiceSignals {

    private static final String SQS = "sqs";
    private static final String S3 = "s3";

    /** The end of a credential scope, in a header or a query string. */
    private static final Pattern SCOPE = Pattern.compile("(?:/|%2[Ff])([A-Za-z0-9.-]{1,63})(?:/|%2[Ff])aws4_request");

    /** That of a presigned URL. Other parameters, such as the body of a message, may quote one. */
    private static final Pattern CREDENTIAL = Pattern.compile("(?:^|&)X-Amz-Credential=([^&]*)");

    /** Such as {@code DynamoDB_20120810.GetItem}. */
    private static final Pattern TARGET = Pattern.compile("([A-Za-z0-9]{1,63})(?:_\\d+)?\\.\\w+");

    private static final Pattern VERSION = Pattern.compile("(?:^|&)Version=([0-9-]{10})");

    /** Services with the query protocol, by the version of their API. */
    private static final Map<String, String> VERSIONS = Map.of(
            "2012-11-05", SQS,
            "2010-03-31", "sns",
            "2011-06-15", "sts",
            "2010-05-08", "iam",
            "2010-12-01", "ses",
            "2010-08-01", "monitoring",
            "2010-05-15", "cloudformation",
            "2016-11-15", "ec2");

    private static final Pattern S3_HOST =
            Pattern.compile("(?:.+\\.)?s3(?:\\.[a-z0-9-]+)?\\.localhost(?:\\.localstack\\.cloud)?(?::\\d+)?");

    private ServiceSignals() {}

    /**
     * The name of the service, or null if the request is for SQS or does not say. A request that names SQS in its target or
     * version is for SQS, whatever it is signed for: tools for HTTP have a default service, and keys are checked elsewhere.
     */
    static @Nullable String otherService(ApiRequest request) {
        String authorization = request.header("Authorization");
        if (authorization != null
                && (!authorization.startsWith("AWS") || authorization.contains("/sqs/aws4_request"))) {
            return null; // nearly all requests end here
        }
        String signed = group(SCOPE, authorization != null ? authorization : group(CREDENTIAL, request.query()));
        String named = named(request);
        if (SQS.equals(named) || SQS.equals(signed)) {
            return null;
        }
        if (signed != null || named != null) {
            return signed != null ? signed : named;
        }
        return isS3(request, authorization) && !ProtocolSignals.namesAction(request) ? S3 : null;
    }

    /** The service in the target of the JSON protocol, or by the version in the query protocol. */
    private static @Nullable String named(ApiRequest request) {
        String target = request.header(ProtocolSignals.TARGET);
        if (target != null && target.startsWith(ProtocolSignals.TARGET_PREFIX)) {
            return SQS;
        }
        if (target != null && ProtocolSignals.isJson(request)) { // some clients of the query protocol send a wrong one
            Matcher parts = TARGET.matcher(target);
            return parts.matches() ? parts.group(1).toLowerCase(Locale.ROOT) : null;
        }
        String version = group(VERSION, request.query());
        if (version == null && ProtocolSignals.isForm(request)) {
            version = group(VERSION, new String(request.body(), StandardCharsets.ISO_8859_1));
        }
        return version == null ? null : VERSIONS.get(version);
    }

    /** By S3's own older signature, which boto3 still uses for presigned URLs, or by a virtual host. */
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
