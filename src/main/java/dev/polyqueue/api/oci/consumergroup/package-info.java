/**
 * The operations on consumer groups (contract section 2.4).
 */
@NullMarked
package dev.polyqueue.api.oci.consumergroup;

import org.jspecify.annotations.NullMarked;
