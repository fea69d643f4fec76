package dev.polyqueue.api.aws.sns.subscription;

import dev.polyqueue.api.aws.AwsAction;
import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import dev.polyqueue.platform.dispatch.ReadsManyResources;
import jakarta.validation.Valid;
import java.util.concurrent.Callable;

/**
 * The actions on subscriptions: contract section 3.
 *
 * @see <a href="https://docs.aws.amazon.com/sns/latest/api/API_Subscribe.html">SNS API Reference</a>
 */
@ApiController(Api.SNS)
class SnsSubscriptionController {

    private final SnsSubscriptionService subscriptions;
    private final SnsSubscriptionQueryService queries;

    SnsSubscriptionController(SnsSubscriptionService subscriptions, SnsSubscriptionQueryService queries) {
        this.subscriptions = subscriptions;
        this.queries = queries;
    }

    /** Subscribes an endpoint, or returns its existing identical subscription: contract section 3.1. */
    @AwsAction("Subscribe")
    SubscribeResult subscribe(@Valid SubscribeRequest request, AwsCaller caller) {
        return subscriptions.subscribe(request, caller);
    }

    /** Confirms or restores the subscription of a token, and needs no signature: contract section 3.3. */
    @AwsAction("ConfirmSubscription")
    ConfirmSubscriptionResult confirmSubscription(@Valid ConfirmSubscriptionRequest request, AwsCaller caller) {
        return subscriptions.confirm(request, caller);
    }

    /** Ends a subscription, and also succeeds if it does not exist: contract section 3.4. */
    @AwsAction("Unsubscribe")
    void unsubscribe(@Valid UnsubscribeRequest request, AwsCaller caller) {
        subscriptions.unsubscribe(request, caller);
    }

    /** Sets or removes one attribute: contract section 3.2. */
    @AwsAction("SetSubscriptionAttributes")
    void setSubscriptionAttributes(@Valid SetSubscriptionAttributesRequest request, AwsCaller caller) {
        subscriptions.setAttribute(request, caller);
    }

    /** Returns all attributes: contract section 3.2. */
    @AwsAction("GetSubscriptionAttributes")
    GetSubscriptionAttributesResult getSubscriptionAttributes(
            @Valid GetSubscriptionAttributesRequest request, AwsCaller caller) {
        return queries.attributes(request, caller);
    }

    /** Lists the subscriptions that the caller's account owns in the region, oldest first: contract section 1.3. */
    @AwsAction("ListSubscriptions")
    @ReadsManyResources
    Callable<ListSubscriptionsResult> listSubscriptions(@Valid ListSubscriptionsRequest request, AwsCaller caller) {
        return () -> queries.list(request, caller);
    }

    /** Lists the subscriptions of a topic, oldest first: contract section 1.3. */
    @AwsAction("ListSubscriptionsByTopic")
    ListSubscriptionsResult listSubscriptionsByTopic(@Valid ListSubscriptionsByTopicRequest request, AwsCaller caller) {
        return queries.listByTopic(request, caller);
    }
}
