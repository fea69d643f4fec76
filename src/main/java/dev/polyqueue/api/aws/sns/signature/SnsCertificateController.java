package dev.polyqueue.api.aws.sns.signature;

import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import dev.polyqueue.platform.push.SigningCertificate;
import dev.polyqueue.platform.push.SigningKeyService;
import org.springframework.web.bind.annotation.GetMapping;

/**
 * Serves the signing certificate. The route is public, because message receivers have no access key.
 *
 * @see <a href="https://docs.aws.amazon.com/sns/latest/dg/sns-verify-signature-of-message.html">
 *     Verifying SNS signatures</a>
 */
@ApiController(Api.SNS)
class SnsCertificateController {

    private final SigningKeyService keys;

    SnsCertificateController(SigningKeyService keys) {
        this.keys = keys;
    }

    /**
     * Returns the X.509 certificate as PEM: contract section 5.4. The ID in the path is not checked. It only keeps
     * receivers that cache certificates by URL from using that of another database.
     */
    @GetMapping("/SimpleNotificationService-{id}.pem")
    SigningCertificate getSigningCertificate() {
        return keys.key().certificate();
    }
}
