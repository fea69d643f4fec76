package dev.polyqueue.api.mns;

import dev.polyqueue.engine.queue.QueueSettings;
import dev.polyqueue.engine.topic.RetrySchedule;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Subscription.Endpoint;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The changeable subscription attributes that a request sets; null for absent ones (contract section 4.2).
 *
 * @param tag the filter tag; empty to receive every message
 */
public record SubscriptionAttributes(
        @Nullable RetrySchedule retry, @Nullable String tag) {

    /** Names the endpoint that receives the messages. */
    public static final String ENDPOINT = "Endpoint";

    /** Names the format of the messages, see {@link ContentFormat}. */
    public static final String FORMAT = "NotifyContentFormat";

    private static final String STRATEGY = "NotifyStrategy";
    private static final String TAG = "FilterTag";

    /** The names of all attributes, including those that cannot be changed. */
    public static final List<String> NAMES = List.of(ENDPOINT, STRATEGY, FORMAT, TAG);

    static final List<String> CHANGEABLE = List.of(STRATEGY, TAG);

    /** Maximum length of filter tags and message tags. */
    private static final int MAX_TAG_LENGTH = 16;

    private static final Map<String, RetrySchedule> STRATEGIES =
            Map.of("BACKOFF_RETRY", RetrySchedule.BACKOFF, "EXPONENTIAL_DECAY_RETRY", RetrySchedule.EXPONENTIAL_DECAY);

    private static final Subscription.Definition DEFAULTS = new Subscription.Definition(RetrySchedule.BACKOFF, null);

    /** Region and account are ignored: clients derive them from the server's address (contract section 1.2). */
    private static final Pattern QUEUE = Pattern.compile("acs:mns:[^:/]*:[^:/]*:/?queues/([A-Za-z0-9][A-Za-z0-9-]*)");

    /** Endpoints that are accepted but never receive messages. */
    private static final Pattern NEVER_SENT = Pattern.compile("(mail|sms|push):[^\\s:]+(:\\S*)?");

    /** The format in which subscribers receive a message (contract section 4.4). */
    public enum ContentFormat {
        XML("text/xml;charset=utf-8"),
        JSON("application/json;charset=utf-8"),

        /** The message body alone, without an envelope. */
        SIMPLIFIED("text/plain;charset=utf-8");

        private final String contentType;

        ContentFormat(String contentType) {
            this.contentType = contentType;
        }

        /** The {@code Content-Type} of posted messages. */
        public String contentType() {
            return contentType;
        }
    }

    /** @throws MnsException if a value is invalid */
    public static SubscriptionAttributes read(XmlElement subscription) {
        String strategy = subscription.text(STRATEGY);
        RetrySchedule retry = strategy == null ? null : STRATEGIES.get(strategy.strip());
        if (strategy != null && retry == null) {
            throw MnsErrors.invalidArgument("NotifyStrategy must be BACKOFF_RETRY or EXPONENTIAL_DECAY_RETRY");
        }
        return new SubscriptionAttributes(retry, tag(subscription, TAG));
    }

    /**
     * Reads the tag in a child element; null if absent.
     *
     * @throws MnsException if the tag is too long
     */
    static @Nullable String tag(XmlElement element, String name) {
        String tag = element.text(name);
        if (tag != null && tag.length() > MAX_TAG_LENGTH) {
            throw MnsErrors.invalidArgument(name + " must not have more than " + MAX_TAG_LENGTH + " characters");
        }
        return tag;
    }

    /** Reads a new subscription, with defaults for absent attributes. */
    public static Subscription.Draft draft(String name, XmlElement subscription) {
        String address = subscription.text(ENDPOINT);
        if (address == null) {
            throw MnsErrors.malformedXml("The subscription has no Endpoint");
        }
        return new Subscription.Draft(
                name,
                endpoint(address.strip()),
                format(subscription.text(FORMAT)).name(),
                read(subscription).applyTo(DEFAULTS));
    }

    /** @throws MnsException if MNS has no such kind of endpoint */
    private static Endpoint endpoint(String address) {
        Matcher queue = QUEUE.matcher(address);
        if (queue.matches()) {
            return new Endpoint(address, Names.checkQueue(queue.group(1)));
        }
        if (HttpAddress.of(address).isPresent() || NEVER_SENT.matcher(address).matches()) {
            return Endpoint.outside(address);
        }
        throw MnsErrors.invalidEndpoint(address);
    }

    private static ContentFormat format(@Nullable String name) {
        if (name == null) {
            return ContentFormat.XML;
        }
        return Arrays.stream(ContentFormat.values())
                .filter(format -> format.name().equals(name.strip()))
                .findFirst()
                .orElseThrow(() -> MnsErrors.invalidArgument("NotifyContentFormat must be XML, JSON or SIMPLIFIED"));
    }

    /**
     * Checks that a subscribed queue accepts messages as large as the topic does.
     *
     * @param queue settings of the queue; empty if it does not exist, since it may be created later
     * @throws MnsException if the maximum message size of the queue is below that of the topic
     */
    public static void checkSize(TopicDefinition topic, Optional<QueueSettings> queue) {
        int maxBytes = topic.maximumMessageSize();
        if (queue.filter(settings -> settings.maximumMessageSize() < maxBytes).isPresent()) {
            throw MnsErrors.invalidArgument(
                    "The MaximumMessageSize of the queue must not be below that of the topic, " + maxBytes);
        }
    }

    /** Returns a subscription definition with these attributes changed. */
    public Subscription.Definition applyTo(Subscription.Definition before) {
        return new Subscription.Definition(
                retry == null ? before.retry() : retry, tag == null ? before.tag() : tag.isEmpty() ? null : tag);
    }

    /** The values of {@link #NAMES}, without those that are not set. */
    static Map<String, String> of(Subscription subscription) {
        Map<String, String> values = new LinkedHashMap<>();
        values.put(ENDPOINT, subscription.endpoint().address());
        values.put(STRATEGY, subscription.definition().retry() + "_RETRY");
        values.put(FORMAT, subscription.format());
        if (subscription.definition().tag() != null) {
            values.put(TAG, subscription.definition().tag());
        }
        return values;
    }

    /** Writes all attributes of a subscription into the current element of an answer. */
    static XmlWriter write(XmlWriter out, Topic topic, Subscription subscription) {
        String account = topic.key().account();
        out.text("SubscriptionName", subscription.name())
                .text("Subscriber", account)
                .text("TopicOwner", account)
                .text("TopicName", topic.key().name());
        of(subscription).forEach(out::text);
        return out.number("CreateTime", TimeUnit.MILLISECONDS.toSeconds(subscription.createdAt()))
                .number("LastModifyTime", TimeUnit.MILLISECONDS.toSeconds(subscription.modifiedAt()));
    }
}
