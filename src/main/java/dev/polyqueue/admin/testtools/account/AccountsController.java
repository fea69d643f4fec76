package dev.polyqueue.admin.testtools.account;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.DatabaseBulkhead;
import dev.polyqueue.admin.testtools.Durations;
import dev.polyqueue.admin.testtools.TestAccounts;
import dev.polyqueue.admin.testtools.TestToolsPaths;
import dev.polyqueue.admin.testtools.account.AccountLifecycle.Declared;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.QueueAdminAdapter.ConsumerGroupActions;
import dev.polyqueue.api.TopicAdminAdapter;
import dev.polyqueue.api.oci.Tenancies;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.testtools.TestAccountService;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.text.TextFile;
import dev.polyqueue.platform.text.TextFile.NotUnicodeException;
import dev.polyqueue.provisioning.TemplateConverter.Converted;
import dev.polyqueue.provisioning.TemplateResource;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import dev.polyqueue.provisioning.Upload;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Gives tests their own accounts, and resets them between tests. */
@Tag(name = "Accounts")
@RestController
@ConditionalOnTestTools
@RequestMapping(TestToolsPaths.BASE)
class AccountsController {

    /**
     * A placeholder credential. Any secret is accepted, and an access key or tenancy without an account number selects
     * the default accounts.
     */
    private static final String ANY = "polyqueue";

    /** The server ignores a client's region, but the SDKs warn of one that they do not know. */
    private static final String OCI_REGION = "us-ashburn-1";

    private static final int MAX_TOPICS = 10_000;
    private static final Pattern NUMBER = Pattern.compile("[0-9]{12}");

    private final AccountLifecycle lifecycle;
    private final AccountProvisioner provisioner;
    private final TestAccountService store;
    private final QueueService queues;
    private final TopicService topics;
    private final List<TopicAdminAdapter> topicApis;
    private final ApiRegistry apis;
    private final AccountUsageTracker usageTracker;
    private final DatabaseBulkhead database;

    /** Generating a key is slow, so all accounts share one. */
    private final SingletonSupplier<OciSigningKey> ociKey = SingletonSupplier.of(OciSigningKey::generate);

    AccountsController(
            AccountLifecycle lifecycle,
            AccountProvisioner provisioner,
            TestAccountService store,
            QueueService queues,
            TopicService topics,
            List<TopicAdminAdapter> topicApis,
            ApiRegistry apis,
            AccountUsageTracker usageTracker,
            DatabaseBulkhead database) {
        this.lifecycle = lifecycle;
        this.provisioner = provisioner;
        this.store = store;
        this.queues = queues;
        this.topics = topics;
        this.topicApis = topicApis;
        this.apis = apis;
        this.usageTracker = usageTracker;
        this.database = database;
    }

    /**
     * @param queues the text of a queue file, or of a CloudFormation or SAM template, in YAML or JSON
     * @param files more such files, up to 100. The templates among them are one application, and can import each
     *     other's exports. For a {@code cdk.out} directory, send its {@code manifest.json} and its stacks' templates
     * @param parameters values for the templates' parameters and imports
     */
    record QueueDeclaration(
            @Nullable String queues,

            @Size(max = 100, message = "must not have more than {max} items") @Nullable
            List<@NotNull @Valid DeclaredFile> files,

            @Nullable Map<String, @NotNull String> parameters) {}

    /**
     * A queue file, a template, or the CDK's manifest.
     *
     * @param name the file's path on the client, for messages and for telling stacks apart. The server never opens it
     * @param bytes the file's content in Base64. It is UTF-8, or UTF-16 with a byte order mark
     * @param text the file's content as text, instead of {@code bytes}
     */
    record DeclaredFile(
            @NotNull @Size(max = 1_000, message = "must not be longer than {max} characters")
            String name,

            @Nullable String bytes,
            @Nullable String text) {}

    /**
     * An account and the credentials that select it. If keys are configured for an API, the key determines the account
     * instead.
     *
     * @param account 12 digits, or {@code default}
     * @param region the region of its SQS queues if they share one; otherwise the default region for declared queues
     * @param accessKeyId for SQS and MNS
     * @param tenancyId for OCI Queue
     * @param notes after a declaration, what was loaded from the templates, and what was skipped
     * @param warnings after a declaration, the templates' warnings
     */
    record AccountView(
            String account,
            String region,
            String accessKeyId,
            String secretAccessKey,
            String tenancyId,
            List<AccountQueue> queues,
            List<AccountTopic> topics,
            List<String> notes,
            List<String> warnings) {}

