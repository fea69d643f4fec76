/**
 * Reads and applies the OCI queues and consumer groups that queue files and console requests declare, by the rules of
 * the API.
 */
@NullMarked
package dev.polyqueue.api.oci.provisioning;

import org.jspecify.annotations.NullMarked;
