package dev.polyqueue.api.mns.management;

import dev.polyqueue.api.mns.Names;
import dev.polyqueue.api.mns.error.ManagementErrors;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.subscription.SubscribeRequest;
import dev.polyqueue.engine.topic.Subscription;
import java.util.Locale;
import java.util.regex.Pattern;

/** The kinds of endpoints (contract section 4). Only the first two get messages. */
enum PushType {
    HTTP("https?://.*"),
    QUEUE("acs:mns:.*|[A-Za-z0-9-]+"),
    EMAIL("mail:\\S+|[^\\s:@]+@[^\\s:@]+"),
    ALISMS("sms:\\S+|\\+?[0-9-]+"),
    MPUSH("push:\\S+|[\\w-]+"),
    DM("smq-ep:dm:\\S+"),
    DYSMS("smq-ep:dysms:\\S+"),
    FC("acs:fc:\\S+"),
    EVENTBUS("acs:eventbridge:\\S+"),
    KAFKA("acs:\\w{0,8}kafka:\\S+");

    private final Pattern form;

    PushType(String form) {
        this.form = Pattern.compile(form, Pattern.CASE_INSENSITIVE);
    }

    /**
     * Parses an endpoint of this kind. The address is kept unchanged, or Terraform would replace the subscription on
     * every run.
     *
     * @throws MnsException if the address is not of this kind
     */
    Subscription.Endpoint endpoint(String address) {
        if (!form.matcher(address).matches()) {
            throw ManagementErrors.endpointOfOtherType(toString(), address);
        }
        return switch (this) {
            case HTTP -> SubscribeRequest.parseEndpoint(address);
            case QUEUE ->
                address.contains(":")
                        ? SubscribeRequest.parseEndpoint(address)
                        : new Subscription.Endpoint(address, Names.checkQueue(address));
            default -> Subscription.Endpoint.external(address);
        };
    }

    /**
     * Infers the kind from the address, because it is not stored. So a number matches both a phone number and an app
     * key.
     */
    boolean isTypeOf(Subscription.Endpoint endpoint) {
        return (this == QUEUE) == (endpoint.queue() != null)
                && form.matcher(endpoint.address()).matches();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
