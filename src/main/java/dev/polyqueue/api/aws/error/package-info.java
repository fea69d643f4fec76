/** The errors shared by all AWS services, and the types with which each service defines its own. */
@NullMarked
package dev.polyqueue.api.aws.error;

import org.jspecify.annotations.NullMarked;
