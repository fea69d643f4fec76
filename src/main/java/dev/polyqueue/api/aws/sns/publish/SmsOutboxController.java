package dev.polyqueue.api.aws.sns.publish;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.sns.SnsAccessControl;
import dev.polyqueue.api.aws.sns.SnsError;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * LocalStack's developer endpoint for text messages, which is not part of SNS.
 *
 * @see <a href="https://docs.localstack.cloud/aws/services/sns/">LocalStack's SNS documentation</a>
 */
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
    Callable<SmsMessages> peekSmsMessages(
            @RequestParam(required = false) @Nullable String accountId,
            @RequestParam(required = false) @Nullable String region,
            @RequestParam(defaultValue = "") String phoneNumber,
            AwsCaller caller) {
        SmsOutbox.Selection selection = select(accountId, region, phoneNumber, caller);
        return () -> SmsMessages.of(selection, outbox().list(selection));
    }

    /** Removes text messages from this endpoint. Their events remain. */
    @DeleteMapping(SmsOutbox.PATH)
    Callable<ResponseEntity<Void>> deleteSmsMessages(
            @RequestParam(required = false) @Nullable String accountId,
            @RequestParam(required = false) @Nullable String region,
            @RequestParam(defaultValue = "") String phoneNumber,
            AwsCaller caller) {
        SmsOutbox.Selection selection = select(accountId, region, phoneNumber, caller);
        return () -> {
            outbox().clear(selection);
            return ResponseEntity.noContent().build();
        };
    }

    private SmsOutbox.Selection select(
            @Nullable String accountId, @Nullable String region, String phoneNumber, AwsCaller caller) {
        String account = Objects.requireNonNullElse(accountId, caller.account());
        access.checkTextMessages(caller, account);
        return new SmsOutbox.Selection(
                account,
                Objects.requireNonNullElse(region, caller.region()),
                phoneNumber.isEmpty() ? null : phoneNumber.replaceFirst("^ ", "+")); // a plus that was not encoded
    }

    private SmsOutbox outbox() {
        return outbox.getIfAvailable(() -> {
            throw SnsError.SMS_NOT_KEPT.exception();
        });
    }
}
