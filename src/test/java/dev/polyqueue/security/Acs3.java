package dev.polyqueue.security;

import com.aliyun.openapiutil.Client;
import com.aliyun.tea.TeaRequest;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.springframework.util.StringUtils;

/** Signs requests to the management API of MNS with the signer of Alibaba's SDKs. */
public final class Acs3 {

    private static final String ALGORITHM = "ACS3-HMAC-SHA256";

    private Acs3() {}

    /** Returns the headers, which must name action and version, with date and signature. */
    public static Map<String, String> sign(
            String method, URI uri, Map<String, String> headers, String body, String key, String secret) {
        TeaRequest request = new TeaRequest();
        request.method = method;
        request.pathname = uri.getRawPath();
        for (String parameter : StringUtils.tokenizeToStringArray(uri.getRawQuery(), "&")) {
            String[] pair = URLDecoder.decode(parameter, StandardCharsets.UTF_8).split("=", 2);
            request.query.put(pair[0], pair.length == 1 ? "" : pair[1]);
        }
        Map<String, String> signed = new LinkedHashMap<>(headers);
        signed.put("x-acs-date", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
        signed.forEach((name, value) -> request.headers.put(name.toLowerCase(Locale.ROOT), value));
        request.headers.put("host", uri.getAuthority());
        try {
            String digest = Client.hexEncode(Client.hash(body.getBytes(StandardCharsets.UTF_8), ALGORITHM));
            signed.put("Authorization", Client.getAuthorization(request, ALGORITHM, digest, key, secret));
            return signed;
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }
}
