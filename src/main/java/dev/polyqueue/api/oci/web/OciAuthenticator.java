package dev.polyqueue.api.oci.web;

import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.OciKeys;
import dev.polyqueue.api.oci.auth.NotAuthenticatedException;
import dev.polyqueue.api.oci.auth.SignatureVerifier;
import dev.polyqueue.api.oci.auth.SignatureVerifier.SignedRequest;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.CallerAddress;
import dev.polyqueue.security.ApiAuthenticator;
import dev.polyqueue.security.keys.Key;
import dev.polyqueue.security.keys.KeyRing;
import java.security.PublicKey;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/** Checks the signature of a request and the right to use its operation. The services check the rights to queues. */
@Component
class OciAuthenticator implements ApiAuthenticator<OciCall> {

    /** The single-message operation for each batch operation. The right to the former includes the latter. */
    private static final Map<String, String> SINGLE_ACTION_OF_BATCH =
            Map.of("DeleteMessages", "DeleteMessage", "UpdateMessages", "UpdateMessage");

    private final KeyRing<PublicKey> keys;
    private final SignatureVerifier verifier;

    OciAuthenticator(@Qualifier(OciKeys.BEAN) KeyRing<PublicKey> keys, InstantSource wallClock) {
        this.keys = keys;
        this.verifier = new SignatureVerifier(keys, wallClock);
    }

    @Override
    public Class<OciCall> callType() {
        return OciCall.class;
    }

    @Override
    public KeyRing<?> keys() {
        return keys;
    }

    @Override
    public @Nullable String claimedKeyId(OciCall call) {
        return SignatureVerifier.claimedKeyId(call.request().header("authorization"));
    }

    @Override
    public Key<?> authenticate(OciCall call) {
        ApiRequest request = call.request();
        String target = CallerAddress.target(request);
        try {
            return verifier.verify(new SignedRequest(request.method(), target, request::header, request.body()));
        } catch (NotAuthenticatedException refused) {
            throw OciErrors.notAuthenticated(String.valueOf(refused.getMessage()));
        }
    }

    @Override
    public void authorize(OciCall call, Key<?> key) {
        String action = Objects.requireNonNull(call.action());
        key.use(action.equals("PutMessages"), OciErrors::tooManyRequests);
        if (!key.rights().allowsAction(action)
                && !key.rights().allowsAction(SINGLE_ACTION_OF_BATCH.getOrDefault(action, action))) {
            throw OciErrors.notAllowed("use " + action);
        }
    }
}
