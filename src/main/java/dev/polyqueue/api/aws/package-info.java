/**
 * The code that SQS and SNS share: settings, keys, ARNs, limits and message IDs. {@code @AwsAction} marks a controller
 * method, {@code AwsActionHandlerMapping} finds it, and {@code AwsCaller} tells it who calls. The subpackages have the
 * wire protocols, signatures, policies and errors.
 *
 * <p>In this shared code, section numbers refer to {@code spec/sqs.md} unless a comment names another
 * contract.
 */
@NullMarked
package dev.polyqueue.api.aws;

import org.jspecify.annotations.NullMarked;
