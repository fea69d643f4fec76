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

/** Refuses a fault that no request to its accounts, queue or topic could match. The target need not exist yet. */
final class FaultReach {

    private FaultReach() {}

    /** @param owners the providers that have the fault's queue or topic now */
    static void check(Fault fault, Set<String> accounts, List<Provider> owners, ApiRegistry apis) {
        List<Provider> serving = apis.all().stream()
                .filter(api -> accounts.stream().anyMatch(api::isAccount))
                .map(QueueAdminAdapter::provider)
                .toList();
        checkProviders(fault, FailureTexts.accounts(accounts), serving.stream().map(Provider::queueApi));

        SourceFilter target = FaultChecker.target(fault.request());
        String name = Objects.toString(target.name(), "");
        String kind = target.isAboutTopics() ? "topic" : "queue";
        if (owners.isEmpty() && !name.equals(name.strip())) {
            throw new InvalidRequestException(
                    "There is no " + kind + " named \"" + name + "\". Remove the spaces around the name");
        }
        // One provider's name does not stop another from creating the same
        boolean creates = Objects.toString(fault.request().action(), "").matches("Create(Queue|Topic)");
        if (!owners.isEmpty() && !creates) {
            checkProviders(
                    fault,
                    "the " + kind + " " + name,
                    owners.stream().map(target.isAboutTopics() ? Provider::topicApi : Provider::queueApi));
        }
    }

    /** @param usual for each provider that the subject belongs to, the API by which users know it */
    private static void checkProviders(Fault fault, String subject, Stream<Api> usual) {
        List<Api> possible = usual.distinct().toList();
        List<Provider> matched = fault.apis().stream().map(Api::provider).toList();
        if (possible.stream().map(Api::provider).noneMatch(matched::contains)) {
            throw new InvalidRequestException("This fault could never hit a request, because it applies only to "
                    + names(fault.apis().stream()) + ", and " + subject + " belongs to " + names(possible.stream())
                    + ". Specify another action or error");
        }
    }

    private static String names(Stream<Api> apis) {
        return FailureTexts.list(apis.sorted().map(Api::name).toList());
    }
}
