package dev.polyqueue.admin.testtools;

import dev.polyqueue.api.ApiNames;
import dev.polyqueue.engine.account.AccountService;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Makes accounts as good as new. */
@Tag(name = "Accounts")
@RestController
@ConditionalOnTestTools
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

    /**
     * Deletes everything of an account. Deletes all queues with their messages, all topics, tasks, events, faults and
     * snapshots, and returns the clock to real time. Clients stay connected. Receives that wait for messages of a
     * deleted queue fail like any other request to it.
     */
    @PostMapping
    CompletableFuture<Deleted> resetAccount(TestAccounts owners) {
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
