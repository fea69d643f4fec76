/** Posts events to the endpoints of functions, and judges their answers (contract section 2). */
@NullMarked
package dev.polyqueue.api.aws.lambda.invoke;

import org.jspecify.annotations.NullMarked;
