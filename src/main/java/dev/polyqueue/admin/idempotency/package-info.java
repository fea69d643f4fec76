/** The {@code Idempotency-Key} header, with which a client can retry any change of the console or the test tools. */
@NullMarked
package dev.polyqueue.admin.idempotency;

import org.jspecify.annotations.NullMarked;
