package dev.polyqueue.admin.testtools.account;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.TestAccounts;
import dev.polyqueue.engine.function.FunctionService;
import dev.polyqueue.engine.testtools.TestAccountService;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.yaml.JsonSize;
import dev.polyqueue.platform.yaml.YamlFile;
import dev.polyqueue.provisioning.AccountMapping;
import dev.polyqueue.provisioning.ApiSection.Declarations;
import dev.polyqueue.provisioning.DeclaredQueues;
import dev.polyqueue.provisioning.DeclaredQueues.Contents;
import dev.polyqueue.provisioning.TemplateConverter.Converted;
import dev.polyqueue.provisioning.TemplateResource;
import dev.polyqueue.provisioning.Upload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * Applies queue files to accounts. An account that a test has created, or declared queues in, also gets the queues that
 * the server's files declare for the default accounts. All methods block on the database.
 */
@Component
@ConditionalOnTestTools
public final class AccountProvisioner {

    private static final TypeReference<List<TemplateResource>> RESOURCES = new TypeReference<>() {};

    /** Room for CloudFormation's 500 resources, each with Lambda's 4 KB of environment variables. */
    private static final int MAX_RESOURCES_CHARS = 2 << 20;

    private final DeclaredQueues files;
    private final TestAccountService store;
    private final FunctionService functions;

    AccountProvisioner(DeclaredQueues files, TestAccountService store, FunctionService functions) {
        this.files = files;
        this.store = store;
        this.functions = functions;
    }

    /**
     * Creates the queues of the server's files, and applies the given queue file, which replaces the accounts' previous
     * one. It is one transaction, so that no failure leaves part of an account.
     *
     * @param temporary whether a new account is deleted once it is no longer used
     * @return the templates among all these files
     * @throws InvalidRequestException if the queue file is invalid
     */
    List<Converted> declare(TestAccounts accounts, Upload file, boolean temporary) {
        AccountMapping mapping = accounts.isDefault() ? defaultsAmong(accounts.names()) : into(accounts.name());
        Contents own = files.of(file, (declared, isDefault) -> {
            String account = mapping.accountFor(declared, isDefault);
            if (account == null) {
                throw new InvalidRequestException("The declared queues are created in account " + accounts.name()
                        + ", so the file cannot specify account " + declared + ". Remove it from the file");
            }
            return account;
        });
        String text = queueFiles(file, own);
        String resources = json(file, MAX_RESOURCES_CHARS, own.resources());
        Contents ofServer = files.ofServer(mapping(accounts));
        List<Declarations> missing = new ArrayList<>(ofServer.declarations());
        // Copies count against the definition limit, because callers choose how many accounts get one
        List<Declarations> originals = accounts.isDefault() ? ofServer.declarations() : ofServer(accounts.names());
        if (!accounts.isDefault()) {
            missing.addAll(originals);
        }
        functions.asOneChange(() -> store.declare(accounts.name(), text, resources, temporary, () -> {
            files.createMissing(missing, originals);
            files.apply(own.declarations());
        }));
        return Stream.concat(ofServer.templates().stream(), own.templates().stream())
                .toList();
    }

    /** The texts to store, as a JSON array. Templates are stored as their conversion, which a reset reads faster. */
    private static String queueFiles(Upload upload, Contents contents) {
        List<String> texts = new ArrayList<>();
        int room = YamlFile.MAX_REQUEST_CHARS;
        for (Converted file : contents.files()) { // the conversion is the last
            String text = file.isTemplate()
                    ? json(upload, room, file.queueFile().plain())
                    : upload.textOf(file.queueFile().location().file());
            room -= text.length();
            texts.add(text);
        }
        return JsonMapper.shared().writeValueAsString(texts);
    }

    private static String json(Upload file, int maxChars, @Nullable Object value) {
        String json = JsonSize.writeAtMost(maxChars, value);
        if (json == null) {
            throw new InvalidRequestException(file.names() + " expands to too much data");
        }
        return json;
    }

    /** The resources of the templates that were applied to the accounts: a test's own first, and then the server's. */
    public List<TemplateResource> templateResources(Set<String> names) {
        TestAccounts accounts = new TestAccounts(names);
        List<TemplateResource> resources = new ArrayList<>();
        store.templateResources(accounts.name())
                .ifPresent(json -> resources.addAll(JsonMapper.shared().readValue(json, RESOURCES)));
        resources.addAll(files.resourcesOfServer(names, mapping(accounts)));
        return resources;
    }

    /** Selects what the server's files declare for the default accounts, and copies it to any other account. */
    private static AccountMapping mapping(TestAccounts accounts) {
        return accounts.isDefault() ? declaredFor(accounts.names()) : copiesFor(accounts.name());
    }

    /** Recreates the declared queues, consumer groups, topics and subscriptions that have been deleted. */
    void createMissing(Set<String> accounts) {
        List<Declarations> originals = ofServer(accounts);
        List<Declarations> declared = new ArrayList<>(originals);
        Map<String, String> stored = store.queues(Stream.concat(Stream.of(TestAccounts.DEFAULT), accounts.stream())
                .toList());
        Optional.ofNullable(stored.get(TestAccounts.DEFAULT))
                .ifPresent(text -> declared.addAll(read(text, defaultsAmong(accounts))));
        for (String account : accounts) {
            Optional.ofNullable(stored.get(account)).ifPresent(text -> {
                declared.addAll(0, files.ofServer(copiesFor(account)).declarations());
                declared.addAll(read(text, into(account)));
            });
        }
        files.createMissing(declared, originals);
    }

    /** Removes the queue file that tests have declared for all default accounts. An account's own goes with it. */
    void forget(TestAccounts accounts) {
        if (accounts.isDefault()) {
            store.remove(TestAccounts.DEFAULT);
        }
    }

    /** The declarations that the server's own queue files make for these accounts. */
    private List<Declarations> ofServer(Set<String> accounts) {
        return files.ofServer(declaredFor(accounts)).declarations();
    }

    private List<Declarations> read(String text, AccountMapping accounts) {
        return files.of(Upload.of(JsonMapper.shared().readValue(text, String[].class)), accounts)
                .declarations();
    }

    private static AccountMapping declaredFor(Set<String> accounts) {
        return (declared, _) -> accounts.contains(declared) ? declared : null;
    }

    private static AccountMapping copiesFor(String account) {
        return (_, isDefault) -> isDefault ? account : null;
    }

    private static AccountMapping defaultsAmong(Set<String> accounts) {
        return (declared, isDefault) -> isDefault && accounts.contains(declared) ? declared : null;
    }

    private static AccountMapping into(String account) {
        return (declared, isDefault) -> isDefault || declared.equals(account) ? account : null;
    }
}
