package dev.polyqueue.api.mns.push;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.polyqueue.api.mns.Digest;
import dev.polyqueue.api.mns.Ids;
import dev.polyqueue.api.mns.xml.XmlBinder;
import dev.polyqueue.api.mns.xml.XmlRoot;
import dev.polyqueue.engine.topic.Publication;
import dev.polyqueue.engine.topic.Push;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.annotation.JsonNaming;
import tools.jackson.databind.json.JsonMapper;

/**
 * A published message as its subscribers receive it (contract section 4.4). Its namespace ends in a slash, unlike that
 * of responses.
 *
 * @param publishTime epoch milliseconds
 */
@XmlRoot(value = "Notification", namespace = XmlRoot.NAMESPACE + "/")
@JsonNaming(PropertyNamingStrategies.UpperCamelCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonPropertyOrder({
    "topicOwner",
    "message",
    "subscriber",
    "publishTime",
    "subscriptionName",
    "messageMD5",
    "topicName",
    "messageId"
})
record Notification(
        String topicOwner,
        String topicName,
        String subscriber,
        String subscriptionName,
        String messageId,
        String messageMD5,
        String message,
        @Nullable String messageTag,
        String publishTime) {

    static Notification of(Push push) {
        Publication publication = push.publication();
        return new Notification(
                push.topic().account(),
                push.topic().key().name(),
                push.topic().account(),
                push.subscription().name(),
                Ids.ofMessage(publication.id()),
                Digest.of(publication.draft().body()),
                new String(publication.draft().body(), StandardCharsets.UTF_8),
                publication.draft().tag(),
                Long.toString(publication.publishedAt()));
    }

    byte[] body(NotifyContentFormat format) {
        return switch (format) {
            case SIMPLIFIED -> message.getBytes(StandardCharsets.UTF_8);
            case JSON -> JsonMapper.shared().writeValueAsBytes(this);
            case XML -> XmlBinder.write(this);
        };
    }
}
