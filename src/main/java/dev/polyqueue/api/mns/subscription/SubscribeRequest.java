package dev.polyqueue.api.mns.subscription;

import dev.polyqueue.api.mns.Limits;
import dev.polyqueue.api.mns.Names;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.push.NotifyContentFormat;
import dev.polyqueue.api.mns.xml.XmlRoot;
import dev.polyqueue.engine.topic.RetrySchedule;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.platform.push.HttpAddress;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A new subscription.
 *
 * @param endpoint messages are posted to {@code http://host/path} and {@code https://host/path} endpoints. In
 *     {@code acs:mns:region:account:queues/name}, only the name is used. For {@code mail:directmail:address},
 *     {@code sms:directsms:number} and {@code push:...}, the server only writes a log line
 * @param notifyStrategy {@code BACKOFF_RETRY}, the default: three retries within a minute.
 *     {@code EXPONENTIAL_DECAY_RETRY}: 176 retries within a day
 * @param notifyContentFormat the envelope around each message; default {@code XML}. {@code SIMPLIFIED} means no
 *     envelope
 * @param filterTag deliver only messages with this tag. Default: all messages
 */
@XmlRoot("Subscription")
public record SubscribeRequest(
        @NotNull String endpoint,
        @Nullable NotifyStrategy notifyStrategy,
        @Nullable NotifyContentFormat notifyContentFormat,

        @Size(max = Limits.MAX_TAG_LENGTH, message = "FilterTag must not have more than {max} characters") @Nullable
        String filterTag) {

    private static final Subscription.Definition DEFAULTS = new Subscription.Definition(RetrySchedule.BACKOFF, null);

    /**
     * Region and account are ignored: clients derive them from the server's address (contract section 1.2). The PHP
     * SDK's can include the port and the path.
     */
    private static final Pattern QUEUE =
            Pattern.compile("acs:mns:(?<region>[^:]*):(?<account>.*):/?queues/(?<name>[A-Za-z0-9][A-Za-z0-9-]*)");

    /** MNS documents no limit. Web servers refuse much longer URLs. */
    private static final int MAX_ENDPOINT_CHARS = 4_096;

    /** Endpoints that are accepted but never receive messages. */
    private static final Pattern NEVER_SENT = Pattern.compile("(mail|sms|push):[^\\s:]+(:\\S*)?");

    /** The request that would create a subscription like this one. */
    public static SubscribeRequest of(Subscription subscription) {
        return new SubscribeRequest(
                subscription.endpoint().address(),
                NotifyStrategy.of(subscription.definition().retry()),
                NotifyContentFormat.valueOf(subscription.format()),
                subscription.definition().tag());
    }

    /** The attributes that can be changed later. */
    public SubscriptionAttributes attributes() {
        return new SubscriptionAttributes(notifyStrategy, filterTag);
    }

    /**
     * The subscription, with defaults for absent attributes.
     *
     * @throws MnsException if MNS has no such kind of endpoint
     */
    public Subscription.Draft toDraft(String name) {
        return toDraft(name, parseEndpoint(endpoint.strip()));
    }

    /** The subscription for an endpoint that is already parsed. */
    public Subscription.Draft toDraft(String name, Subscription.Endpoint parsed) {
        if (parsed.address().length() > MAX_ENDPOINT_CHARS) {
            throw MnsErrors.invalidEndpoint(parsed.address());
        }
        return new Subscription.Draft(
                name,
                parsed,
                Objects.requireNonNullElse(notifyContentFormat, NotifyContentFormat.XML)
                        .name(),
                attributes().applyTo(DEFAULTS));
    }

    /** Whether an endpoint is a queue's, and names another region or account than the topic's. */
    public static boolean namesOtherOwner(String address, TopicKey topic) {
        Matcher queue = QUEUE.matcher(address);
        return queue.matches()
                && !(List.of("", topic.region()).contains(queue.group("region"))
                        && List.of("", topic.account()).contains(queue.group("account")));
    }

    /** @throws MnsException if the 2015 API has no such kind of endpoint */
    public static Subscription.Endpoint parseEndpoint(String address) {
        Matcher queue = QUEUE.matcher(address);
        if (queue.matches()) {
            return new Subscription.Endpoint(address, Names.checkQueue(queue.group("name")));
        }
        if (HttpAddress.of(address).filter(url -> !url.hasUserInfo()).isPresent()
                || NEVER_SENT.matcher(address).matches()) {
            return Subscription.Endpoint.external(address);
        }
        throw MnsErrors.invalidEndpoint(address);
    }
}
