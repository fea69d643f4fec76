package dev.polyqueue.api.aws;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The KMS key that AWS manages for SQS. Its policy cannot be changed and does not allow SNS, so no topic can send to a
 * queue that is encrypted with it (SNS contract section 8).
 */
public final class ManagedKey {

    private static final String ALIAS = "alias/aws/sqs";
    private static final Pattern ID = Pattern.compile("(arn:[^:]*:kms:[^:]*:[^:]*:)?" + ALIAS);

    private ManagedKey() {}

    /** @param keyId a queue's {@code KmsMasterKeyId} */
    public static boolean isNamedBy(@Nullable String keyId) {
        return keyId != null && ID.matcher(keyId).matches();
    }

    /** The reason and the remedy, without a full stop. */
    public static String refusal(String queue) {
        return "the queue " + queue + " is encrypted with " + ALIAS + ", which SNS cannot use. Replace its"
                + " KmsMasterKeyId with SqsManagedSseEnabled: true, or with your own key that allows sns.amazonaws.com";
    }
}
