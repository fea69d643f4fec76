/**
 * AWS Signature Version 4 (SQS contract section 1.9). {@code SignatureVerifier} checks requests, {@code Authorization}
 * holds a request's signature fields, and {@code CanonicalRequest} holds the signed parts.
 */
@NullMarked
package dev.polyqueue.api.aws.auth;

import org.jspecify.annotations.NullMarked;
