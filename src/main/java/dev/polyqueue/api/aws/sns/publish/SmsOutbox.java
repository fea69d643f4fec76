package dev.polyqueue.api.aws.sns.publish;

import dev.polyqueue.api.aws.sns.SubscriptionArn;
import dev.polyqueue.api.aws.sns.delivery.SnsMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keeps the text messages that SNS would have sent (contract section 4.1). Exists only with the test tools. */
public interface SmsOutbox {

    /** The path of LocalStack's developer endpoint. */
    String PATH = "/_aws/sns/sms-messages";

    /** @param subscription null if the message was published directly to the phone number */
    record Sms(long id, String phoneNumber, @Nullable SubscriptionArn subscription, SnsMessage message) {}

    /** @param phoneNumber null for all */
    record Selection(
            String account, String region, @Nullable String phoneNumber) {}

    /** Keeps a message that was published directly. Those of subscriptions are known from their pushes. */
    void add(String account, String region, Sms sms);

    /** Returns the latest messages, oldest first. */
    List<Sms> list(Selection selection);

    /** Hides the messages so far from {@link #list}. */
    void clear(Selection selection);
}
