package dev.polyqueue.api.aws.sns.provisioning;

import dev.polyqueue.api.aws.DeclaredPolicies;
import dev.polyqueue.api.aws.Placement;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.sns.TopicAttributes;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** Reads the attributes of a topic or a subscription. Mistakes are added to the problems. */
record AttributeReader(Section section, Placement placement, Problems problems) {

    /**
     * Returns the value in the API's format; null if it is absent or has the wrong form. A policy can be a mapping in
     * the file.
     */
    @Nullable
    String text(String name) {
        String text = name.equals(TopicAttributes.POLICY)
                ? section.textOrJson(name, DeclaredPolicies::withAccountsAsText)
                : name.endsWith("Policy") ? section.textOrJson(name) : section.text(name);
        boolean hasArns = name.equals(TopicAttributes.POLICY) || name.equals(SubscriptionAttributes.REDRIVE_POLICY);
        return text != null && hasArns ? placement.moveArns(text) : text;
    }

    /** Runs a check of the API. If it fails, adds the reason as a problem at the key, and returns null. */
    <T> @Nullable T check(String key, Supplier<T> check) {
        try {
            return check.get();
        } catch (AwsException refused) {
            String reason = refused.getMessage().replaceFirst("^(Invalid parameter: )+", "");
            problems.add(
                    section.location(key),
                    reason.equals(key) ? key + " is not valid" : StringUtils.trimTrailingCharacter(reason, '.'));
            return null;
        }
    }
}
