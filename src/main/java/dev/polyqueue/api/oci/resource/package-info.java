/**
 * What queues and consumer groups share: lookups with the rights of the caller, lifecycle, etags, tags and lists.
 */
@NullMarked
package dev.polyqueue.api.oci.resource;

import org.jspecify.annotations.NullMarked;
