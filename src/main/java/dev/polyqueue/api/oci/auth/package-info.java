/**
 * Authenticates requests: {@link dev.polyqueue.api.oci.auth.SignatureVerifier} checks the HTTP signatures of OCI's SDKs
 * (contract section 1.5) against the public keys in the settings. Used only if keys are configured.
 */
@NullMarked
package dev.polyqueue.api.oci.auth;

import org.jspecify.annotations.NullMarked;
