package dev.polyqueue.api.aws.sns.topic;

import dev.polyqueue.api.aws.Limits;
import dev.polyqueue.api.aws.policy.PolicyElement;
import dev.polyqueue.api.aws.sns.InvalidAttributeException;
import dev.polyqueue.api.aws.sns.JsonAttribute;
import dev.polyqueue.api.aws.sns.SnsError;
import dev.polyqueue.api.aws.sns.TopicAttributes;
import dev.polyqueue.api.aws.sns.http.DeliveryPolicy;
import dev.polyqueue.api.aws.sns.http.InvalidDeliveryPolicyException;
import dev.polyqueue.platform.http.ErrorMessages;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The attributes of a topic that can be set, and their rules (contract section 2.2). */
final class TopicAttribute {

    static final String DISPLAY_NAME = "DisplayName";
    static final String MAXIMUM_MESSAGE_SIZE = "MaximumMessageSize";

    private static final int MAX_DISPLAY_NAME_CHARS = 100;
    private static final int MIN_MESSAGE_BYTES = 1024;
    private static final int MAX_MESSAGE_BYTES = 1_048_576;
    private static final int MAX_ARCHIVE_DAYS = 365;
    private static final int MAX_POLICY_CHARS = 30_720;

    private static final String FEEDBACK = "(HTTP|SQS|Lambda|Firehose|Application)";
    private static final Pattern ROLE = Pattern.compile(FEEDBACK + "(Success|Failure)FeedbackRoleArn");
    private static final Pattern SAMPLE_RATE = Pattern.compile(FEEDBACK + "SuccessFeedbackSampleRate");

    private static final Set<String> FIFO_ONLY = Set.of(
            TopicAttributes.CONTENT_BASED_DEDUPLICATION,
            TopicAttributes.FIFO_THROUGHPUT_SCOPE,
            TopicAttributes.ARCHIVE_POLICY);

    /** The names that SNS has besides those above, including the read-only ones. */
    private static final Set<String> OTHER_NAMES = Set.of(
            DISPLAY_NAME,
            MAXIMUM_MESSAGE_SIZE,
            TopicAttributes.POLICY,
            TopicAttributes.DELIVERY_POLICY,
            TopicAttributes.SIGNATURE_VERSION,
            TopicAttributes.FIFO_TOPIC,
            TopicDefinitions.BEGINNING_ARCHIVE_TIME,
            TopicDefinitions.DATA_PROTECTION_POLICY,
            "TracingConfig",
            "KmsMasterKeyId",
            "TopicArn",
            "Owner",
            "EffectiveDeliveryPolicy",
            "SubscriptionsPending",
            "SubscriptionsConfirmed",
            "SubscriptionsDeleted");

    private TopicAttribute() {}

    /** Whether SNS has an attribute of this name, for any kind of topic and whether or not it can be set. */
    static boolean exists(String name) {
        return FIFO_ONLY.contains(name)
                || OTHER_NAMES.contains(name)
                || ROLE.matcher(name).matches()
                || SAMPLE_RATE.matcher(name).matches();
    }

    /**
     * Checks an attribute other than {@code FifoTopic}.
     *
     * @return the value to store; null to remove the attribute
     * @throws InvalidAttributeException if it cannot be set, or not to that value
     */
    static @Nullable String check(String name, String value, boolean fifo) {
        if (!fifo && FIFO_ONLY.contains(name)) {
            if (name.equals(TopicAttributes.CONTENT_BASED_DEDUPLICATION) && value.equalsIgnoreCase("false")) {
                return null;
            }
            throw unknown();
        }
        return switch (name) {
            case DISPLAY_NAME -> displayName(value);
            case MAXIMUM_MESSAGE_SIZE -> maximumMessageSize(value);
            case TopicAttributes.POLICY -> policy(value);
            case TopicAttributes.DELIVERY_POLICY -> value.isEmpty() ? null : deliveryPolicy(value);
            case TopicAttributes.ARCHIVE_POLICY -> archivePolicy(value);
            case TopicAttributes.SIGNATURE_VERSION -> oneOf(name, value, "1", "2");
            case TopicAttributes.FIFO_THROUGHPUT_SCOPE -> oneOf(name, value, "Topic", "MessageGroup");
            case TopicAttributes.CONTENT_BASED_DEDUPLICATION -> isTrue(name, value) ? "true" : null;
            case "TracingConfig" -> oneOf(name, value, "PassThrough", "Active");
            case "KmsMasterKeyId" -> text(name, value);
            default -> feedback(name, value);
        };
    }

