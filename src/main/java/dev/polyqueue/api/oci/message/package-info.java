/**
 * The operations on messages, which Oracle calls the data plane (contract section 3).
 */
@NullMarked
package dev.polyqueue.api.oci.message;

import org.jspecify.annotations.NullMarked;
