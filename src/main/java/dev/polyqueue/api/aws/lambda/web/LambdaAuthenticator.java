package dev.polyqueue.api.aws.lambda.web;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.AwsKeys;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.auth.SignatureVerifier;
import dev.polyqueue.api.aws.auth.Signer;
import dev.polyqueue.api.aws.auth.SigningSecret;
import dev.polyqueue.api.aws.lambda.LambdaError;
import dev.polyqueue.api.aws.lambda.management.LambdaAccessControl;
import dev.polyqueue.api.aws.web.ServiceSignals;
import dev.polyqueue.security.ApiAuthenticator;
import dev.polyqueue.security.keys.Key;
import dev.polyqueue.security.keys.KeyRing;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/**
 * Verifies signatures with the keys shared with SQS, and checks that the key may use the action. The services check
 * access to the queue and the function.
 */
@Component
class LambdaAuthenticator implements ApiAuthenticator<LambdaCall> {

    private final KeyRing<SigningSecret> keys;
    private final SignatureVerifier signatures;
    private final LambdaAccessControl access;

    LambdaAuthenticator(
            @Qualifier(AwsKeys.BEAN) KeyRing<SigningSecret> keys,
            InstantSource wallClock,
            AwsSettings settings,
            LambdaAccessControl access) {
        this.keys = keys;
        this.signatures = new SignatureVerifier(ServiceSignals.LAMBDA, keys, wallClock, settings::urlOf);
        this.access = access;
    }

    @Override
    public Class<LambdaCall> callType() {
        return LambdaCall.class;
    }

    @Override
    public KeyRing<?> keys() {
        return keys;
    }

    @Override
    public @Nullable String claimedKeyId(LambdaCall call) {
        return SignatureVerifier.claimedKeyId(call.request());
    }

    @Override
    public Key<?> authenticate(LambdaCall call) {
        Signer signer = signatures.verify(call.request());
        call.signedBy(signer);
        return signer.key();
    }

    @Override
    public void checkAnonymous(LambdaCall call) {
        call.acceptAnySignature();
    }

    @Override
    public void authorize(LambdaCall call, Key<?> key) {
        AwsCaller caller = call.caller();
        key.use(false, LambdaError.THROTTLED::exception);
        access.checkAction(caller, caller.action());
    }
}
