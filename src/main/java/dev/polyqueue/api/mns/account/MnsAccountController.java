package dev.polyqueue.api.mns.account;

import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;

/**
 * The operations on the caller's account (contract section 5).
 *
 * @see <a href="https://www.alibabacloud.com/help/en/mns/developer-reference/request-protocol-description">
 *     MNS Developer Reference</a>
 */
@ApiController(Api.MNS)
@Tag(name = "Account", description = "The caller's account settings, which have no effect")
class MnsAccountController {

    private final MnsAccountService accounts;

    MnsAccountController(MnsAccountService accounts) {
        this.accounts = accounts;
    }

    /** Set the account's logging options. The options are stored and returned, but nothing is logged. */
    @PutMapping(path = "/", params = "accountmeta=true")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void setAccountAttributes(MnsCaller caller, @Valid @RequestBody AccountAttributes attributes) {
        accounts.setAttributes(caller.account(), attributes);
    }

    /** Get the account's logging options. */
    @GetMapping(path = "/", params = "accountmeta=true")
    AccountAttributes getAccountAttributes(MnsCaller caller) {
        return accounts.getAttributes(caller.account());
    }

    /** Get the account ID. Used by old Java clients. */
    @GetMapping(
            path = "/",
            params = {"account", "accountmeta!=true"})
    GetAccountResponse getAccount(MnsCaller caller) {
        return new GetAccountResponse(caller.account().id());
    }

    /** Activate the service. Has no effect: the service is always active. Returns a completed order. */
    @PostMapping("/commonbuy/openservice")
    OpenServiceResponse openService(MnsCaller caller) {
        return accounts.openService(caller.account());
    }
}
