package dev.polyqueue.admin.testtools.history;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.admin.testtools.history.EventSource.InTopic;
import dev.polyqueue.admin.testtools.history.EventSource.ToPhone;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.QueueAdminAdapter.ConsumerGroupActions;
import dev.polyqueue.api.aws.lambda.FunctionArn;
import dev.polyqueue.api.aws.sns.PhoneNumbers;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.engine.topic.Publication;
import dev.polyqueue.engine.topic.PushSender;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.platform.http.AccessControl;
import dev.polyqueue.platform.push.HttpAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.Strings;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** The names that tests use for queues, consumer groups, topics and subscriptions. */
@Component
@ConditionalOnTestTools
public final class SourceNameResolver {

    /** The suffix in the name and OCID of a dead-letter queue that is part of its source queue. */
    private static final String DEAD_LETTERS = "-dlq";

    /** The most subscriptions for which a {@code skipped} event gives a reason. */
    private static final int MAX_REASONS = 10;

    private final ApiRegistry apis;
    private final Map<Provider, PushSender> senders;
    private final AccessControl access;

    SourceNameResolver(ApiRegistry apis, List<PushSender> senders, AccessControl access) {
        this.apis = apis;
        this.access = access;
        this.senders = senders.stream().collect(Collectors.toMap(PushSender::provider, sender -> sender));
    }

    /**
     * The name to show. It differs from {@link #name} only for the dead letters of one of several consumer groups:
     * {@code billing-dlq} instead of {@code orders-dlq}, which stands for those of all groups.
     */
    public String displayName(EventSource source) {
        return source instanceof InQueue in && in.isDeadLetterGroup() ? ownDeadLetterQueue(in) : name(source);
    }

    /** The name of the source's queue, if its {@link #displayName} is derived from a consumer group's instead. */
    @Nullable
    String parentQueue(EventSource source) {
        return source instanceof InQueue in && in.consumerGroups().size() == 1
                ? apis.of(in.queue())
                        .parentQueueName(in.queue(), in.consumerGroups().getFirst())
                : null;
    }

    /** The key of the source's consumer group or dead-letter group; null unless it has one, in an API with groups. */
    @Nullable
    String groupKey(EventSource source) {
        return source instanceof InQueue in
                        && in.consumerGroups().size() == 1
                        && apis.of(in.queue()) instanceof ConsumerGroupActions
                ? in.consumerGroups().getFirst().name()
                : null;
    }

    /** The name of the queue or the topic, or the phone number. */
    public String name(EventSource source) {
        return switch (source) {
            case ToPhone to -> to.phoneNumber();
            case InQueue in -> apis.queueName(in.queue()) + suffix(in);
            case InTopic in -> in.topic().key().name();
        };
    }

    /** A name that is unique within the queue's API and region: in OCI, the last part of its OCID. */
    public String uniqueName(InQueue source) {
        return source.queue().key().name() + suffix(source);
    }

    /** The name of the source's dead-letter queue, which it must have. */
    public String deadLetterQueue(InQueue source) {
        Redrive redrive = source.queue().settings().redrive();
        String other = redrive == null ? null : redrive.deadLetterQueue();
        return other != null ? other : ownDeadLetterQueue(source);
    }

    private String ownDeadLetterQueue(InQueue source) {
        return source.consumerGroups().size() == 1
                ? apis.of(source.queue())
                        .deadLetterQueueName(
                                source.queue(), source.consumerGroups().getFirst())
                : apis.queueName(source.queue()) + DEAD_LETTERS;
    }

    private static String suffix(InQueue source) {
        return source.isDeadLetterGroup() ? DEAD_LETTERS : "";
    }

    /**
     * The qualifiers that may follow a name after an {@code @} to make it unambiguous: the API, the region and, in OCI,
     * the compartment.
     */
    public List<String> qualifiers(EventSource source) {
        String compartment = source instanceof InQueue in && source.provider() == Provider.OCI
                ? apis.of(in.queue()).attributes(in.queue()).get("compartmentId")
                : null;
        return compartment == null
                ? List.of(source.api().name(), source.region())
                : List.of(source.api().name(), source.region(), compartment);
    }

    /** Whether the text is the source's name, its name with a qualifier, or its OCID, ARN or URL. */
    public boolean isNamed(EventSource source, String text) {
        String name = name(source);
        if (text.equals(name)) {
            return true;
        }
        if (text.startsWith(name + "@")) {
            return qualifiers(source).stream().anyMatch(text.substring(name.length() + 1)::equalsIgnoreCase);
        }
        return switch (source.api()) {
            case OCI -> source instanceof InQueue in && isOcidOf(uniqueName(in), text);
            case MNS -> isMnsAddressOf(source, (source instanceof InQueue ? "queues/" : "topics/") + name, text);
            default -> isAwsAddressOf(source, name, text);
        };
    }

