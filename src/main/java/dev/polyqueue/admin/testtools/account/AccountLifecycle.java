package dev.polyqueue.admin.testtools.account;

import dev.polyqueue.admin.testtools.AccountState;
import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.DatabaseBulkhead;
import dev.polyqueue.admin.testtools.TestAccounts;
import dev.polyqueue.admin.testtools.fault.FaultRegistry;
import dev.polyqueue.admin.testtools.journal.RequestJournal;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.aws.lambda.invoke.Invoker;
import dev.polyqueue.api.aws.sns.function.FunctionDelivery;
import dev.polyqueue.engine.concurrent.Futures;
import dev.polyqueue.engine.function.FunctionRegistry;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.engine.testtools.AccountService;
import dev.polyqueue.engine.testtools.AccountTime;
import dev.polyqueue.engine.testtools.ServerConsumers;
import dev.polyqueue.provisioning.TemplateConverter.Converted;
import dev.polyqueue.provisioning.Upload;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.springframework.stereotype.Component;

/** Creates, resets and deletes test accounts. */
@Component
@ConditionalOnTestTools
public final class AccountLifecycle {

    private static final long FIRST_NUMBER = 100_000_000_000L;

    private final RandomGenerator random = new SecureRandom();
    private final AccountService store;
    private final AccountProvisioner provisioner;
    private final FunctionRegistry functions;
    private final AccountTime time;
    private final IdleAccountWaiter idleWaiter;
    private final ReceiverRegistry receivers;
    private final ServerConsumers consumers;
    private final FaultRegistry faults;
    private final ApiRegistry apis;
    private final Invoker invoker;
    private final FunctionDelivery topicInvocations;
    private final RequestJournal journal;
    private final TeardownRegistry teardowns;
    private final List<AccountState> states;
    private final DatabaseBulkhead database;

    AccountLifecycle(
            AccountService store,
            AccountProvisioner provisioner,
            FunctionRegistry functions,
            AccountTime time,
            IdleAccountWaiter idleWaiter,
            ReceiverRegistry receivers,
            ServerConsumers consumers,
            FaultRegistry faults,
            ApiRegistry apis,
            Invoker invoker,
            FunctionDelivery topicInvocations,
            RequestJournal journal,
            TeardownRegistry teardowns,
            List<AccountState> states,
            DatabaseBulkhead database) {
        this.store = store;
        this.provisioner = provisioner;
        this.functions = functions;
        this.time = time;
        this.idleWaiter = idleWaiter;
        this.receivers = receivers;
        this.consumers = consumers;
        this.faults = faults;
        this.apis = apis;
        this.invoker = invoker;
        this.topicInvocations = topicInvocations;
        this.journal = journal;
        this.teardowns = teardowns;
        this.states = states;
        this.database = database;
    }

    /** @param templates those among the files that were applied to the accounts */
    record Declared(TestAccounts accounts, List<Converted> templates) {}

    /** Creates a temporary account with the queues from the server's queue files and from the given one. */
    Declared create(Upload queueFile) {
        TestAccounts account =
                new TestAccounts(Set.of(Long.toString(random.nextLong(FIRST_NUMBER, 10 * FIRST_NUMBER))));
        journal.reset(account.names()); // earlier requests to the default account are not this test's
        return database.call(() -> new Declared(account, provisioner.declare(account, queueFile, true)));
    }

    /** Applies a queue file to existing accounts. */
    Declared declare(TestAccounts accounts, Upload queueFile) {
        return new Declared(accounts, database.call(() -> provisioner.declare(accounts, queueFile, false)));
    }

    /**
     * Lets consumers finish the messages that they have received, and then removes everything except queues and topics.
     *
     * <p>Queues stay because applications remember their URLs and keep polling between tests. Deliveries are paused
     * meanwhile, or a backlog would keep the consumers busy until the deadline.
     *
     * @return the number of messages still in flight when the wait ended
     */
    public long reset(Set<String> accounts, Duration wait) {
        teardowns.end(accounts);
        return receivers.whilePaused(accounts, () -> {
            faults.reset(accounts); // first, so that consumers can delete their messages
            database.run(() -> accounts.forEach(store::discardPushes));
            topicInvocations.withdraw(accounts);
            Futures.await(consumers.restart(accounts));
            long inFlight = idleWaiter.awaitNothingInFlight(accounts, wait);
            resetAndRemove(accounts, () -> accounts.forEach(store::purge));
            return inFlight;
        });
    }

    /** Deletes everything in the accounts. Queues that the server's queue files declare in them are created again. */
    public void delete(TestAccounts accounts) {
        Set<String> names = accounts.names();
        teardowns.end(names);
        Runnable remove = () -> {
            names.forEach(store::delete);
            provisioner.forget(accounts);
        };
        receivers.whilePaused(names, () -> {
            Futures.await(consumers.restart(names));
            resetAndRemove(names, remove);
            return true;
        });
    }

    /**
     * Resets the clocks before removing anything, so that a message sent meanwhile is either removed or has the right
     * time.
     */
    private void resetAndRemove(Set<String> accounts, Runnable remove) {
        accounts.forEach(time::returnToRealTime);
        database.run(() -> {
            remove.run();
            if (apis.all().stream().anyMatch(api -> accounts.contains(api.defaultAccount()))) {
                store.deleteIdempotencyKeys(TestAccounts.DEFAULT);
            }
            functions.refresh();
            accounts.forEach(account -> apis.all().forEach(api -> api.forget(account)));
            topicInvocations.withdraw(accounts);
            invoker.reset(accounts);
            states.forEach(state -> state.reset(accounts));
            provisioner.createMissing(accounts);
        });
    }
}
