package dev.polyqueue.api.mns.push;

import dev.polyqueue.api.mns.Digest;
import dev.polyqueue.api.mns.Ids;
import dev.polyqueue.engine.topic.Push;
import dev.polyqueue.platform.push.HttpAddress;
import dev.polyqueue.platform.push.PushRequest;
import dev.polyqueue.platform.push.SigningKey;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.springframework.web.util.UriUtils;

/** Creates the HTTP requests that push messages to endpoints (contract section 4.5). */
public final class MnsPushRequests {

    /**
     * The certificate's path, after any prefix. It cannot collide with a topic's path, because topic names begin with a
     * letter or a digit.
     */
    public static final String CERTIFICATE_PATH = "/topics/.push/certificate.pem";

    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern(
                    "EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final String DEFAULT_PATH = "/notifications";

    /** Spelled as MNS does, because the Java SDK's sample endpoint looks it up case-sensitively. */
    private static final String CONTENT_MD5 = "Content-md5";

    private MnsPushRequests() {}

    /** @param now epoch milliseconds */
    static PushRequest of(Push push, SigningKey key, long now) {
        Notification notification = Notification.of(push);
        NotifyContentFormat format =
                NotifyContentFormat.valueOf(push.subscription().format());
        HttpAddress to = HttpAddress.of(push.subscription().endpoint().address())
                .orElseThrow()
                .withDefaultPath(DEFAULT_PATH);
        byte[] body = notification.body(format);
        String certificate = push.publication().draft().origin() + CERTIFICATE_PATH;
        Map<String, String> headers = new TreeMap<>();
        headers.put(CONTENT_MD5, Digest.contentMd5(body));
        headers.put("Content-Type", format.contentType());
        headers.put("Date", DATE.format(Instant.ofEpochMilli(now)));
        headers.put("User-Agent", "Aliyun Notification Service Agent");
        headers.put("x-mns-request-id", Ids.newRequestId());
        headers.put("x-mns-version", "2015-06-06");
        headers.put(
                "x-mns-signing-cert-url",
                Base64.getEncoder().encodeToString(certificate.getBytes(StandardCharsets.UTF_8)));
        headers.put("x-mns-topic-owner", notification.topicOwner());
        headers.put("x-mns-topic-name", notification.topicName());
        headers.put("x-mns-subscriber", notification.subscriber());
        headers.put("x-mns-subscription-name", notification.subscriptionName());
        headers.put("x-mns-publish-time", notification.publishTime());
        if (format == NotifyContentFormat.SIMPLIFIED) {
            headers.put("x-mns-message-id", notification.messageId());
            if (notification.messageTag() != null) {
                headers.put("x-mns-message-tag", headerText(notification.messageTag()));
            }
        }
        headers.put("Authorization", key.sign("SHA1withRSA", stringToSign(headers, to)));
        return new PushRequest(to, headers, body);
    }

    private static String stringToSign(Map<String, String> headers, HttpAddress to) {
        String mnsHeaders = headers.entrySet().stream()
                .filter(header -> header.getKey().startsWith("x-mns-"))
                .map(header -> header.getKey() + ":" + header.getValue())
                .collect(Collectors.joining("\n"));
        return String.join(
                "\n",
                "POST",
                headers.get(CONTENT_MD5),
                headers.get("Content-Type"),
                headers.get("Date"),
                mnsHeaders,
                to.target());
    }

    /**
     * Encodes a publisher's text for a header, which can carry only printable ASCII without surrounding blanks. Such a
     * text stays unchanged; any other is percent-encoded as a whole.
     */
    static String headerText(String text) {
        boolean carried = text.equals(text.strip()) && text.chars().allMatch(c -> c >= ' ' && c <= '~');
        return carried ? text : UriUtils.encode(text, StandardCharsets.UTF_8);
    }
}