    private static boolean isAwsAddressOf(EventSource source, String name, String text) {
        if (text.startsWith("arn:")) {
            String service = source.api().name().toLowerCase(Locale.ROOT);
            return text.endsWith(String.join(":", "", service, source.region(), source.account(), name));
        }
        return text.contains("://") && text.endsWith("/" + source.account() + "/" + name);
    }

    private static boolean isMnsAddressOf(EventSource source, String path, String text) {
        if (text.startsWith("acs:")) {
            String owner = String.join(":", "acs:mns", source.region(), source.account(), "");
            return text.equals(owner + path) || text.equals(owner + "/" + path);
        }
        return text.contains("://") && text.endsWith("/" + path);
    }

    /**
     * The names that the console's diagram gives the source's consumer groups, such as {@code billing} and, for its
     * dead letters, {@code billing-dlq}.
     */
    public List<String> groupNames(EventSource source) {
        return source instanceof InQueue in && in.isDeadLetterGroup()
                ? List.of(ownDeadLetterQueue(in))
                : consumerGroups(source);
    }

    /** Whether the text is one of the source's {@link #groupNames}, or the same with an OCID for the display name. */
    public boolean hasGroupName(EventSource source, String text) {
        if (!(source instanceof InQueue in) || source.provider() != Provider.OCI) {
            return false;
        }
        // Every queue has a primary group, so without a queue's name that alias identifies nothing
        String group = Strings.CS.removeEnd(text, suffix(in));
        return groupNames(in).contains(text)
                || text.endsWith(suffix(in)) && !group.equals(ConsumerGroup.PRIMARY) && hasConsumerGroup(in, group);
    }

    private static boolean isOcidOf(String lastPart, String text) {
        return text.equals(lastPart) || text.endsWith("." + lastPart);
    }

    /**
     * The display names of the source's consumer groups; empty in APIs without them. A dead-letter group has the name
     * of its consumer group.
     */
    public List<String> consumerGroups(EventSource source) {
        return source instanceof InQueue in && apis.of(in.queue()) instanceof ConsumerGroupActions api
                ? owners(in).map(owner -> api.groupName(in.queue(), owner)).toList()
                : List.of();
    }

    /**
     * Whether the text names one of the source's {@link #consumerGroups}: by display name, by OCID or as
     * {@code primary}.
     */
    public boolean hasConsumerGroup(EventSource source, String text) {
        return consumerGroups(source).contains(text)
                || source instanceof InQueue in
                        && owners(in)
                                .anyMatch(owner -> isOcidOf(owner.name(), text)
                                        || owner.primary()
                                                && text.endsWith(
                                                        "." + in.queue().key().name()));
    }

    private static Stream<ConsumerGroup> owners(InQueue source) {
        return source.consumerGroups().stream().map(source.queue()::ownerOf);
    }

    /** The readable names of the source's subscriptions. */
    public List<String> subscriptions(InTopic source) {
        return source.subscriptions().stream()
                .map(subscription -> name(source, subscription))
                .toList();
    }

    /**
     * A subscription's readable name. SNS generates random names, so there the queue's name or the endpoint is used
     * instead.
     */
    String name(InTopic source, Subscription subscription) {
        if (source.api() != Api.SNS) {
            return subscription.name();
        }
        String queue = subscription.endpoint().queue();
        return queue != null ? queue : endpoint(subscription);
    }

    /** Tests tell endpoints apart by their paths, but a secured server's viewers must not see those. */
    String endpoint(Subscription subscription) {
        String address = subscription.endpoint().address();
        return access.isSecured() ? HttpAddress.withoutSecrets(address) : HttpAddress.withoutPassword(address);
    }

    /** Whether the text is the subscription's name, endpoint or ARN, or the name of its queue or function. */
    public boolean isNamed(InTopic source, Subscription subscription, String text) {
        return text.equals(subscription.name())
                || PhoneNumbers.normalize(text)
                        .equals(PhoneNumbers.normalize(subscription.endpoint().address()))
                || text.equals(endpoint(subscription))
                || text.startsWith("arn:") && text.endsWith(":" + subscription.name())
                || text.equals(targetName(subscription))
                        && source.topic().subscriptions().stream()
                                .noneMatch(other -> other.name().equals(text));
    }

    private static @Nullable String targetName(Subscription subscription) {
        return FunctionArn.parse(subscription.endpoint().address())
                .map(FunctionArn::name)
                .orElse(subscription.endpoint().queue());
    }

    /**
     * Why consumer groups, subscriptions or a function did not get or process the event's message; null if they did, or
     * if unknown.
     */
    public @Nullable String reason(MessageEvent event) {
        return joined(event, reasons(event));
    }

