package dev.polyqueue.api.mns.push;

import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import dev.polyqueue.platform.push.SigningCertificate;
import dev.polyqueue.platform.push.SigningKeyService;
import io.swagger.v3.oas.annotations.tags.Tag;
import org.springframework.web.bind.annotation.GetMapping;

/**
 * Serves the signing certificate. The route is public, because push receivers have no access key.
 *
 * @see <a href="https://www.alibabacloud.com/help/en/mns/developer-reference/request-protocol-description">
 *     MNS Developer Reference</a>
 */
@ApiController(Api.MNS)
@Tag(name = "Subscriptions")
class SigningCertificateController {

    private final SigningKeyService keys;

    SigningCertificateController(SigningKeyService keys) {
        this.keys = keys;
    }

    /**
     * Get the certificate for pushed messages. Use it to verify the signature of a message posted to an HTTP endpoint.
     * The message's {@code x-mns-signing-cert-url} header contains this URL, in Base64. You do not need a key to read
     * the certificate.
     */
    @GetMapping(MnsPushRequests.CERTIFICATE_PATH)
    SigningCertificate getSigningCertificate() {
        return keys.key().certificate();
    }
}
