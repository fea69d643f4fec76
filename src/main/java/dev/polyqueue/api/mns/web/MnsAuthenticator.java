package dev.polyqueue.api.mns.web;

import dev.polyqueue.api.mns.MnsKeys;
import dev.polyqueue.api.mns.MnsSettings;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.security.ApiAuthenticator;
import dev.polyqueue.security.keys.Key;
import dev.polyqueue.security.keys.KeyRing;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Set;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/**
 * Authenticates and authorizes MNS requests for Spring Security. {@link MnsCaller} checks the rights to queues and
 * topics.
 */
@Component
class MnsAuthenticator implements ApiAuthenticator<MnsCall> {

    private static final Set<String> STORING_ACTIONS = Set.of("SendMessage", "BatchSendMessage", "PublishMessage");

    private final KeyRing<String> keys;
    private final Signatures signatures;

    MnsAuthenticator(@Qualifier(MnsKeys.BEAN) KeyRing<String> keys, InstantSource wallClock, MnsSettings settings) {
        this.keys = keys;
        this.signatures = new Signatures(keys, wallClock, settings.clockSkewCheck());
    }

    @Override
    public Class<MnsCall> callType() {
        return MnsCall.class;
    }

    @Override
    public KeyRing<?> keys() {
        return keys;
    }

    @Override
    public String claimedKeyId(MnsCall call) {
        return Authorization.parse(call.signedRequest().header("Authorization")).keyId();
    }

    @Override
    public Key<?> authenticate(MnsCall call) {
        return signatures.check(call.signedRequest());
    }

    /** The right to a single-message operation includes its batch form. */
    @Override
    public void authorize(MnsCall call, Key<?> key) {
        String action = Objects.requireNonNull(call.action());
        if (!key.rights().allowsAction(action) && !key.rights().allowsAction(StringUtils.delete(action, "Batch"))) {
            throw MnsErrors.accessDenied("use " + action);
        }
        key.use(STORING_ACTIONS.contains(action), MnsErrors::throttled);
    }
}
