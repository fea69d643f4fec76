/**
 * The pages of lists (contract section 2.8).
 */
@NullMarked
package dev.polyqueue.api.oci.paging;

import org.jspecify.annotations.NullMarked;
