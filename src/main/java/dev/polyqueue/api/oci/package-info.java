/**
 * The OCI Queue dialect: REST under {@code /20210201}. {@link dev.polyqueue.api.oci.OciEndpoint} receives requests,
 * {@link dev.polyqueue.api.oci.OciRoutes} finds the operation, and {@link dev.polyqueue.api.oci.OciErrors} defines all errors.
 */
@NullMarked
package dev.polyqueue.api.oci;

import org.jspecify.annotations.NullMarked;
