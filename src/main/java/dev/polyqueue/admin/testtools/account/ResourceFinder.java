package dev.polyqueue.admin.testtools.account;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.TestAccounts;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.QueueAdminAdapter.ConsumerGroupActions;
import dev.polyqueue.api.TopicAdminAdapter;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.provisioning.TemplateResource;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Lists an account's queues and topics, and finds one by the name that a test has for it. All methods may block. */
@Component
@ConditionalOnTestTools
final class ResourceFinder {

    private static final int MAX_TOPICS = 10_000;

    private final AccountProvisioner provisioner;
    private final QueueService queues;
    private final TopicService topics;
    private final List<TopicAdminAdapter> topicApis;
    private final ApiRegistry apis;

    ResourceFinder(
            AccountProvisioner provisioner,
            QueueService queues,
            TopicService topics,
            List<TopicAdminAdapter> topicApis,
            ApiRegistry apis) {
        this.provisioner = provisioner;
        this.queues = queues;
        this.topics = topics;
        this.topicApis = topicApis;
        this.apis = apis;
    }

    private interface Named {

        String name();

        default List<String> logicalIds() {
            return List.of();
        }
    }

    /**
     * A topic in an account.
     *
     * @param api {@code SNS} or {@code MNS}
     * @param logicalIds as for a queue
     */
    record AccountTopic(String api, String name, String arn, List<String> logicalIds) implements Named {}

    /**
     * A queue in an account.
     *
     * @param api {@code SQS}, {@code OCI} or {@code MNS}
     * @param url only for SQS
     * @param id the OCID, only for OCI Queue
     * @param logicalIds its logical ID in a template, with and without the CDK's hash and the stack's name
     * @param consumerGroups only for an OCI queue that has consumer groups
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record AccountQueue(
            String api,
            String name,
            @Nullable String url,
            @Nullable String id,
            List<String> logicalIds,
            @Nullable List<AccountConsumerGroup> consumerGroups)
            implements Named {}

    /**
     * A consumer group in an OCI queue.
     *
     * @param name the display name
     * @param id the OCID. The primary group has the same OCID as its queue
     */
    record AccountConsumerGroup(String name, String id) implements Named {}

    List<Queue> queues(TestAccounts accounts) {
        return accounts.names().stream()
                .flatMap(account -> queues.outlines(account).stream())
                .sorted(Comparator.comparingLong(Queue::id))
                .toList();
    }

    List<AccountTopic> topics(TestAccounts accounts, List<TemplateResource> resources) {
        return topics.search(accounts.names(), "", MAX_TOPICS).stream()
                .map(topic -> view(topic, resources))
                .toList();
    }

    String queueUrl(TestAccounts accounts, String name, ApiRequest request) {
        return Objects.requireNonNull(
                queue(accounts, Provider.AWS, name, request, AccountQueue::url).url());
    }

    /** @param group null for the queue's own OCID, which is also that of its primary group */
    String ocid(TestAccounts accounts, String name, @Nullable String group, ApiRequest request) {
        AccountQueue queue = queue(accounts, Provider.OCI, name, request, AccountQueue::id);
        List<AccountConsumerGroup> groups = Objects.requireNonNullElse(queue.consumerGroups(), List.of());
        boolean isPrimary = group == null
                || group.equals("primary")
                        && groups.stream().noneMatch(each -> each.name().equals(group));
        return isPrimary
                ? Objects.requireNonNull(queue.id())
                : named(
                                Objects.requireNonNull(group),
                                groups,
                                "Queue " + name,
                                "consumer group",
                                AccountConsumerGroup::id)
                        .id();
    }

    String topicArn(TestAccounts accounts, String name) {
        List<AccountTopic> all = topics(accounts, provisioner.templateResources(accounts.names()));
        return named(name, all, "Account " + accounts.name(), "topic", AccountTopic::arn)
                .arn();
    }

    /** Reads the templates only if no queue has the name, because most tests call this. */
    private AccountQueue queue(
            TestAccounts accounts,
            Provider provider,
            String name,
            ApiRequest request,
            Function<AccountQueue, @Nullable String> address) {
        List<Queue> all = queues(accounts).stream()
                .filter(queue -> queue.key().provider() == provider)
                .toList();
        List<Queue> withName =
                all.stream().filter(queue -> apis.queueName(queue).equals(name)).toList();
        List<TemplateResource> resources =
                withName.isEmpty() ? provisioner.templateResources(accounts.names()) : List.of();
        List<AccountQueue> candidates = (withName.isEmpty() ? all : withName)
                .stream().map(queue -> view(queue, resources, request)).toList();
        return named(name, candidates, "Account " + accounts.name(), provider.queueApi() + " queue", address);
    }

    /** A name wins over a logical ID, which wins over a logical ID without the CDK's hash. */
    private static <T extends Named> T named(
            String name, List<T> all, String owner, String kind, Function<T, @Nullable String> address) {
        List<T> found = Stream.<Predicate<T>>of(
                        each -> each.name().equals(name),
                        each -> each.logicalIds().indexOf(name) == 0,
                        each -> each.logicalIds().contains(name))
                .map(matches -> all.stream().filter(matches).toList())
                .filter(matching -> !matching.isEmpty())
                .findFirst()
                .orElseThrow(() -> new InvalidRequestException("%s has no %s named %s. Its %ss are %s"
                        .formatted(
                                owner,
                                kind,
                                name,
                                kind,
                                all.stream().map(Named::name).toList())));
        if (found.size() > 1) {
            throw new InvalidRequestException("%s has more than one %s named %s: %s"
                    .formatted(owner, kind, name, found.stream().map(address).toList()));
        }
        return found.getFirst();
    }

    AccountQueue view(Queue queue, List<TemplateResource> resources, ApiRequest request) {
        Provider provider = queue.key().provider();
        return new AccountQueue(
                provider.queueApi().name(),
                apis.queueName(queue),
                apis.of(queue).queueUrl(queue, request),
                apis.of(queue).queueId(queue),
                logicalIds(resources, Kind.QUEUE, provider, queue.key().name()),
                consumerGroups(queue));
    }

    private AccountTopic view(Topic topic, List<TemplateResource> resources) {
        Provider provider = topic.key().provider();
        TopicAdminAdapter api = topicApis.stream()
                .filter(each -> each.api() == provider.topicApi())
                .findFirst()
                .orElseThrow();
        String name = topic.key().name();
        return new AccountTopic(
                api.api().name(), name, api.arn(topic), logicalIds(resources, Kind.TOPIC, provider, name));
    }

    private static List<String> logicalIds(
            List<TemplateResource> resources, Kind kind, Provider provider, String name) {
        return resources.stream()
                .filter(resource -> provider == Provider.AWS
                        && resource.kind() == kind
                        && resource.name().equals(name))
                .flatMap(resource -> resource.aliases().stream())
                .distinct()
                .toList();
    }

    private @Nullable List<AccountConsumerGroup> consumerGroups(Queue queue) {
        if (!(apis.of(queue) instanceof ConsumerGroupActions api)) {
            return null;
        }
        List<AccountConsumerGroup> groups = api.sortedGroups(queue).stream()
                .filter(group -> api.isListed(queue, group))
                .map(group -> new AccountConsumerGroup(api.groupName(queue, group), api.groupId(queue, group)))
                .toList();
        return groups.isEmpty() ? null : groups;
    }
}
