package dev.polyqueue.api.mns;

import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.message.Caller;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.platform.dispatch.ApiCall;
import dev.polyqueue.platform.dispatch.CallEntries;
import dev.polyqueue.platform.dispatch.MessageRelease;
import dev.polyqueue.security.keys.Rights;

/** The caller of an MNS request. Controller methods take it as an argument. */
public final class MnsCaller {

    private final Account account;
    private final Rights rights;
    private final String baseUrl;
    private final ApiCall call;

    public MnsCaller(Account account, Rights rights, String baseUrl, ApiCall call) {
        this.account = account;
        this.rights = rights;
        this.baseUrl = baseUrl;
        this.call = call;
    }

    /** The account and region that the request addresses. */
    public Account account() {
        return account;
    }

    public Rights rights() {
        return rights;
    }

    /** Scheme, host, port and path prefix as the caller wrote them. */
    public String baseUrl() {
        return baseUrl;
    }

    public String queueUrl(String name) {
        return baseUrl + "/queues/" + name;
    }

    public String topicUrl(String name) {
        return baseUrl + "/topics/" + name;
    }

    public String subscriptionUrl(String topic, String name) {
        return topicUrl(topic) + "/subscriptions/" + name;
    }

    /** @throws MnsException if the name is invalid, or the caller may not use the queue */
    public QueueKey queueKey(String name) {
        return new QueueKey(Provider.ALIBABA, account.id(), account.region(), allowed(Names.checkQueue(name)));
    }

    /** @throws MnsException if the name is invalid, or the caller may not use the topic */
    public TopicKey topicKey(String name) {
        return new TopicKey(Provider.ALIBABA, account.id(), account.region(), allowed(Names.checkTopic(name)));
    }

    /** @throws MnsException if the caller may not send messages to the queue */
    public void checkMaySendTo(String queue) {
        allowed(queue);
        if (!rights.allowsAction("SendMessage") && !rights.allowsAction("BatchSendMessage")) {
            throw MnsErrors.accessDenied("send messages to " + queue);
        }
    }

    private String allowed(String name) {
        if (!rights.allowsQueue(name)) {
            throw MnsErrors.accessDenied("use " + name);
        }
        return name;
    }

    /** Collects the per-message outcomes of a batch or a receive. */
    public CallEntries entries() {
        return call.notes().entries();
    }

    /** Tells a long poll whether the caller is still waiting. */
    public Caller connection() {
        return call.request();
    }

    /**
     * Registers an action to run if the response does not reach the caller.
     *
     * @param bytes the approximate response size
     */
    public void ifUndelivered(long bytes, MessageRelease release) {
        call.ifUndelivered(bytes, release);
    }
}
