/**
 * Work requests, which tell clients the progress and the result of a change (contract section 2.6).
 */
@NullMarked
package dev.polyqueue.api.oci.workrequest;

import org.jspecify.annotations.NullMarked;
