/**
 * The code shared by the AWS services. {@code @AwsAction} marks a controller method, {@code AwsActionHandlerMapping}
 * finds it, and {@code AwsCaller} identifies its caller. The subpackages hold the wire protocols, signatures, policies
 * and errors.
 */
@NullMarked
package dev.polyqueue.api.aws;

import org.jspecify.annotations.NullMarked;
