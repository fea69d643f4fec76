package dev.polyqueue.api.aws.sqs.web;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.AwsKeys;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.auth.SignatureVerifier;
import dev.polyqueue.api.aws.auth.Signer;
import dev.polyqueue.api.aws.auth.SigningSecret;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.api.aws.sqs.queue.QueueArn;
import dev.polyqueue.api.aws.sqs.queue.SqsAccessControl;
import dev.polyqueue.api.aws.sqs.queue.SqsQueueFinder;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.security.ApiAuthenticator;
import dev.polyqueue.security.keys.Key;
import dev.polyqueue.security.keys.KeyRing;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/**
 * Verifies Signature Version 4, and checks that the key may use the action. {@link SqsQueueFinder} checks access to the
 * queue.
 */
@Component
class SqsAuthenticator implements ApiAuthenticator<SqsCall> {

    private final KeyRing<SigningSecret> keys;
    private final SignatureVerifier signatures;
    private final SqsAccessControl access;
    private final SqsQueueFinder queues;

    SqsAuthenticator(
            @Qualifier(AwsKeys.BEAN) KeyRing<SigningSecret> keys,
            InstantSource wallClock,
            AwsSettings settings,
            SqsAccessControl access,
            SqsQueueFinder queues) {
        this.keys = keys;
        this.signatures = new SignatureVerifier("sqs", keys, wallClock, settings::urlOf);
        this.access = access;
        this.queues = queues;
    }

    @Override
    public Class<SqsCall> callType() {
        return SqsCall.class;
    }

    @Override
    public KeyRing<?> keys() {
        return keys;
    }

    @Override
    public @Nullable String claimedKeyId(SqsCall call) {
        return SignatureVerifier.claimedKeyId(call.request());
    }

    @Override
    public Key<?> authenticate(SqsCall call) {
        if (SignatureVerifier.hasOldSignature(call.request())) {
            throw SqsError.OLD_SIGNATURE.exception();
        }
        Signer signer = signatures.verify(call.request());
        call.signedBy(signer);
        return signer.key();
    }

    @Override
    public void checkAnonymous(SqsCall call) {
        call.acceptAnySignature();
    }

    @Override
    public void authorize(SqsCall call, Key<?> key) {
        AwsCaller caller = call.caller();
        key.use(caller.action().startsWith("SendMessage"), SqsError.RATE_EXCEEDED::exception);
        access.checkAction(caller, () -> resourceOf(call, caller));
    }

    /** The ARN for an access error, whether or not the queue exists; {@code *} if the request names none. */
    private String resourceOf(SqsCall call, AwsCaller caller) {
        try {
            NamedQueue named = call.namedQueue();
            if (named.sourceArn() != null) {
                return named.sourceArn();
            }
            QueueKey queue = named.queueName() != null
                    ? new QueueKey(Provider.AWS, caller.account(), caller.region(), named.queueName())
                    : queues.keyOf(named, caller);
            return QueueArn.of(queue).toString();
        } catch (AwsException _) {
            return "*";
        }
    }
}