    static @Nullable String joined(MessageEvent event, List<String> reasons) {
        return reasons.isEmpty()
                ? null
                : (event.type() == EventType.SENT ? "skipped by " : "") + String.join("; ", reasons);
    }

    /** The parts of the {@link #reason}: one for each consumer group or subscription that skipped the message. */
    List<String> reasons(MessageEvent event) {
        List<String> detail = Stream.ofNullable(event.detail()).toList();
        if (!(event.source() instanceof InTopic in)) {
            return switch (event.type()) {
                case SENT ->
                    skip(event, ConsumerGroup::enabled)
                            .map(skip -> whySkipped(skip, true))
                            .orElse(List.of());
                case DROPPED ->
                    skip(event, _ -> true).map(skip -> whySkipped(skip, true)).orElse(detail);
                case SKIPPED -> whySkipped(event, false);
                case RECEIVED -> List.of();
                default -> detail;
            };
        }
        if (!event.isNotSelected()) {
            return detail;
        }
        byte[] body = event.message().body();
        if (body == null) {
            return List.of();
        }
        Publication.Draft draft = new Publication.Draft(body, event.message().attributes(), event.detail(), "");
        List<Subscription> skipped = in.subscriptions();
        if (skipped.size() == 1) {
            return List.of(whySkipped(in, skipped.getFirst(), draft));
        }
        int others = skipped.size() - MAX_REASONS;
        return Stream.concat(
                        skipped.stream()
                                .limit(MAX_REASONS)
                                .map(each -> name(in, each) + ": " + whySkipped(in, each, draft)),
                        others > 0 ? Stream.of("and " + FailureTexts.count(others, "other")) : Stream.empty())
                .toList();
    }

    private String whySkipped(InTopic source, Subscription subscription, Publication.Draft draft) {
        return Objects.requireNonNull(senders.get(source.provider()))
                .whySkipped(source.topic(), subscription, draft)
                .orElse("it does not match the message");
    }

    /**
     * Derives a {@code skipped} event from a {@code sent} or {@code dropped} one, for those of the wanted consumer
     * groups that did not select the message. The history holds no such event, which would slow down every send.
     */
    public Optional<MessageEvent> skip(MessageEvent event, Predicate<ConsumerGroup> wanted) {
        if (!(event.source() instanceof InQueue in && apis.of(in.queue()) instanceof ConsumerGroupActions api)
                || in.isDeadLetterGroup()
                || event.message().body() == null) {
            return Optional.empty();
        }
        List<ConsumerGroup> skipped = api.sortedGroups(in.queue()).stream()
                .filter(group -> !in.consumerGroups().contains(group) && wanted.test(group))
                .filter(group ->
                        api.whySkipped(group, event.message().attributes()).isPresent())
                .sorted(Comparator.comparing(group -> !group.enabled())) // a filter is the likelier mistake
                .toList();
        InQueue source = new InQueue(in.queue(), skipped);
        return skipped.isEmpty()
                ? Optional.empty()
                : Optional.of(new MessageEvent(
                        event.number(), EventType.SKIPPED, event.time(), source, event.message(), 0, 0, null));
    }

    /** @param alwaysNamed whether to name even a single group, which is otherwise left to the {@link #label} */
    private List<String> whySkipped(MessageEvent skip, boolean alwaysNamed) {
        InQueue in = (InQueue) skip.source();
        ConsumerGroupActions api = (ConsumerGroupActions) apis.of(in.queue());
        boolean isNamed = alwaysNamed || in.consumerGroups().size() > 1;
        return in.consumerGroups().stream()
                .map(group -> (isNamed ? api.groupName(in.queue(), group) + ": " : "")
                        + api.whySkipped(group, skip.message().attributes()).orElseThrow())
                .toList();
    }

    /**
     * A label for failure messages, such as "orders", "orders (consumer group billing)", "billing-dlq" or "topic news
     * (subscription mail)".
     */
    public String label(EventSource source) {
        return switch (source) {
            case ToPhone to -> "SMS to " + to.phoneNumber();
            case InTopic in ->
                "topic " + name(in)
                        + (in.subscriptions().size() == 1 ? inBrackets("subscription", subscriptions(in)) : "");
            case InQueue in -> {
                boolean namesGroup = in.queue().consumerGroups().size() > 1 && !in.isDeadLetterGroup();
                yield displayName(in) + (namesGroup ? inBrackets("consumer group", consumerGroups(in)) : "");
            }
        };
    }

    private static String inBrackets(String kind, List<String> names) {
        return names.size() == 1 ? " (" + kind + " " + names.getFirst() + ")" : "";
    }

    /** The event's message ID as its API shows it; null if unknown. */
    @Nullable
    public String messageId(MessageEvent event) {
        long id = event.message().id();
        return id == 0 ? null : apis.of(event.source().provider()).messageId(id);
    }
}
