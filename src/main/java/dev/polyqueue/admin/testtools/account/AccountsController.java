package dev.polyqueue.admin.testtools.account;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.DatabaseBulkhead;
import dev.polyqueue.admin.testtools.Durations;
import dev.polyqueue.admin.testtools.TestAccounts;
import dev.polyqueue.admin.testtools.TestToolsPaths;
import dev.polyqueue.admin.testtools.account.AccountLifecycle.Declared;
import dev.polyqueue.admin.testtools.account.ResourceFinder.AccountQueue;
import dev.polyqueue.admin.testtools.account.ResourceFinder.AccountTopic;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.oci.Tenancies;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.testtools.TestAccountService;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.text.TextFile;
import dev.polyqueue.platform.text.TextFile.NotUnicodeException;
import dev.polyqueue.provisioning.TemplateConverter.Converted;
import dev.polyqueue.provisioning.TemplateResource;
import dev.polyqueue.provisioning.Upload;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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

    private static final Pattern NUMBER = Pattern.compile("[0-9]{12}");

    private final AccountLifecycle lifecycle;
    private final AccountProvisioner provisioner;
    private final TestAccountService store;
    private final ResourceFinder finder;
    private final ApiRegistry apis;
    private final AccountUsageTracker usageTracker;
    private final DatabaseBulkhead database;

    /** Generating a key is slow, so all accounts share one. */
    private final SingletonSupplier<OciSigningKey> ociKey = SingletonSupplier.of(OciSigningKey::generate);

    AccountsController(
            AccountLifecycle lifecycle,
            AccountProvisioner provisioner,
            TestAccountService store,
            ResourceFinder finder,
            ApiRegistry apis,
            AccountUsageTracker usageTracker,
            DatabaseBulkhead database) {
        this.lifecycle = lifecycle;
        this.provisioner = provisioner;
        this.store = store;
        this.finder = finder;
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
     * What a client needs to write an OCI configuration file.
     *
     * @param profile the entries of the file's {@code DEFAULT} profile, except for {@code key_file}
     * @param privateKey the contents of the key file, in PEM format
     */
    record OciConfig(Map<String, String> profile, String privateKey) {}

    /** @param address a URL, an OCID or an ARN */
    record Address(String address) {}

    /** @param inFlight the number of messages still in flight when the wait ended. They were removed too */
    record Reset(long inFlight) {}

    /**
     * Creates an account. The account starts with the queues that the server's queue files declare for the default
     * accounts, plus those in the request body. It is deleted after an hour without requests to the test tools or to
     * an API.
     *
     * @param brief leaves the lists of queues and topics empty, which is quicker. {@code getAddress} looks one up
     */
    @PostMapping("/accounts")
    @ResponseStatus(HttpStatus.CREATED)
    Callable<AccountView> createAccount(
            @RequestBody(required = false) @Valid @Nullable QueueDeclaration body,
            @RequestParam(defaultValue = "false") boolean brief,
            HttpServletRequest request) {
        ApiRequest wire = wire(request);
        return () -> {
            Declared created = lifecycle.create(queueFile(body));
            return brief
                    ? view(created, database.call(() -> finder.queues(created.accounts())), List.of(), List.of())
                    : view(created, wire);
        };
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
     * Gets the address of one queue, consumer group or topic. A name takes precedence over a logical ID. The request
     * is refused unless exactly one resource matches.
     *
     * @param sqsQueue the name or logical ID of an SQS queue, to get its URL
     * @param ociQueue the display name of an OCI queue, to get its OCID
     * @param consumerGroup with {@code ociQueue}, a group's display name or {@code primary}, to get the group's OCID
     * @param topic the name or logical ID of an SNS or MNS topic, to get its ARN
     */
    @GetMapping("/address")
    Callable<Address> getAddress(
            TestAccounts accounts,
            @RequestParam(required = false) @Nullable String sqsQueue,
            @RequestParam(required = false) @Nullable String ociQueue,
            @RequestParam(required = false) @Nullable String consumerGroup,
            @RequestParam(required = false) @Nullable String topic,
            HttpServletRequest request) {
        if (Stream.of(sqsQueue, ociQueue, topic).filter(Objects::nonNull).count() != 1
                || consumerGroup != null && ociQueue == null) {
            throw new InvalidRequestException(
                    "Specify exactly one of sqsQueue, ociQueue and topic, and consumerGroup only with ociQueue");
        }
        ApiRequest wire = wire(request);
        return () -> new Address(database.call(() -> sqsQueue != null
                ? finder.queueUrl(accounts, sqsQueue, wire)
                : ociQueue != null
                        ? finder.ocid(accounts, ociQueue, consumerGroup, wire)
                        : finder.topicArn(accounts, Objects.requireNonNull(topic))));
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
        TestAccounts accounts = declared.accounts();
        return database.call(() -> store.read(() -> {
            List<TemplateResource> resources = provisioner.templateResources(accounts.names());
            List<Queue> existing = finder.queues(accounts);
            List<AccountQueue> queues = existing.stream()
                    .map(queue -> finder.view(queue, resources, request))
                    .toList();
            return view(declared, existing, queues, finder.topics(accounts, resources));
        }));
    }

    private AccountView view(
            Declared declared, List<Queue> existing, List<AccountQueue> queues, List<AccountTopic> topics) {
        String key = accessKey(declared.accounts());
        return new AccountView(
                declared.accounts().name(),
                region(existing),
                key,
                ANY,
                Tenancies.named(key),
                queues,
                topics,
                declared.templates().stream().map(Converted::summary).toList(),
                declared.templates().stream()
                        .flatMap(each -> each.warnings().stream())
                        .toList());
    }

    private static String accessKey(TestAccounts accounts) {
        return accounts.isDefault() ? ANY : accounts.name();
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
