/**
 * The three providers' wire protocols: {@code aws} (SQS, with SNS and Lambda triggers), {@code oci} and {@code mns}.
 *
 * <p>This package itself holds the interfaces through which the console and the test tools use a provider.
 */
@NullMarked
package dev.polyqueue.api;

import org.jspecify.annotations.NullMarked;
