package dev.polyqueue.api.mns.web;

import dev.polyqueue.api.mns.Digest;
import dev.polyqueue.api.mns.Limits;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.security.keys.Key;
import dev.polyqueue.security.keys.KeyRing;
import java.time.Duration;
import java.time.InstantSource;

/** Checks signatures in the order of contract section 1.7. */
final class Signatures {

    private final KeyRing<String> keys;
    private final InstantSource clock;
    private final boolean clockSkewCheck;

    /** @param clockSkewCheck whether to refuse requests whose date is more than 15 minutes off */
    Signatures(KeyRing<String> keys, InstantSource clock, boolean clockSkewCheck) {
        this.keys = keys;
        this.clock = clock;
        this.clockSkewCheck = clockSkewCheck;
    }

    /**
     * Returns the key with which a request is signed.
     *
     * @throws MnsException if the signature is missing or invalid
     */
    Key<String> check(SignedRequest request) {
        String header = request.header("Authorization");
        if (header.isEmpty()) {
            throw MnsErrors.missingAuthorization();
        }
        Authorization authorization = Authorization.parse(header);
        Duration skew = Duration.between(request.instant(), clock.instant());
        if (clockSkewCheck && skew.abs().compareTo(Limits.MAX_CLOCK_SKEW) > 0) {
            throw MnsErrors.timeExpired();
        }
        Key<String> key = keys.find(authorization.keyId());
        if (key == null) {
            throw MnsErrors.unknownAccessKey();
        }
        if (!authorization.verify(request, key.secret())) {
            throw MnsErrors.wrongSignature(authorization.stringToSign(request));
        }
        String contentMd5 = request.header("Content-MD5");
        if (!contentMd5.isEmpty()) {
            Digest.check(contentMd5, request.body());
        }
        return key;
    }
}
