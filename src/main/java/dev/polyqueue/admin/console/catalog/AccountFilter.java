package dev.polyqueue.admin.console.catalog;

import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.QueueAdminAdapter;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The accounts that a list is restricted to.
 *
 * @param names null for all
 */
public record AccountFilter(@Nullable Set<String> names) {

    /** @param account an account, {@code default} for the default accounts of all APIs, or null for all accounts */
    public static AccountFilter of(@Nullable String account, ApiRegistry apis) {
        if (account == null || account.isEmpty()) {
            return new AccountFilter(null);
        }
        return new AccountFilter(
                account.equals("default")
                        ? apis.all().stream()
                                .map(QueueAdminAdapter::defaultAccount)
                                .collect(Collectors.toSet())
                        : Set.of(account));
    }

    public boolean includes(String account) {
        return names == null || names.contains(account);
    }
}