    /** The default value of an attribute, for comparisons; null if it has none. */
    static @Nullable String defaultOf(String name) {
        return switch (name) {
            case MAXIMUM_MESSAGE_SIZE -> Integer.toString(TopicAttributes.DEFAULT_MAXIMUM_MESSAGE_SIZE);
            case TopicAttributes.SIGNATURE_VERSION -> "1";
            case TopicAttributes.FIFO_THROUGHPUT_SCOPE -> "Topic";
            case "TracingConfig" -> "PassThrough";
            default -> null;
        };
    }

    static boolean isTrue(String name, String value) {
        if (!value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
            throw invalid(name, "Invalid value [" + ErrorMessages.abbreviate(value) + "]. Must be true or false.");
        }
        return Boolean.parseBoolean(value);
    }

    /** Checks that the database can store a text such as an ARN, and returns it; null if it is empty. */
    static @Nullable String text(String name, String value) {
        if (value.length() > Limits.MAX_ARN_CHARS) {
            throw invalid(name, "must not be longer than " + Limits.MAX_ARN_CHARS + " characters");
        }
        if (value.indexOf('\0') >= 0) {
            throw invalid(name, "must not contain the character U+0000");
        }
        return value.isEmpty() ? null : value;
    }

    private static @Nullable String feedback(String name, String value) {
        if (ROLE.matcher(name).matches()) {
            return text(name, value);
        }
        if (!SAMPLE_RATE.matcher(name).matches()) {
            throw unknown();
        }
        if (!value.isEmpty() && !isInteger(value, 0, 100)) {
            throw invalid(name, value + " is not an integer between 0 and 100");
        }
        return value.isEmpty() ? null : value;
    }

    private static @Nullable String displayName(String value) {
        if (value.codePointCount(0, value.length()) > MAX_DISPLAY_NAME_CHARS) {
            throw invalid(DISPLAY_NAME, "must not be longer than " + MAX_DISPLAY_NAME_CHARS + " characters");
        }
        return text(DISPLAY_NAME, value);
    }

    private static String maximumMessageSize(String value) {
        if (!isInteger(value, MIN_MESSAGE_BYTES, MAX_MESSAGE_BYTES)) {
            throw invalid(
                    MAXIMUM_MESSAGE_SIZE,
                    value + " is not an integer between " + MIN_MESSAGE_BYTES + " and " + MAX_MESSAGE_BYTES + " bytes");
        }
        return Integer.valueOf(value).toString();
    }

    static String policy(String value) {
        TopicPolicyRules.check(PolicyElement.of(object(TopicAttributes.POLICY, value)));
        return value;
    }

    private static String deliveryPolicy(String value) {
        try {
            return DeliveryPolicy.ofTopic(value).text();
        } catch (InvalidDeliveryPolicyException invalid) {
            throw invalid(TopicAttributes.DELIVERY_POLICY, String.valueOf(invalid.getMessage()));
        }
    }

    private static @Nullable String archivePolicy(String value) {
        JsonNode policy = object(TopicAttributes.ARCHIVE_POLICY, value);
        if (policy.isEmpty()) {
            return null;
        }
        if (!isInteger(policy.path("MessageRetentionPeriod").asString(""), 1, MAX_ARCHIVE_DAYS)) {
            throw invalid(
                    TopicAttributes.ARCHIVE_POLICY,
                    "MessageRetentionPeriod must be between 1 and " + MAX_ARCHIVE_DAYS + " days");
        }
        return value;
    }

    /** Parses a JSON object and checks the SNS policy size limit, in which white space does not count. */
    static JsonNode object(String name, String value) {
        JsonNode document = JsonAttribute.parse(name, value);
        if (!document.isObject()) {
            throw invalid(name, "must be a JSON object");
        }
        if (document.toString().length() > MAX_POLICY_CHARS) {
            throw invalid(name, "must not be longer than " + MAX_POLICY_CHARS + " characters");
        }
        return document;
    }

    private static String oneOf(String name, String value, String first, String second) {
        if (!value.equals(first) && !value.equals(second)) {
            throw invalid(name, "Invalid value [" + value + "]. Please use either " + first + " or " + second);
        }
        return value;
    }

    private static boolean isInteger(String text, int min, int max) {
        return text.matches("\\d{1,9}") && Integer.parseInt(text) >= min && Integer.parseInt(text) <= max;
    }

    private static InvalidAttributeException unknown() {
        return SnsError.invalidAttribute("AttributeName");
    }

    private static InvalidAttributeException invalid(String name, String reason) {
        return SnsError.invalidAttribute(name + ": " + reason);
    }
}
