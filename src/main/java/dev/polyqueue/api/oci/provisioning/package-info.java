/** Creates and updates the OCI queues and consumer groups declared in files, by the same rules as the API. */
@NullMarked
package dev.polyqueue.api.oci.provisioning;

import org.jspecify.annotations.NullMarked;
