package dev.polyqueue.admin.console.server;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.api.ActionCatalog;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.platform.settings.ConsoleSettings;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import dev.polyqueue.security.ConsoleUser;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Describes the console's permissions, and the APIs and accounts of this server. */
@Tag(name = "Server")
@RestController
@ConditionalOnConsole
@RequestMapping("/_polyqueue")
class AboutController {

    private static final int MAX_ACCOUNTS = 1_000;

    private final ConsoleSettings console;
    private final PolyqueueSettings settings;
    private final ApiRegistry apis;
    private final QueueCatalog catalog;

    AboutController(ConsoleSettings console, PolyqueueSettings settings, ApiRegistry apis, QueueCatalog catalog) {
        this.console = console;
        this.settings = settings;
        this.apis = apis;
        this.catalog = catalog;
    }

    /**
     * The features that are available to the caller.
     *
     * @param readOnly whether requests that change something are rejected
     * @param testTools whether the test tools are on
     * @param user the logged-in user; absent if the server does not require a login
     */
    record About(
            boolean readOnly,
            boolean testTools,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            UserView user) {}

    /**
     * A logged-in user.
     *
     * @param role {@code viewer} or {@code operator}
     */
    record UserView(String name, String role) {}

    /** Shows which features are available to the caller. */
    @GetMapping("/console")
    About aboutConsole(HttpServletRequest request) {
        ConsoleUser user = ConsoleUser.of(request);
        String name = user.name();
        return new About(
                console.isReadOnly() || user.isViewer(),
                settings.hasTestTools(),
                name == null ? null : new UserView(name, user.role().toString()));
    }

    /**
     * An API.
     *
     * @param account the default account
     * @param region the default region
     * @param actions the API's actions. Those of SQS include SNS and Lambda
     * @param errors the error codes of those actions
     */
    record Api(String api, String account, String region, SortedSet<String> actions, SortedSet<String> errors) {

        static Api of(QueueAdminAdapter api, List<ActionCatalog> catalogs) {
            SortedSet<String> actions = new TreeSet<>();
            SortedSet<String> errors = new TreeSet<>();
            for (ActionCatalog catalog : catalogs) {
                if (catalog.api().provider() == api.provider()) {
                    actions.addAll(catalog.actions());
                    errors.addAll(catalog.errors());
                }
            }
            return new Api(api.api().name(), api.defaultAccount(), api.defaultRegion(), actions, errors);
        }
    }

    record Apis(List<Api> apis) {}

    /** Lists the APIs with the names of their actions and errors. */
    @GetMapping("/apis")
    Apis listApis() {
        return new Apis(apis.all().stream()
                .sorted(Comparator.comparing(QueueAdminAdapter::api))
                .map(api -> Api.of(api, apis.catalogs()))
                .toList());
    }

    /** @param queues the number of queues in the account, across all APIs and regions */
    record AccountSummary(String account, long queues) {}

    record Accounts(List<AccountSummary> accounts) {}

    /** Lists the accounts that have queues. */
    @GetMapping("/accounts")
    Accounts listAccounts() {
        Map<String, Long> queues = catalog.paced().stream()
                .collect(Collectors.groupingBy(entry -> entry.queue().account(), TreeMap::new, Collectors.counting()));
        return new Accounts(queues.entrySet().stream()
                .limit(MAX_ACCOUNTS)
                .map(owner -> new AccountSummary(owner.getKey(), owner.getValue()))
                .toList());
    }
}