    /**
     * A topic in an account.
     *
     * @param api {@code SNS} or {@code MNS}
     * @param logicalIds as for a queue
     */
    record AccountTopic(String api, String name, String arn, List<String> logicalIds) {}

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
            @Nullable List<AccountConsumerGroup> consumerGroups) {}

    /**
     * A consumer group in an OCI queue.
     *
     * @param name the display name
     * @param id the OCID. The primary group has the same OCID as its queue
     */
    record AccountConsumerGroup(String name, String id) {}

    /**
     * What a client needs to write an OCI configuration file.
     *
     * @param profile the entries of the file's {@code DEFAULT} profile, except for {@code key_file}
     * @param privateKey the contents of the key file, in PEM format
     */
    record OciConfig(Map<String, String> profile, String privateKey) {}

    /** @param inFlight the number of messages still in flight when the wait ended. They were removed too */
    record Reset(long inFlight) {}

    /**
     * Creates an account. The account starts with the queues that the server's queue files declare for the default
     * accounts, plus those in the request body. It is deleted after an hour without requests to the test tools or to
     * an API.
     */
    @PostMapping("/accounts")
    @ResponseStatus(HttpStatus.CREATED)
    Callable<AccountView> createAccount(
            @RequestBody(required = false) @Valid @Nullable QueueDeclaration body, HttpServletRequest request) {
        ApiRequest wire = wire(request);
        return () -> view(lifecycle.create(queueFile(body)), wire);
    }

    /**
     * Declares queues in an account. Use this for applications whose credentials you cannot change. Missing queues are
     * created, queues with different settings are updated, and a reset recreates deleted ones. The declaration
     * replaces any earlier one, but deletes nothing.
     *
     * @param account {@code default} for the default accounts of all APIs, or 12 digits
     */
    @PutMapping("/accounts/{account}")
    Callable<AccountView> declareQueues(
            @PathVariable String account,
            @RequestBody(required = false) @Valid @Nullable QueueDeclaration body,
            HttpServletRequest request) {
        TestAccounts accounts = named(account);
        ApiRequest wire = wire(request);
        return () -> view(lifecycle.declare(accounts, queueFile(body)), wire);
    }

    /**
     * Shows an account and its current queues.
     *
     * @param account {@code default} for the default accounts of all APIs, or 12 digits
     */
    @GetMapping("/accounts/{account}")
    Callable<AccountView> getAccount(@PathVariable String account, HttpServletRequest request) {
        TestAccounts accounts = named(account);
        ApiRequest wire = wire(request);
        return () -> view(new Declared(accounts, List.of()), wire);
    }

    /**
     * Returns an OCI configuration that selects an account. The OCI SDKs need a private key to sign requests. The
     * returned key is generated, and grants no access to a server that has keys configured.
     *
     * @param account {@code default} for the default accounts of all APIs, or 12 digits
     */
    @GetMapping("/accounts/{account}/oci-config")
    OciConfig getOciConfig(@PathVariable String account) {
        String tenancy = Tenancies.named(accessKey(named(account)));
        OciSigningKey key = ociKey.obtain();
        return new OciConfig(
                Map.of(
                        "tenancy",
                        tenancy,
                        "user",
                        "ocid1.user.oc1.." + ANY,
                        "region",
                        OCI_REGION,
                        "fingerprint",
                        key.fingerprint()),
                key.pem());
    }

    /**
     * Deletes everything in an account. Deletes all queues, topics, tasks and faults, and returns the clock
     * to real time. Waiting receives fail. Queues that the server created in this account at startup are created again.
     *
     * @param account {@code default} for the default accounts of all APIs, or 12 digits
     */
    @DeleteMapping("/accounts/{account}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Callable<Void> deleteAccount(@PathVariable String account) {
        return () -> {
            lifecycle.delete(named(account));
            return null;
        };
    }

    /**
     * Empties an account for the next test. Ends all faults, and waits until no message is in flight. Consumers
     * receive no new messages during the wait. Then removes all messages, deduplication IDs and pushes, and
     * returns the clock to real time. Queues, consumer groups, topics, subscriptions and waiting receives are kept,
     * and declared resources that were deleted are recreated. From then on, checks see only later events and requests.
     *
     * @param wait how long to wait for in-flight messages, such as {@code 5s} or {@code 200ms}
     */
    @PostMapping("/reset")
    Callable<Reset> resetAccount(TestAccounts accounts, @RequestParam(defaultValue = "3s") String wait) {
        return () -> new Reset(lifecycle.reset(accounts.names(), Durations.wait(wait)));
    }

    private TestAccounts named(String account) {
        if (!account.equals(TestAccounts.DEFAULT) && !NUMBER.matcher(account).matches()) {
            throw new InvalidRequestException(
                    "The account must be 12 digits or " + TestAccounts.DEFAULT + ", not " + account);
        }
        TestAccounts accounts = account.equals(TestAccounts.DEFAULT)
                ? TestAccounts.defaultsOf(apis.all())
                : new TestAccounts(Set.of(account));
        usageTracker.used(accounts.names());
        return accounts;
    }

    private AccountView view(Declared declared, ApiRequest request) {
        return database.call(() -> store.read(() -> read(declared.accounts(), declared.templates(), request)));
    }

    private AccountView read(TestAccounts accounts, List<Converted> templates, ApiRequest request) {
        List<TemplateResource> resources = provisioner.templateResources(accounts.names());
        String key = accessKey(accounts);
        List<Queue> existing = accounts.names().stream()
                .flatMap(account -> queues.outlines(account).stream())
                .sorted(Comparator.comparingLong(Queue::id))
                .toList();
        List<AccountQueue> all = existing.stream()
                .map(queue -> new AccountQueue(
                        queue.key().provider().queueApi().name(),
                        apis.queueName(queue),
                        apis.of(queue).queueUrl(queue, request),
                        apis.of(queue).queueId(queue),
                        logicalIds(
                                resources,
                                Kind.QUEUE,
                                queue.key().provider(),
                                queue.key().name()),
                        consumerGroups(queue)))
                .toList();
        return new AccountView(
                accounts.name(),
                region(existing),
                key,
                ANY,
                Tenancies.named(key),
                all,
                topics.search(accounts.names(), "", MAX_TOPICS).stream()
                        .map(topic -> view(topic, resources))
                        .toList(),
                templates.stream().map(Converted::summary).toList(),
                templates.stream().flatMap(each -> each.warnings().stream()).toList());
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

    private static String accessKey(TestAccounts accounts) {
        return accounts.isDefault() ? ANY : accounts.name();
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

    private String region(List<Queue> existing) {
        List<String> regions = existing.stream()
                .map(Queue::key)
                .filter(key -> key.provider() == Provider.AWS)
                .map(QueueKey::region)
                .distinct()
                .toList();
        return regions.size() == 1 ? regions.getFirst() : apis.of(Provider.AWS).defaultRegion();
    }

    private static Upload queueFile(@Nullable QueueDeclaration body) {
        if (body == null) {
            return Upload.of();
        }
        List<Upload.File> files = new ArrayList<>();
        if (body.queues != null) {
            files.add(new Upload.File(Upload.UNNAMED, body.queues));
        }
        if (body.files != null) {
            body.files.forEach(file -> files.add(new Upload.File(file.name, text(file))));
        }
        Upload upload = new Upload(files, Objects.requireNonNullElse(body.parameters, Map.of()));
        if (upload.files().stream().map(Upload.File::name).distinct().count()
                < upload.files().size()) {
            throw new InvalidRequestException("Different files must have different names");
        }
        return upload;
    }

    private static String text(DeclaredFile file) {
        if (file.bytes == null && file.text != null) {
            return file.text;
        }
        if (file.bytes == null || file.text != null) {
            throw new InvalidRequestException(file.name + " requires either bytes or text");
        }
        try {
            return TextFile.decode(Base64.getDecoder().decode(file.bytes));
        } catch (IllegalArgumentException _) {
            throw new InvalidRequestException("The bytes of " + file.name + " must be in Base64");
        } catch (NotUnicodeException _) {
            throw new InvalidRequestException(file.name + " " + NotUnicodeException.REASON);
        }
    }

    private static ApiRequest wire(HttpServletRequest request) {
        return Objects.requireNonNull(ApiRequest.find(request));
    }
}
