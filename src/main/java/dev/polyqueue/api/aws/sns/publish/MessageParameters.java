package dev.polyqueue.api.aws.sns.publish;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The message parameters that Publish and a PublishBatch entry share. */
interface MessageParameters {

    String message();

    @Nullable
    String subject();

    @Nullable
    String messageStructure();

    Map<String, MessageAttributeValue> messageAttributes();

    @Nullable
    String messageGroupId();

    @Nullable
    String messageDeduplicationId();
}
