/**
 * Signature Version 4 of AWS (SQS contract section 1.9). {@code SignatureVerifier} checks requests, {@code Authorization} is what
 * a request says about its signature, and {@code CanonicalRequest} is what the signature covers.
 */
@NullMarked
package dev.polyqueue.api.aws.auth;

import org.jspecify.annotations.NullMarked;
