package dev.polyqueue.api.mns.subscription;

import dev.polyqueue.api.mns.xml.XmlRoot;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of subscriptions.
 *
 * @param subscription sorted by name
 * @param nextMarker the value for {@code x-mns-marker} in the next request; absent on the last page
 */
@XmlRoot("Subscriptions")
record ListSubscriptionResponse(
        List<ListedSubscription> subscription, @Nullable String nextMarker) {}
