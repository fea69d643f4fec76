/** The code shared by queues and consumer groups: lookups with access checks, lifecycle, etags, tags and lists. */
@NullMarked
package dev.polyqueue.api.oci.resource;

import org.jspecify.annotations.NullMarked;
