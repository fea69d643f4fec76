package dev.polyqueue.api.mns;

import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.security.keys.Key;
import dev.polyqueue.security.keys.Rights;
import dev.polyqueue.platform.web.ApiRequest;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A request for any operation.
 *
 * @param owner the addressed account and region
 * @param path the variable parts of the path, decoded, in order
 * @param query the parameters
 * @param baseUrl scheme, host, port and path prefix as the caller wrote them
 * @param rights what the caller may do
 * @param operation receives the name of the operation if only the body identifies it
 */
record Call(
        Account owner,
        List<String> path,
        Query query,
        ApiRequest request,
        String baseUrl,
        Rights rights,
        Consumer<String> operation) {

    /** ASCII digits only, because {@link Integer#parseInt} accepts digits of any script. */
    private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9]+");

    private static final Pattern CLOUD_HOST =
            Pattern.compile("[^:]*://([0-9]{1,20})\\.mns\\.([a-z0-9-]{1,60}?)(-internal(-vpc)?)?([.:/].*)?");

    /**
     * Reads a number in any part of a request.
     *
     * @throws MnsException if the text is not a number or out of range
     */
    static int number(String name, String text, int low, int high) {
        try {
            int value = NUMBER.matcher(text).matches() ? Integer.parseInt(text) : low - 1;
            if (value >= low && value <= high) {
                return value;
            }
        } catch (NumberFormatException notANumber) {
            // same error as out of range
        }
        throw MnsErrors.outOfRange(name, low, high);
    }

    /** The value of a header; an empty one counts as absent. */
    @Nullable
    String header(String name) {
        String value = request.header(name);
        return value == null || value.isEmpty() ? null : value;
    }

    /** @throws MnsException if the queue name in the path is invalid, or the caller may not use the queue */
    QueueKey queueKey() {
        return new QueueKey(Dialect.MNS, owner.id(), owner.region(), allowed(Names.checkQueue(path.get(0))));
    }

    /**
     * Returns the name of a queue or topic.
     *
     * @throws MnsException if the caller may not use it
     */
    String allowed(String name) {
        if (!rights.allowsQueue(name)) {
            throw MnsErrors.accessDenied("use " + name);
        }
        return name;
    }

    /** @throws MnsException if the queue in the path does not exist or its name is invalid */
    Queue queue(QueueService queues) {
        return queues.find(queueKey()).orElseThrow(MnsErrors::noQueue);
    }

    /** @throws MnsException if the topic name in the path is invalid, or the caller may not use the topic */
    TopicKey topicKey() {
        return new TopicKey(Dialect.MNS, owner.id(), owner.region(), allowed(Names.checkTopic(path.get(0))));
    }

    /** @throws MnsException if the topic in the path does not exist or its name is invalid */
    Topic topic(TopicService topics) {
        return topics.find(topicKey()).orElseThrow(MnsErrors::noTopic);
    }

    /** @throws MnsException if the subscription name in the path is invalid */
    String subscriptionName() {
        return Names.checkSubscription(path.get(1));
    }

    boolean hasBody() {
        return request.body().length > 0;
    }

    XmlElement xml() {
        return XmlReader.read(request.body());
    }

    /**
     * The root element of the body, which must have the given name.
     *
     * @throws MnsException if the body is not XML or has another root element
     */
    XmlElement xml(String root) {
        XmlElement element = xml();
        if (!element.name().equals(root)) {
            throw MnsErrors.malformedXml("The body must be a " + root + ", not a " + element.name());
        }
        return element;
    }

    /** Like {@link #xml(String)}, but an absent body counts as an empty element. */
    XmlElement optionalXml(String root) {
        return hasBody() ? xml(root) : new XmlElement(root, "", List.of());
    }

    /**
     * The account and region that a request addresses. They are taken from a host name like those of Alibaba Cloud, and
     * otherwise from the key and the settings (contract section 1.2).
     *
     * @param baseUrl scheme and host as the caller wrote them, with or without a path
     * @param key the key of the caller; null if requests need no signature
     * @throws MnsException if the host names another account than that of the key
     */
    static Account addressed(String baseUrl, MnsSettings settings, @Nullable Key<?> key) {
        String own = key == null ? null : key.account();
        Matcher host = CLOUD_HOST.matcher(baseUrl);
        if (!host.matches()) {
            return new Account(Dialect.MNS, own == null ? settings.account() : own, settings.region());
        }
        if (own != null && !own.equals(host.group(1))) {
            throw MnsErrors.accessDenied("use the account " + host.group(1));
        }
        return new Account(Dialect.MNS, host.group(1), host.group(2));
    }
}
