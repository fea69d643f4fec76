package dev.polyqueue.api.aws.sns.publish;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.MessageIds;
import dev.polyqueue.api.aws.sns.SnsAccessControl;
import dev.polyqueue.api.aws.sns.SnsError;
import dev.polyqueue.api.aws.sns.SubscriptionArn;
import dev.polyqueue.api.aws.sns.delivery.SnsMessage;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionProtocol;
import dev.polyqueue.api.dispatch.ApiController;
import dev.polyqueue.engine.queue.Api;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** LocalStack's developer endpoint for text messages, which is not part of SNS. */
@ApiController(Api.SNS)
class SmsOutboxController {

    private final SnsAccessControl access;
    private final ObjectProvider<SmsOutbox> outbox;

    SmsOutboxController(SnsAccessControl access, ObjectProvider<SmsOutbox> outbox) {
        this.access = access;
        this.outbox = outbox;
    }

    /** Shows the text messages by phone number. Account and region default to those of the caller. */
    @GetMapping(SmsOutbox.PATH)
    CompletableFuture<JsonNode> peekSmsMessages(@RequestParam Map<String, String> parameters, AwsCaller caller) {
        SmsOutbox.Selection selection = selection(parameters, caller);
        return outbox().list(selection).thenApply(messages -> render(selection, messages));
    }

    /** Removes text messages from this endpoint. Their events remain. */
    @DeleteMapping(SmsOutbox.PATH)
    CompletableFuture<ResponseEntity<Void>> deleteSmsMessages(
            @RequestParam Map<String, String> parameters, AwsCaller caller) {
        SmsOutbox.Selection selection = selection(parameters, caller);
        return outbox().clear(selection)
                .thenApply(cleared -> ResponseEntity.noContent().build());
    }

    private SmsOutbox.Selection selection(Map<String, String> parameters, AwsCaller caller) {
        String account = parameters.getOrDefault("accountId", caller.account());
        access.checkTextMessages(caller, account);
        String number = parameters.getOrDefault("phoneNumber", "").replace(' ', '+'); // a plus that was not encoded
        return new SmsOutbox.Selection(
                account, parameters.getOrDefault("region", caller.region()), number.isEmpty() ? null : number);
    }

    private SmsOutbox outbox() {
        return outbox.getIfAvailable(() -> {
            throw SnsError.SMS_NOT_KEPT.exception();
        });
    }

    private static JsonNode render(SmsOutbox.Selection selection, List<SmsOutbox.Sms> messages) {
        ObjectNode result = JsonMapper.shared().createObjectNode();
        ObjectNode byNumber = result.putObject("sms_messages");
        String wanted = selection.phoneNumber();
        if (wanted != null) {
            byNumber.putArray(wanted);
        }
        for (SmsOutbox.Sms sms : messages) {
            SubscriptionArn subscription = sms.subscription();
            SnsMessage message = sms.message();
            ObjectNode attributes = byNumber.withArrayProperty(wanted != null ? wanted : sms.phoneNumber())
                    .addObject()
                    .put("PhoneNumber", sms.phoneNumber())
                    .put(
                            "TopicArn",
                            subscription == null ? null : subscription.topic().toString())
                    .put("SubscriptionArn", subscription == null ? null : subscription.toString())
                    .put("MessageId", MessageIds.messageId(sms.id()))
                    .put("Message", message.text(SubscriptionProtocol.SMS))
                    .put("MessageStructure", message.system(SnsMessage.STRUCTURE))
                    .put("Subject", message.system(SnsMessage.SUBJECT))
                    .putObject("MessageAttributes");
            message.draft()
                    .attributes()
                    .user()
                    .forEach(each -> attributes
                            .putObject(each.name())
                            .put("DataType", each.type())
                            .put(each.binary() ? "BinaryValue" : "StringValue", each.textOrBase64()));
        }
        return result.put("region", selection.region());
    }
}
