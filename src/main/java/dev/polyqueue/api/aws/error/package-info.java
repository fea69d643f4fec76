/**
 * The errors that all services of AWS share, and the form of their own.
 */
@NullMarked
package dev.polyqueue.api.aws.error;

import org.jspecify.annotations.NullMarked;
