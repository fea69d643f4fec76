/**
 * What the console and the test tools know of OCI Queue.
 */
@NullMarked
package dev.polyqueue.api.oci.description;

import org.jspecify.annotations.NullMarked;
