/**
 * Signature Version 4 of AWS (contract section 1.9). {@link dev.polyqueue.api.aws.sqs.auth.SignatureVerifier} checks requests,
 * {@link dev.polyqueue.api.aws.sqs.auth.Authorization} is what a request says about its signature, and {@link
 * dev.polyqueue.api.aws.sqs.auth.CanonicalRequest} is what the signature covers.
 */
@NullMarked
package dev.polyqueue.api.aws.sqs.auth;

import org.jspecify.annotations.NullMarked;
