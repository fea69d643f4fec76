package dev.polyqueue.api.mns.management.web;

import dev.polyqueue.api.mns.MnsSettings;
import dev.polyqueue.platform.dispatch.ApiCall;
import dev.polyqueue.platform.dispatch.ApiDetector;
import dev.polyqueue.platform.http.ApiRequest;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/**
 * Recognizes the requests of Alibaba Cloud's management clients, whatever product they are for (contract section 2).
 * They look like SQS query requests, and even use the same action names.
 */
@Component
@Order(ApiDetector.MNS_MANAGEMENT)
class ManagementDetector implements ApiDetector {

    private final MnsSettings settings;

    ManagementDetector(MnsSettings settings) {
        this.settings = settings;
    }

    @Override
    public @Nullable ApiCall detect(ApiRequest request) {
        return isMarkedByHeader(request) || isMarkedByParameter(request) ? new ManagementCall(request, settings) : null;
    }

    private static boolean isMarkedByHeader(ApiRequest request) {
        return request.header(ManagementCall.VERSION_HEADER) != null
                || StringUtils.startsWithIgnoreCase(request.header(HttpHeaders.AUTHORIZATION), "ACS3-");
    }

    /** Searches the raw parameters without decoding them, because most forms are for SQS. */
    private static boolean isMarkedByParameter(ApiRequest request) {
        if (!request.path().endsWith("/")) {
            return false;
        }
        String type = request.contentType();
        boolean isForm =
                type == null || StringUtils.startsWithIgnoreCase(type, MediaType.APPLICATION_FORM_URLENCODED_VALUE);
        return isMarked(request.query()) || isForm && isMarked(new String(request.body(), StandardCharsets.ISO_8859_1));
    }

    /** Looks for this API's version or for {@code AccessKeyId}, which AWS calls {@code AWSAccessKeyId}. */
    private static boolean isMarked(@Nullable String form) {
        return form != null && (has(form, "Version=" + ManagementCall.VERSION) || has(form, "AccessKeyId="));
    }

    private static boolean has(String form, String parameter) {
        return form.startsWith(parameter) || form.contains("&" + parameter);
    }
}
