package dev.polyqueue.api.aws.sns.publish;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.api.aws.MessageIds;
import dev.polyqueue.api.aws.sns.SubscriptionArn;
import dev.polyqueue.api.aws.sns.delivery.SnsMessage;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionProtocol;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.PropertyNamingStrategies.UpperCamelCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;

/**
 * The response of {@link SmsOutbox#PATH}, in LocalStack's shape.
 *
 * @param byPhoneNumber the messages of each phone number, oldest first
 */
public record SmsMessages(@JsonProperty("sms_messages") Map<String, List<Entry>> byPhoneNumber, String region) {

    static SmsMessages of(SmsOutbox.Selection selection, List<SmsOutbox.Sms> messages) {
        Map<String, List<Entry>> byPhoneNumber = new LinkedHashMap<>();
        String wanted = selection.phoneNumber();
        if (wanted != null) {
            byPhoneNumber.put(wanted, new ArrayList<>());
        }
        for (SmsOutbox.Sms sms : messages) {
            byPhoneNumber
                    .computeIfAbsent(wanted != null ? wanted : sms.phoneNumber(), _ -> new ArrayList<>())
                    .add(Entry.of(sms));
        }
        return new SmsMessages(byPhoneNumber, selection.region());
    }

    /** A text message. The ARNs are null if it was published directly to the phone number. */
    @JsonNaming(UpperCamelCaseStrategy.class)
    public record Entry(
            String phoneNumber,
            @Nullable String topicArn,
            @Nullable String subscriptionArn,
            String messageId,
            String message,
            @Nullable String messageStructure,
            @Nullable String subject,
            Map<String, Map<String, String>> messageAttributes) {

        static Entry of(SmsOutbox.Sms sms) {
            SubscriptionArn subscription = sms.subscription();
            SnsMessage message = sms.message();
            Map<String, Map<String, String>> attributes = new LinkedHashMap<>();
            for (var attribute : message.draft().attributes().user()) {
                String member = attribute.binary() ? "BinaryValue" : "StringValue";
                attributes.put(
                        attribute.name(), Map.of("DataType", attribute.type(), member, attribute.textOrBase64()));
            }
            return new Entry(
                    sms.phoneNumber(),
                    subscription == null ? null : subscription.topic().toString(),
                    subscription == null ? null : subscription.toString(),
                    MessageIds.messageId(sms.id()),
                    message.text(SubscriptionProtocol.SMS),
                    message.system(SnsMessage.STRUCTURE),
                    message.system(SnsMessage.SUBJECT),
                    attributes);
        }
    }
}
