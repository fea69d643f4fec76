package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Value;

/**
 * An entry of a template's {@code Resources}, or one that SAM derives from another.
 *
 * @param id the logical ID
 * @param body has {@code Properties}, {@code Condition} and the other resource attributes, all unresolved
 */
record Resource(String id, String type, Location location, Value body) {

    static final String QUEUE = "AWS::SQS::Queue";
    static final String QUEUE_POLICY = "AWS::SQS::QueuePolicy";
    static final String TOPIC = "AWS::SNS::Topic";
    static final String SUBSCRIPTION = "AWS::SNS::Subscription";
    static final String MAPPING = "AWS::Lambda::EventSourceMapping";
    static final String FUNCTION = "AWS::Lambda::Function";
    static final String SAM_FUNCTION = "AWS::Serverless::Function";

    /** Stands for the type of a loop, an included file or a module, which can become any resources. */
    static final String MACRO = "macro";

    boolean isFunction() {
        return type.equals(FUNCTION) || type.equals(SAM_FUNCTION);
    }

    /** Whether Polyqueue creates the resource under a name. */
    boolean hasName() {
        return type.equals(QUEUE) || type.equals(TOPIC) || isFunction();
    }
}
