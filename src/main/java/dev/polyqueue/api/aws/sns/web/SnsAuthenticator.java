package dev.polyqueue.api.aws.sns.web;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.AwsKeys;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.action.SnsActions;
import dev.polyqueue.api.aws.auth.SignatureVerifier;
import dev.polyqueue.api.aws.auth.Signer;
import dev.polyqueue.api.aws.auth.SigningSecret;
import dev.polyqueue.api.aws.sns.SnsAccessControl;
import dev.polyqueue.api.aws.sns.SnsError;
import dev.polyqueue.api.aws.sns.SnsTopicFinder;
import dev.polyqueue.api.aws.web.ServiceSignals;
import dev.polyqueue.security.ApiAuthenticator;
import dev.polyqueue.security.keys.Key;
import dev.polyqueue.security.keys.KeyRing;
import java.time.InstantSource;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/**
 * Verifies signatures with the keys shared with SQS, and checks that the key may use the action. {@link SnsTopicFinder}
 * checks access to the topic.
 */
@Component
class SnsAuthenticator implements ApiAuthenticator<SnsCall> {

    private final KeyRing<SigningSecret> keys;
    private final SignatureVerifier snsSignatures;
    private final SignatureVerifier stsSignatures;
    private final SnsAccessControl access;

    SnsAuthenticator(
            @Qualifier(AwsKeys.BEAN) KeyRing<SigningSecret> keys,
            InstantSource wallClock,
            AwsSettings settings,
            SnsAccessControl access) {
        this.keys = keys;
        this.snsSignatures = new SignatureVerifier(ServiceSignals.SNS, keys, wallClock, settings::urlOf);
        this.stsSignatures = new SignatureVerifier(ServiceSignals.STS, keys, wallClock, settings::urlOf);
        this.access = access;
    }

    @Override
    public Class<SnsCall> callType() {
        return SnsCall.class;
    }

    @Override
    public KeyRing<?> keys() {
        return keys;
    }

    @Override
    public @Nullable String claimedKeyId(SnsCall call) {
        return SignatureVerifier.claimedKeyId(call.request());
    }

    @Override
    public Key<?> authenticate(SnsCall call) {
        Signer signer =
                (call.service().equals(ServiceSignals.STS) ? stsSignatures : snsSignatures).verify(call.request());
        call.signedBy(signer);
        return signer.key();
    }

    @Override
    public void checkAnonymous(SnsCall call) {
        call.acceptAnySignature();
    }

    @Override
    public void authorize(SnsCall call, Key<?> key) {
        AwsCaller caller = call.caller();
        key.use(caller.action().startsWith("Publish"), SnsError.RATE_EXCEEDED::exception);
        if (!caller.action().equals(SnsActions.GET_CALLER_IDENTITY)) {
            access.checkAction(caller, Objects.toString(call.topic(), "*"));
        }
    }
}
