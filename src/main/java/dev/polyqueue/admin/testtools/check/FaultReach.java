package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.admin.testtools.fault.Fault;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Refuses a fault that no request to its accounts could match. Its queue or topic need not exist yet, and one
 * provider's name does not stop another from creating the same.
 */
final class FaultReach {

    private FaultReach() {}

    /** @param owners the providers that have the fault's queue or topic now */
    static void check(Fault fault, Set<String> accounts, List<Provider> owners, ApiRegistry apis) {
        List<Provider> serving = apis.all().stream()
                .filter(api -> accounts.stream().anyMatch(api::isAccount))
                .map(QueueAdminAdapter::provider)
                .toList();
        if (fault.apis().stream().map(Api::provider).noneMatch(serving::contains)) {
            throw new InvalidRequestException("This fault could never hit a request, because it applies only to "
                    + names(fault.apis().stream()) + ", and " + FailureTexts.accounts(accounts) + " belongs to "
                    + names(serving.stream().map(Provider::queueApi)) + ". Specify another action or error");
        }

        SourceFilter target = FaultChecker.target(fault.request());
        String name = Objects.toString(target.name(), "");
        String kind = target.isAboutTopics() ? "topic" : "queue";
        if (owners.isEmpty() && !name.equals(name.strip())) {
            throw new InvalidRequestException(
                    "There is no " + kind + " named \"" + name + "\". Remove the spaces around the name");
        }
    }

    private static String names(Stream<Api> apis) {
        return FailureTexts.list(apis.sorted().map(Api::name).toList());
    }
}
