package dev.polyqueue.api.aws.sns.subscription.attribute;

import dev.polyqueue.api.aws.AwsKeys;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.auth.SigningSecret;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Subscription.Definition;
import dev.polyqueue.security.keys.KeyRing;
import java.util.List;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/**
 * The queues and functions that a template's subscription could not reach on AWS (contract section 8). Their ARNs are
 * stored as an attribute that no request can set or read.
 */
@Component
public class EndpointBlocklist {

    private static final String ATTRIBUTE = "BlockedEndpoints";
    private static final String SEPARATOR = " ";

    private final KeyRing<?> keys;
    private final boolean lenient;

    EndpointBlocklist(@Qualifier(AwsKeys.BEAN) KeyRing<SigningSecret> keys, AwsSettings settings) {
        this.keys = keys;
        this.lenient = settings.lenient();
    }

    /** A copy of the definition in which exactly these are blocked. */
    public static Definition assign(Definition subscription, List<String> arns) {
        return subscription.withAttributes(SubscriptionAttributes.of(subscription.attributes())
                .with(ATTRIBUTE, arns.isEmpty() ? null : String.join(SEPARATOR, arns))
                .stored());
    }

    /** Whether an endpoint gets no messages. A lenient server without keys delivers them anyway. */
    public boolean contains(Subscription subscription, String arn) {
        return of(subscription.definition()).contains(arn) && (keys.areRequired() || !lenient);
    }

    public static List<String> of(Definition subscription) {
        String arns = subscription.attributes().get(ATTRIBUTE);
        return arns == null ? List.of() : List.of(arns.split(SEPARATOR));
    }
}
