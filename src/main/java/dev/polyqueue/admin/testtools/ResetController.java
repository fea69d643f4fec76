package dev.polyqueue.admin.testtools;

import dev.polyqueue.engine.account.AccountService;
import dev.polyqueue.platform.web.ApiNames;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.context.annotation.Conditional;
import org.springframework.web.bind.annotation.RestController;

/** Makes accounts as good as new. */
@RestController
@Conditional(TestToolsConfiguration.Enabled.class)
@RequestMapping(TestToolsConfiguration.PATH + "/reset")
class ResetController {

    private final AccountService accounts;
    private final ApiNames apis;
    private final List<AccountState> states;
    private final Executor executor;

    /** @param accountExecutor runs what blocks for the database */
    ResetController(AccountService accounts, ApiNames apis, List<AccountState> states, Executor accountExecutor) {
        this.accounts = accounts;
        this.apis = apis;
        this.states = states;
        this.executor = accountExecutor;
    }

    /** @param queues how many were deleted */
    record Deleted(int queues) {}

    /** Deletes everything that the accounts own, and what the test tools keep for them. */
    @PostMapping
    CompletableFuture<Deleted> reset(TestAccounts owners) {
        return CompletableFuture.supplyAsync(
                () -> {
                    int queues =
                            owners.names().stream().mapToInt(accounts::delete).sum();
                    owners.names().forEach(account -> apis.all().forEach(api -> api.forget(account)));
                    states.forEach(state -> state.reset(owners.names()));
                    return new Deleted(queues);
                },
                executor);
    }
}
