package dev.polyqueue.api.mns.management.web;

import dev.polyqueue.api.mns.Limits;
import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.api.mns.MnsKeys;
import dev.polyqueue.api.mns.MnsSettings;
import dev.polyqueue.api.mns.error.ManagementErrors;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.security.ApiAuthenticator;
import dev.polyqueue.security.keys.Key;
import dev.polyqueue.security.keys.KeyRing;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.Objects;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/**
 * Authenticates and authorizes requests to the management API, with the MNS keys. An action needs the same right as the
 * operation of that name in the 2015 API. {@link MnsCaller} checks access to queues and topics.
 */
@Component
class ManagementAuthenticator implements ApiAuthenticator<ManagementCall> {

    private final KeyRing<String> keys;
    private final InstantSource wallClock;
    private final MnsSettings settings;

    ManagementAuthenticator(
            @Qualifier(MnsKeys.BEAN) KeyRing<String> keys, InstantSource wallClock, MnsSettings settings) {
        this.keys = keys;
        this.wallClock = wallClock;
        this.settings = settings;
    }

    @Override
    public Class<ManagementCall> callType() {
        return ManagementCall.class;
    }

    @Override
    public KeyRing<?> keys() {
        return keys;
    }

    @Override
    public String claimedKeyId(ManagementCall call) {
        return Signature.of(call.signedRequest()).keyId();
    }

    @Override
    public Key<?> authenticate(ManagementCall call) {
        Signature signature = Signature.of(call.signedRequest());
        Duration skew = Duration.between(parse(signature.time()), wallClock.instant());
        if (settings.clockSkewCheck() && skew.abs().compareTo(Limits.MAX_CLOCK_SKEW) > 0) {
            throw ManagementErrors.timeExpired();
        }
        Key<String> key = keys.find(signature.keyId());
        if (key == null) {
            throw ManagementErrors.unknownAccessKey();
        }
        if (!signature.isMadeWith(key.secret())) {
            throw ManagementErrors.wrongSignature(signature.stringToSign());
        }
        return key;
    }

    private static Instant parse(String time) {
        try {
            return Instant.parse(time);
        } catch (DateTimeParseException _) {
            throw ManagementErrors.invalidTime();
        }
    }

    @Override
    public void authorize(ManagementCall call, Key<?> key) {
        String action = Objects.requireNonNull(call.action());
        if (!key.rights().allowsAction(action)) {
            throw MnsErrors.accessDenied("use " + action);
        }
        key.use(false, MnsErrors::throttled);
    }
}
