package dev.polyqueue.api.mns.push;

import dev.polyqueue.api.dispatch.ApiController;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.push.SigningCertificate;
import dev.polyqueue.platform.push.SigningKeyService;
import io.swagger.v3.oas.annotations.tags.Tag;
import org.springframework.web.bind.annotation.GetMapping;

/** Serves the signing certificate. The route is public, because push receivers have no access key. */
@ApiController(Api.MNS)
@Tag(name = "Subscriptions")
class SigningCertificateController {

    private final SigningKeyService keys;

    SigningCertificateController(SigningKeyService keys) {
        this.keys = keys;
    }

    /**
     * Get the certificate for pushed messages. Messages posted to HTTP endpoints are signed with it, and contain this
     * address in {@code x-mns-signing-cert-url}, in Base64. No key is needed to read it.
     */
    @GetMapping(MnsPushRequests.CERTIFICATE_PATH)
    SigningCertificate getSigningCertificate() {
        return keys.key().certificate();
    }
}
