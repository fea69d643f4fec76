package dev.polyqueue.api.mns.management;

import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.api.mns.management.web.Actions;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import dev.polyqueue.platform.dispatch.DirectCall;
import dev.polyqueue.platform.dispatch.ReadsManyResources;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import java.util.concurrent.Callable;
import org.springframework.web.bind.annotation.RequestMapping;

/**
 * The actions on subscriptions (contract section 4).
 *
 * @see <a href="https://api.alibabacloud.com/document/Mns-open/2022-01-19/overview">Mns-open API Reference</a>
 */
@ApiController(Api.MNS)
@Actions
@Tag(name = "Subscriptions", description = "Choose who receives published messages")
class SubscriptionManagementController {

    private final SubscriptionManagementService subscriptions;

    SubscriptionManagementController(SubscriptionManagementService subscriptions) {
        this.subscriptions = subscriptions;
    }

    /**
     * Subscribe an endpoint to a topic. If the subscription already exists with the same attributes, it is left
     * unchanged.
     *
     * <p>If the server requires keys, you need permission to send to the subscribed queue and to the dead-letter
     * queue, and an HTTP endpoint's host must be in {@code polyqueue.push.hosts}.
     */
    @RequestMapping("/Subscribe")
    String subscribe(
            MnsCaller caller,
            @Valid SubscriptionRequest request,
            @Valid EndpointRequest endpoint,
            @Valid SubscriptionSettingsRequest settings) {
        subscriptions.subscribe(caller, request, endpoint, settings);
        return Acknowledgement.OK_AS_TEXT;
    }

    /** Configure a subscription. Changes only the attributes in the request. */
    @RequestMapping("/SetSubscriptionAttributes")
    Acknowledgement setSubscriptionAttributes(
            MnsCaller caller, @Valid SubscriptionRequest request, @Valid SubscriptionSettingsRequest settings) {
        subscriptions.setAttributes(caller, request, settings);
        return Acknowledgement.OK;
    }

    /** Get a subscription. */
    @RequestMapping("/GetSubscriptionAttributes")
    SubscriptionData getSubscriptionAttributes(MnsCaller caller, @Valid SubscriptionRequest request) {
        return subscriptions.get(caller, request);
    }

    /**
     * Delete a subscription. Also drops its undelivered messages. Succeeds even if the subscription or the topic does
     * not exist.
     */
    @RequestMapping("/Unsubscribe")
    Acknowledgement unsubscribe(MnsCaller caller, @Valid SubscriptionRequest request) {
        subscriptions.unsubscribe(caller, request);
        return Acknowledgement.OK;
    }

    /** List subscriptions. Sorted by topic, and then by name. */
    @RequestMapping("/ListSubscriptionByTopic")
    @ReadsManyResources
    Callable<Page<SubscriptionData>> listSubscriptionByTopic(
            MnsCaller caller, @Valid ListSubscriptionRequest request, @Valid PageRequest page) {
        return DirectCall.unless(request.topicName() == null, () -> subscriptions.list(caller, request, page));
    }
}
