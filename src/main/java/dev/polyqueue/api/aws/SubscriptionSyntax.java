package dev.polyqueue.api.aws;

import dev.polyqueue.platform.push.HttpAddress;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** How a subscription's endpoint and settings are written, for SNS and for templates (SNS contract section 3). */
public final class SubscriptionSyntax {

    /** For each attribute that a file can declare, the value that restores its default. */
    public static final Map<String, String> DEFAULTS = Map.of(
            "RawMessageDelivery", "false",
            "FilterPolicyScope", "MessageAttributes",
            "FilterPolicy", "",
            "DeliveryPolicy", "",
            "RedrivePolicy", "",
            "SubscriptionRoleArn", "");

    private static final Pattern MAIL_ADDRESS = Pattern.compile("[^\\p{Cntrl} @]+@[^\\p{Cntrl} @]+");
    private static final Pattern PHONE_NUMBER = Pattern.compile("\\+?[0-9]++(?:[-./][0-9]++)*+");

    private SubscriptionSyntax() {}

    /**
     * Whether an address lacks the form that its protocol requires. A queue's ARN is not checked.
     *
     * @param protocol in lower case
     */
    public static boolean isMalformed(String protocol, String address) {
        return switch (protocol) {
            case "http", "https" ->
                !hasScheme(protocol, address) || HttpAddress.of(address).isEmpty();
            case "sms" -> !PHONE_NUMBER.matcher(address).matches();
            case "email", "email-json" -> !MAIL_ADDRESS.matcher(address).matches();
            case "lambda" -> !isArnOf(address, "lambda", "function:");
            case "firehose" -> !isArnOf(address, "firehose", "deliverystream/");
            case "application" -> !isArnOf(address, "sns", "endpoint/");
            default -> false;
        };
    }

    public static boolean hasScheme(String protocol, String address) {
        return address.toLowerCase(Locale.ROOT).startsWith(protocol + "://");
    }

    private static boolean isArnOf(String text, String service, String resourceType) {
        return Arn.parse(text)
                .filter(arn -> arn.service().equals(service) && arn.resource().startsWith(resourceType))
                .isPresent();
    }
}
