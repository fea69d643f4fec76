package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.admin.testtools.fault.Fault;
import dev.polyqueue.admin.testtools.fault.FaultRequest;
import dev.polyqueue.admin.testtools.history.EventSource;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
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

    /** @param named the queues or topics that have the name of the fault's target now */
    static void check(Fault fault, Set<String> accounts, List<EventSource> named, ApiRegistry apis) {
        List<Provider> providers = fault.apis().stream().map(Api::provider).toList();
        List<Provider> serving = apis.all().stream()
                .filter(api -> accounts.stream().anyMatch(api::isAccount))
                .map(QueueAdminAdapter::provider)
                .toList();
        if (serving.stream().noneMatch(providers::contains)) {
            throw ofOtherApi(
                    fault, FailureTexts.accounts(accounts), serving.stream().map(Provider::queueApi), "");
        }

        SourceFilter target = FaultChecker.target(fault.request());
        String name = Objects.toString(target.name(), "");
        String kind = target.isAboutTopics() ? "topic" : "queue";
        if (named.isEmpty() && !name.equals(name.strip())) {
            throw new InvalidRequestException(
                    "There is no " + kind + " named \"" + name + "\". Remove the spaces around the name");
        }
        // One provider's name does not stop another from creating the same
        if (named.isEmpty() || Objects.toString(fault.request().action(), "").matches("Create(Queue|Topic)")) {
            return;
        }
        List<EventSource> reached = named.stream()
                .filter(source -> providers.contains(source.provider()))
                .toList();
        if (reached.isEmpty()) {
            throw ofOtherApi(
                    fault,
                    "the " + kind + " " + name,
                    named.stream().map(EventSource::api),
                    ", or first create the " + kind + " that you mean");
        }
        if (fault.effect().isForMessages() && reached.stream().allMatch(FaultReach::isFifo)) {
            throw FaultRequest.onFifoQueue(name);
        }
    }

    private static boolean isFifo(EventSource source) {
        return source instanceof InQueue in && in.queue().isFifo();
    }

    /** @param owners the APIs that the subject belongs to */
    private static InvalidRequestException ofOtherApi(Fault fault, String subject, Stream<Api> owners, String advice) {
        return new InvalidRequestException("This fault could never hit a request, because it applies only to "
                + names(fault.apis().stream()) + ", and " + subject + " belongs to " + names(owners)
                + ". Specify another action or error" + advice);
    }

    private static String names(Stream<Api> apis) {
        return FailureTexts.list(apis.distinct().sorted().map(Api::name).toList());
    }
}
