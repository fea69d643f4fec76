package dev.polyqueue.api.aws.sns.sts;

import dev.polyqueue.api.aws.AwsAction;
import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.action.SnsActions;
import dev.polyqueue.api.aws.auth.Signer;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;

/**
 * Tells callers who they are. Its requests are signed for {@code sts}.
 *
 * @see <a href="https://docs.aws.amazon.com/STS/latest/APIReference/API_GetCallerIdentity.html">STS API Reference</a>
 */
@ApiController(Api.SNS)
class StsController {

    record GetCallerIdentityResult(String arn, String userId, String account) {}

    /** Returns the account that is in the ARNs of the caller's topics and queues: contract section 9. */
    @AwsAction(SnsActions.GET_CALLER_IDENTITY)
    GetCallerIdentityResult getCallerIdentity(AwsCaller caller) {
        Signer signer = caller.signer();
        return new GetCallerIdentityResult(
                caller.arn(), signer == null ? caller.account() : signer.key().id(), caller.account());
    }
}
