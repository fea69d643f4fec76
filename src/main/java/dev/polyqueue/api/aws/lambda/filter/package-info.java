/** The filter criteria of event source mappings (contract section 4). */
@NullMarked
package dev.polyqueue.api.aws.lambda.filter;

import org.jspecify.annotations.NullMarked;
