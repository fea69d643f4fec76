/** The members of event source mappings, their rules, and the operations on them (contract section 6). */
@NullMarked
package dev.polyqueue.api.aws.lambda.mapping;

import org.jspecify.annotations.NullMarked;
